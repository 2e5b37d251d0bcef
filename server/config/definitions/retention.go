package definitions

import (
	"cmp"
	"math"

	"pogod/server/config"
)

// formerMaxCompleted is the default of max_completed below feature level 7.
const formerMaxCompleted = 1000

// retention returns a queue with the settings for completed jobs as the state machine reads them. With a cap of
// 0 bytes, that would follow the former policy.
func retention(q config.Queue) config.Queue {
	if q.Name == config.NoticeQueue { // the newest must stay, however old it is
		q.MaxCompleted = config.KeptNotices
		q.MaxCompletedBytes, q.RetainCompleted = 0, 0
	}
	q.MaxCompletedBytes = cmp.Or(q.MaxCompletedBytes, math.MaxInt64)
	return q
}

// formerRetention is retention below feature level 7. It reads a file as the members of release 0.7 do. So their
// definitions do not differ, and no completed job goes earlier while a downgrade is possible.
func formerRetention(q config.Queue) config.Queue {
	if !q.MaxCompletedChosen {
		q.MaxCompleted = formerMaxCompleted
	}
	if !q.MaxCompletedBytesChosen {
		q.MaxCompletedBytes = 0
	}

	if q.Name == config.NoticeQueue {
		if q.MaxCompletedBytes > 0 || q.MaxCompleted < config.KeptNotices {
			q.MaxCompleted = config.KeptNotices
		}
		q.MaxCompletedBytes = 0
	}
	if q.MaxCompletedBytes == 0 {
		q.RetainCompleted = 0
	}
	return q
}
