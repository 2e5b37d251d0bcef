package client

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/queue"
	"pogod/storage"
)

// A job may report at any rate, and must never wait for the log. So its node keeps only the latest report, and writes
// that later, in one entry with those of other jobs. The command that settles the job takes along what is left.

const (
	writeEvery   = 200 * time.Millisecond // between two entries; a job that ends sooner needs none
	betweenTwo   = 1000                   // milliseconds between two reports of one job
	roundOfBytes = 4 << 20                // that the reports of one entry have, with the jobs that they rewrite
)

// ReportWriter writes the reports of running jobs to the log.
type ReportWriter struct {
	// Clock times its entries. Set it before the first report.
	Clock clock.Clock

	replica *Replica

	// A round is due or runs exactly while unwritten has a report. So only a round may delete from it.
	mu        sync.Mutex                  // guards unwritten
	unwritten map[uint64]*command.Command // at most one for each lease; never changed, only replaced
}

// add takes a report. What is "" stays as it was.
func (w *ReportWriter) add(d *queue.Delivery, progress, output string) {
	if progress == "" && output == "" {
		return
	}
	cmd := &command.Command{
		Op: command.Report, Queue: d.Queue, Job: d.Job, Lease: d.Lease, Time: w.replica.Now(),
		Progress: progress, Output: output, Moves: d.PayloadSize(),
	}
	w.complete(cmd)

	w.mu.Lock()
	defer w.mu.Unlock()
	if len(w.unwritten) == 0 {
		w.Clock.AfterFunc(writeEvery, w.round)
	}
	w.unwritten[d.Lease] = cmd
}

// complete adds what is not written yet to a later command on the same lease.
func (w *ReportWriter) complete(cmd *command.Command) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if earlier := w.unwritten[cmd.Lease]; earlier != nil {
		cmd.Progress = cmp.Or(cmd.Progress, earlier.Progress)
		cmd.Output = cmp.Or(cmd.Output, earlier.Output)
	}
}

// round writes one entry. Rounds go on until nothing is left, or the node has stopped.
func (w *ReportWriter) round() {
	w.mu.Lock()
	all := slices.Collect(maps.Values(w.unwritten))
	w.mu.Unlock()

	done := w.write(all)

	w.mu.Lock()
	defer w.mu.Unlock()
	for _, cmd := range done {
		if w.unwritten[cmd.Lease] == cmd {
			delete(w.unwritten, cmd.Lease)
		}
	}
	if len(w.unwritten) > 0 {
		w.Clock.AfterFunc(writeEvery, w.round)
	}
}

// write proposes the reports that are due, and returns all that need no further round.
func (w *ReportWriter) write(all []*command.Command) (done []*command.Command) {
	due, outdated, err := w.sort(all)
	if err != nil {
		return all
	}
	if len(due) == 0 {
		return outdated
	}

	_, err = w.replica.proposer.ProposeAll(context.Background(), due, nil) // it has its own time-out
	if err != nil && !errors.Is(err, command.ErrClosed) {
		return outdated
	}
	_ = w.replica.requireOwnWrites(context.Background()) // if it lags, more than a second has passed
	return append(outdated, due...)
}

// sort goes by the state, because other nodes may write reports of the same job.
func (w *ReportWriter) sort(all []*command.Command) (due, outdated []*command.Command, err error) {
	now, size := w.replica.Now(), 0
	err = w.replica.Consult(func(state *queue.Reader, _ *storage.Tx) error {
		for _, cmd := range all {
			madeAt, writtenAt, notHeld := state.ReportTimes(cmd.Job, cmd.Lease)
			pause := betweenTwo * int64(1+cmd.Moves>>20) // each report rewrites its job
			hasRoom := size < roundOfBytes && len(due) < command.MaxRecords

			switch {
			case notHeld != nil, cmd.Time < madeAt && madeAt <= now:
				outdated = append(outdated, cmd)
			case hasRoom && max(now-writtenAt, writtenAt-now) >= pause:
				due = append(due, cmd)
				size += cmd.Moves + len(cmd.Progress) + len(cmd.Output)
			}
		}
		return nil
	})
	return due, outdated, err
}
