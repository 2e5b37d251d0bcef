package workers

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/internal/lists"
	"pogod/internal/wake"
	"pogod/queue"
	"pogod/queue/queuejson"
	"pogod/workers/attempts"
	"pogod/workers/tray"
)

// A script that works ahead may take a batch of pending jobs into its tray. The node hears nothing of them until the
// batch ends: at the script's next call, or when one of them must go back. It then catches up with the script. So what
// follows finds the same state as if the script had made a call for each job.

// batchBytes bounds the messages of a batch, so that its answer never waits for the script.
const batchBytes = link.InlineAnswer - 4<<10

// trayUser is a runner whose script can have a tray. Its methods are called under Runners.mu.
type trayUser interface {
	owner
	// roomInTray returns how many jobs it may get now, and of which worker.
	roomInTray(now time.Time) (worker string, most int)
	// hasComeTo gives it the attempt of the last job that its script has begun.
	hasComeTo(a *attempts.Attempt, taken tray.Taken)
}

// feeder fills the tray of one connection.
type feeder struct {
	rs   *Runners
	conn *link.Conn

	mu   sync.Mutex // held while a batch is laid or ends, which waits for the disk; taken before Runners.mu
	tray *tray.Tray // nil before its first batch

	batch []*queue.Delivery // nil: there is none; it changes under both locks
	user  trayUser          // of that batch; likewise

	isRecalled bool // Runners.mu guards it
}

// Fill is a script's call for a batch. queues are those of its ReserveAhead, or "" for its loop. It ends the last
// attempt, and never waits for a job.
func (rs *Runners) Fill(c *link.Conn, queues string) error {
	f, user := rs.beginFill(c, queues)
	if user == nil {
		return c.Answer(codeGoOn, nil)
	}

	body := f.fill(user, queues)
	if body == nil {
		return c.Answer(codeGoOn, nil)
	}
	c.BeforeNext = func() { f.endBatch((*tray.Tray).Collect) }
	return c.AnswerWithFile(codeGoOn, body, f.tray.File())
}

// beginFill returns no user unless the script has got its last job in the same way.
func (rs *Runners) beginFill(c *link.Conn, queues string) (*feeder, trayUser) {
	rs.mu.Lock()
	f, l, r := rs.feeders[c], rs.loops[c], rs.reservers[c]
	if f == nil {
		f = &feeder{rs: rs, conn: c}
		rs.feeders[c] = f
	}
	isReserver := r != nil && r.isAsUsual() && r.usual.worker == reserverName(queues)
	rs.mu.Unlock()

	switch {
	case l != nil && queues == "":
		l.comeBack(0, true, 0)
		return f, l
	case isReserver:
		rs.endWork(c)
		rs.mu.Lock()
		defer rs.mu.Unlock()
		r.forgetSettled()
		return f, r
	}
	return f, nil
}

// fill lays a batch, and returns the body of its answer, or nil.
func (f *feeder) fill(user trayUser, queues string) []byte {
	f.mu.Lock()
	defer f.mu.Unlock()
	deliveries := f.choose(user)
	if len(deliveries) == 0 {
		return nil
	}

	notesAt, err := f.lay()
	if err != nil {
		f.rs.cfg.Log.Debug("a script gets its jobs one by one", "pid", f.conn.Peer.PID, "error", err)
		f.catchUp(tray.Taken{})
		return nil
	}
	f.rs.signal() // a round sets the time at which they go back
	return link.Batch(queues, notesAt, tray.BeginWithin, deliveries)
}

// choose takes a batch from the pending jobs, and returns their messages. It leaves half of them to other scripts.
// mu is held.
func (f *feeder) choose(user trayUser) (deliveries [][]byte) {
	room := tray.FirstJobs
	if f.tray != nil {
		room = f.tray.Room()
	}

	rs := f.rs
	rs.mu.Lock()
	defer rs.mu.Unlock()
	now := rs.cfg.Clock.Now()
	worker, most := user.roomInTray(now)
	if !rs.matcher.takesJobs(worker) || !rs.matcher.hasFreshJobs(worker) || !rs.owed.HasRoomForAck() {
		return nil
	}

	most, size := min(most, room, (rs.pending.Len(worker)+1)/2), 0
	f.user, f.batch = user, rs.pending.Lay(worker, now, func(d *queue.Delivery) bool {
		isPlain := d.Shelved == 0 && d.Group == "" && !d.AtMostOnce && !d.IsChild
		if !isPlain || len(deliveries) == most || size+len(d.Payload) > batchBytes {
			return false
		}
		encoded, err := encodeForLoop([]message{{queuejson.OfDelivery(d, string(d.Payload)), true}}, d.Lease)
		deliveries, size = append(deliveries, encoded), size+4+len(encoded)
		return err == nil && size <= batchBytes
	})
	return deliveries[:len(f.batch)]
}

// lay writes the batch into the notes. Those of earlier ones are in the node's own record by now. mu is held.
func (f *feeder) lay() (notesAt int64, err error) {
	switch {
	case f.tray == nil:
		f.tray, err = f.rs.cfg.Progress.NewTray()
	case f.tray.IsFull():
		err = f.tray.Empty()
	}
	if err != nil {
		return 0, err
	}
	return f.tray.Lay(lists.Map(f.batch, (*queue.Delivery).ID), f.rs.cfg.Clock.Now())
}

// takeBack ends the batch of a script that may still be at it.
func (f *feeder) takeBack() { f.endBatch((*tray.Tray).TakeBack) }

func (f *feeder) endBatch(read func(*tray.Tray, time.Time) (tray.Taken, error)) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.batch == nil {
		return
	}

	rs := f.rs
	taken, err := read(f.tray, rs.cfg.Clock.Now())
	if err == nil {
		f.catchUp(taken)
		return
	}

	rs.cfg.Log.Error("the node cannot tell which jobs a script has begun: they run again after their time-outs",
		"jobs", len(f.batch), "pid", f.conn.Peer.PID, "error", err)
	for _, d := range f.batch {
		_ = rs.cfg.Progress.Begun(d.Lease) // a record that has failed says nothing
	}
	rs.mu.Lock()
	defer rs.mu.Unlock()
	f.unlay(len(f.batch))
}

// unlay returns the jobs that have begun. Both locks are held.
func (f *feeder) unlay(begun int) []*queue.Delivery {
	batch := f.batch
	f.batch, f.isRecalled = nil, false
	f.rs.pending.Unlay(batch, begun)
	f.rs.mu.afterwards(f.rs.signal)
	return batch[:begun]
}

// catchUp acks what the script has done. Only its last job becomes an attempt. mu is held.
func (f *feeder) catchUp(taken tray.Taken) {
	rs := f.rs
	rs.mu.Lock()
	begun := f.unlay(taken.Begun)
	if len(begun) == 0 {
		rs.mu.Unlock()
		return
	}

	past := begun[:len(begun)-1]
	for _, d := range past {
		rs.attempts.Remember(d)
		rs.owed.BeginAck()
	}
	last := rs.addAttempt(begun[len(past)], f.conn, f.user, true)
	f.user.hasComeTo(last, taken)

	rs.mu.unlockAnd(func() {
		for _, d := range past {
			rs.cfg.Progress.Done(d.Lease)
			rs.cfg.Attempts.AckAsync(d, command.Soon, func(err error) { rs.owed.EndAck(d, err) })
		}
		_ = rs.cfg.Progress.Begun(last.Delivery.Lease) // a record that has failed says nothing
		rs.startTimeout(last)
		if taken.Done == taken.Begun {
			rs.AckAsync(f.conn, last.Delivery.Lease)
		}
	})
}

// review recalls the batch if a job must go back. Otherwise it returns when that will be, or 0. Runners.mu is held.
func (f *feeder) review(find func(lease uint64) *queue.Delivery, now time.Time) time.Duration {
	if f.batch == nil {
		return 0
	}
	left := f.rs.pending.Review(f.batch, find, now)
	if left > 0 && f.rs.matcher.takesJobs(f.batch[0].Worker) {
		return left
	}
	f.recall()
	return 0
}

// recall is takeBack without the wait, also for a nil feeder. Runners.mu is held.
func (f *feeder) recall() {
	if f != nil && f.batch != nil && !f.isRecalled {
		f.isRecalled = true
		f.rs.wg.Go(f.takeBack) // it waits only for the disk
	}
}

// hasBatch reports whether a script is at a batch. mu is held.
func (rs *Runners) hasBatch(c *link.Conn) bool {
	f := rs.feeders[c]
	return f != nil && f.batch != nil
}

// feedersAtWork returns those that have a batch. mu is held.
func (rs *Runners) feedersAtWork() []*feeder {
	return slices.DeleteFunc(slices.Collect(maps.Values(rs.feeders)), func(f *feeder) bool { return f.batch == nil })
}

// CatchUpWith is for news of an attempt that the node may not know yet, such as its output. It ends that job's batch.
func (rs *Runners) CatchUpWith(lease uint64) {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	for _, f := range rs.feeders {
		if slices.ContainsFunc(f.batch, func(d *queue.Delivery) bool { return d.Lease == lease }) {
			rs.mu.afterwards(f.takeBack)
		}
	}
}

// takeTraysBack ends all batches. It reports false if ctx ends first.
func (rs *Runners) takeTraysBack(ctx context.Context) bool {
	rs.mu.Lock()
	feeders := rs.feedersAtWork()
	rs.mu.Unlock()
	if len(feeders) == 0 {
		return true
	}

	ended := make(chan struct{})
	rs.wg.Go(func() { // it waits only for the disk
		defer close(ended)
		for _, f := range feeders {
			f.takeBack()
		}
	})
	return wake.Wait(ctx, ended)
}

// removeFeeder is for a connection that has closed. Its script may still run.
func (rs *Runners) removeFeeder(c *link.Conn) {
	rs.mu.Lock()
	f := rs.feeders[c]
	rs.mu.Unlock()
	if f == nil {
		return
	}

	f.takeBack()
	if f.tray != nil {
		f.tray.Remove()
	}
	rs.mu.Lock()
	defer rs.mu.Unlock()
	delete(rs.feeders, c)
}
