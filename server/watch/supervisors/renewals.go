package supervisors

import (
	"context"
	"sync"
	"time"

	"pogod/queue"
)

// renewFrom is the least that a renewal must gain, because each is a command of the log.
const renewFrom = 10 * time.Second

type renewal struct {
	*queue.Delivery
	run time.Duration
}

// dueRenewals counts from when each supervisor was last heard. So a lease ends equally soon after its machine, whichever
// node has got the beats. mu is held.
func (r *Registry) dueRenewals(jobs bySupervisor, now time.Duration, clusterTime int64) (due []renewal) {
	for name, held := range jobs {
		ago := now - r.find(name).heardAt
		for _, j := range held {
			if run, gain := j.Renewal(clusterTime, ago); j.IsRenewed() && !j.Stopping && run > 0 && gain >= renewFrom {
				due = append(due, renewal{j.Delivery, run})
			}
		}
	}
	return due
}

// renew leaves a lease that it cannot renew to the next look.
func (r *Registry) renew(ctx context.Context, due []renewal) {
	var renewing sync.WaitGroup
	defer renewing.Wait()

	for _, d := range due {
		renewing.Go(func() { _ = r.cfg.Touch(ctx, d.Delivery, d.run) }) // ended by the push_timeout
	}
}
