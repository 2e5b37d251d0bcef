package notices

import (
	"fmt"
	"time"
)

// slowDisk finds a node whose syncs take that long.
func slowDisk(node string, sync time.Duration, now time.Time) finding {
	return finding{
		topic: topic{DiskSlow, node}, since: now, begins: true, lasts: true,
		text: func() string {
			return fmt.Sprintf("The disk of node %s is slow: a sync takes %s. Check whether it is throttled or busy.",
				quoted(node), sync.Round(time.Millisecond))
		},
	}
}
