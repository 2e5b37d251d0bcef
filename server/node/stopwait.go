package node

import (
	"context"
	"time"

	"pogod/internal/children"
	"pogod/internal/lists"
	"pogod/internal/wake"
)

// A stop waits twice. First it waits for the work that ends by itself, and serves pages and calls meanwhile. Then it
// closes its ports, and waits briefly for the rest, which may be endless.

const (
	// restWithin is how long the second wait may take.
	restWithin = 30 * time.Second
	// wokenBefore is the time that a job has to end by itself, if it was stuck and could not hear of the stop.
	wokenBefore = 10 * time.Second

	lookAtWorkEvery = 50 * time.Millisecond
	logWorkEvery    = 30 * time.Second
)

// awaitWork is the first wait. It returns the context of the second, and cancels that with done. ctx has a deadline.
func (n *node) awaitWork(ctx context.Context) (rest context.Context, done func()) {
	if n.hosts == nil { // runners and tasks are created together with hosts
		return context.WithTimeout(ctx, restWithin)
	}

	// The last seconds belong to the second wait, so that pages are not cut off for a job that does not end.
	end, _ := ctx.Deadline()
	last := min(wokenBefore, time.Until(end)/2)
	first, cancelFirst := context.WithDeadline(ctx, end.Add(-last))
	defer cancelFirst()

	n.hosts.CloseWorkers()
	n.runners.Dismiss()
	n.whileWorking(first, n.tasks.Newest())

	rest, cancel := context.WithTimeout(ctx, restWithin)
	end, _ = rest.Deadline()
	waking := time.AfterFunc(time.Until(end)-last, n.hosts.Wake)
	return rest, func() {
		waking.Stop()
		cancel()
	}
}

// whileWorking returns when nothing is unfinished, or when ctx ends.
func (n *node) whileWorking(ctx context.Context, lastTask uint64) {
	ticks := time.Tick(lookAtWorkEvery)
	var logged time.Time
	for {
		work := n.unfinished(lastTask)
		if len(work) == 0 {
			return
		}

		if time.Since(logged) >= logWorkEvery {
			logged = time.Now()
			n.log.Info("waiting for " + lists.Abridge(work) + "; a second signal ends the wait")
		}
		if !wake.Wait(ctx, ticks) {
			return
		}
	}
}

// unfinished names the work of the first wait. Later tasks than lastTask do not count: pages never cease to add some.
func (n *node) unfinished(lastTask uint64) []string {
	work := append(n.runners.Unfinished(), n.tasks.Unfinished(lastTask)...)
	if len(work) == 0 && len(children.Cleaned()) > 0 { // last, because it reads all of /proc
		return []string{"the background processes of runs"}
	}
	return work
}
