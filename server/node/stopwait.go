package node

import (
	"context"
	"time"

	"pogod/internal/lists"
	"pogod/internal/proctree"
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

// awaitAlone comes before both waits on a single node. No other node can stand in for it, so while its jobs end, it
// starts the runs of its schedules, and serves remote workers. It does not wait for runs, because one may last until
// it is told to end.
func (n *node) awaitAlone(first context.Context) {
	if n.cluster != nil || n.hosts == nil {
		return
	}

	n.hosts.CloseWorkers(false)
	n.runners.Withhold()
	n.whileWorking(first, false, n.tasks.Newest())
}

// awaitWork is the first wait, until first ends.
func (n *node) awaitWork(first context.Context) {
	if n.hosts == nil { // runners and tasks are created together with hosts
		return
	}

	n.hosts.CloseWorkers(true)
	n.runners.Dismiss()
	n.whileWorking(first, true, n.tasks.Newest())
}

// whileWorking returns when nothing is unfinished, or when ctx ends.
func (n *node) whileWorking(ctx context.Context, withRuns bool, lastTask uint64) {
	ticks := time.Tick(lookAtWorkEvery)
	var logged time.Time
	for {
		work := n.unfinished(withRuns, lastTask)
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
func (n *node) unfinished(withRuns bool, lastTask uint64) []string {
	work := append(n.runners.Unfinished(withRuns), n.tasks.Unfinished(lastTask)...)
	if len(work) == 0 && withRuns && len(proctree.Cleaned()) > 0 { // last, because it reads all of /proc
		return []string{"the background processes of runs"}
	}
	return work
}
