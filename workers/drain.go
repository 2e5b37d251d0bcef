package workers

import (
	"context"
	"slices"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/workers/attempts"
)

// Leave stops delivering jobs to the runners of the host with this process id. Waiting runners are
// told to leave their loops now, the others at their next call. Running jobs continue.
func (rs *Runners) Leave(pid int) {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	rs.leaving[pid] = true
	rs.matcher.dismiss()
	rs.signal()
}

// Left is called when a host has exited: its process id may be reused.
func (rs *Runners) Left(pid int) {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	delete(rs.leaving, pid)
}

// Dismiss stops handing out jobs, and tells waiting runners to leave their loops.
func (rs *Runners) Dismiss() { rs.dismiss(false) }

// Withhold is Dismiss, but the runs of schedules and remote workers go on.
func (rs *Runners) Withhold() { rs.dismiss(true) }

func (rs *Runners) dismiss(sparing bool) {
	rs.mu.Lock()
	rs.roster.sparing.Store(sparing)
	rs.roster.draining.Store(true)
	rs.matcher.dismiss()
	rs.mu.Unlock()
	rs.signal()
}

// Unfinished names the jobs that run and will end by themselves, sorted. Those of schedules count withRuns.
func (rs *Runners) Unfinished(withRuns bool) (names []string) {
	rs.mu.Lock()
	defer rs.mu.Unlock()

	var running []*queue.Delivery
	for _, a := range rs.attempts.All() {
		running = append(running, &a.Delivery)
	}
	for _, f := range rs.feedersAtWork() {
		running = append(running, f.batch[0]) // it stands for the one that has begun
	}

	for _, d := range running {
		counts := withRuns || !queue.HoldsRuns(d.Worker)
		if w := rs.roster.find(d.Worker); counts && (w == nil || !w.Endless) {
			names = append(names, "job "+d.Job.String()+" of "+d.Queue)
		}
	}
	slices.Sort(names)
	return names
}

// Drain calls Dismiss, and waits until no attempt runs and no asynchronous ack is owed, or ctx ends. It reports
// whether all have ended; InterruptAll ends the others.
func (rs *Runners) Drain(ctx context.Context) (idle bool) {
	rs.Dismiss()

	// The order matters. No attempt begins after the trays are back, and only one that runs can add an ack.
	return rs.takeTraysBack(ctx) && rs.attempts.WaitUntilEmpty(ctx) && rs.owed.WaitForAcks(ctx)
}

// InterruptAll interrupts the attempts that still run. Drain first. Call release when the hosts have exited: it
// releases the jobs that are left, as interruptions, unless their scripts go on.
func (rs *Runners) InterruptAll() (release func()) {
	soon, cancel := context.WithTimeout(context.Background(), lastLookWithin)
	defer cancel()
	rs.takeTraysBack(soon) // Drain may have had no time

	rs.mu.Lock()
	left := rs.attempts.MarkAll(attempts.End{Cause: command.Interrupted, Reason: "the node was shut down while it ran"})
	for _, a := range left {
		// Its handler may be stuck in a call, and run on. So its locks stay until the session ends, after the hosts.
		if l, ok := a.Owner.(*loop); ok {
			l.handling.take().cancel()
		}
	}
	rs.mu.Unlock()

	var ofScripts, goingOn []*attempts.Attempt
	for _, a := range left {
		if a.Stop != nil { // the job of a program is released when it has ended, which Close waits for
			a.Stop()
			continue
		}
		rs.cfg.Processes.Interrupt(a.PID, a.Delivery.Lease)
		ofScripts = append(ofScripts, a)
		if rs.attempts.Outlives(a) {
			goingOn = append(goingOn, a)
		}
	}

	return func() {
		for _, a := range goingOn {
			rs.cfg.Attempts.Leave(a.Delivery.Lease)
		}

		ctx, cancel := settleContext()
		defer cancel()
		rs.finishAll(ctx, ofScripts, command.Interrupted, "")
	}
}
