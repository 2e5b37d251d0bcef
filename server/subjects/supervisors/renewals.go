package supervisors

import (
	"context"
	"regexp"
	"strconv"
	"sync"
	"time"

	"pogod/queue"
)

// renewFrom is the least that a renewal must gain, because each is a command of the log.
const renewFrom = 10 * time.Second

// pidInName matches how the PHP packages end a name. In that of another worker, a number may mean anything.
var pidInName = regexp.MustCompile(`:(\d+):[0-9a-f]{6}$`)

type renewal struct {
	*queue.Delivery
	run time.Duration
}

// dueRenewals counts from when each supervisor was last heard. So a lease ends equally soon after its machine, whichever
// node has got the beats. mu is held.
func (r *Registry) dueRenewals(jobs bySupervisor, now time.Duration, clusterTime int64) (due []renewal) {
	for name, held := range jobs {
		s := r.find(name)
		for _, j := range held {
			run, gain := j.Renewal(clusterTime, now-s.heardAt)
			if j.IsRenewed() && !j.Stopping && run > 0 && gain >= renewFrom && !s.isBehindWrapper(j) {
				due = append(due, renewal{j.Delivery, run})
			}
		}
	}
	return due
}

// isBehindWrapper reports whether the worker's name has another process id than that of its supervised process. That
// may outlive the worker, which therefore renews its leases itself.
func (s *supervisor) isBehindWrapper(j heldJob) bool {
	named, p := pidInName.FindStringSubmatch(j.Worker), s.processes[j.process]
	return named != nil && p != nil && p.command != nil && named[1] != strconv.Itoa(p.pid)
}

// renew leaves a lease that it cannot renew to the next look.
func (r *Registry) renew(ctx context.Context, due []renewal) {
	var renewing sync.WaitGroup
	defer renewing.Wait()

	for _, d := range due {
		renewing.Go(func() { _ = r.cfg.Touch(ctx, d.Delivery, d.run) }) // ended by the push_timeout
	}
}
