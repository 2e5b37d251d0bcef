package proposer

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/internal/wake"
	"pogod/raftfsm"
)

// How batches are gathered, sent and answered.

// flight is a batch that has been sent and has no outcome yet.
type flight struct {
	number    uint64
	session   uint64
	calls     []*call
	callers   int   // that wait for it
	commands  int   // of all calls
	ambiguous bool  // it may have been applied
	refused   error // why no leader takes it; it is then sent without its calls
	started   time.Time
	sent      time.Duration // when it was last sent, by clock.Boot
}

// run opens the session, and numbers and starts one batch after the other.
func (p *Proposer) run() {
	defer close(p.done)
	defer p.answering.Wait()
	for {
		p.mu.Lock()
		for !p.quit && !p.canGoOn() {
			p.cond.Wait()
		}
		if p.quit {
			p.endTurn()
			p.mu.Unlock()
			return
		}

		if p.session == 0 {
			p.mu.Unlock()
			p.openSession()
			continue
		}

		p.gather()
		if p.quit || p.session == 0 {
			p.mu.Unlock()
			continue
		}

		f := p.take()
		p.mu.Unlock()
		p.send(f)
		if f.large() {
			p.mu.Lock()
			p.endTurn()
			p.mu.Unlock()
		}
	}
}

// canGoOn reports whether run can start a batch or open a session. Both wait until the last batch has an outcome. mu
// is held.
func (p *Proposer) canGoOn() bool {
	if p.flying != nil {
		return false
	}
	return p.session == 0 || !p.blocked && (p.anyDue(p.sendable()) || p.keepAliveDue && !p.closing)
}

// gather waits until the callers that were just answered call again, or its patience ends. mu is
// held, and is released while it waits.
func (p *Proposer) gather() {
	target, before := p.target, len(p.waiting)
	if p.cfg.Gather == 0 || before >= target || before == 0 {
		return
	}
	if p.skipGather > 0 {
		p.skipGather--
		return
	}

	if p.settledOnly && onlySettle(p.waiting) {
		isComplete := func() bool { return len(p.waiting) >= target || !onlySettle(p.waiting) }
		p.await(isComplete, worthWaiting(p.took, forWorkers))
	} else {
		longest := p.patience.next(target, p.took)
		if !p.await(func() bool { return len(p.waiting) >= target }, longest) {
			p.patience.missed(longest)
		}
	}

	if len(p.waiting) == before {
		p.skipGather = gatherAgain
	}
}

// await waits until the calls that wait are complete, and reports whether they are. mu is held, and is released
// meanwhile.
func (p *Proposer) await(isComplete func() bool, longest time.Duration) bool {
	over, t := p.alarm(longest)
	defer t.Stop()
	for !*over && !p.quit && !isComplete() {
		p.cond.Wait()
	}
	return isComplete()
}

func onlySettle(calls []*call) bool {
	return !slices.ContainsFunc(calls, func(k *call) bool { return !k.settles })
}

// alarm sets over after d, under mu, and wakes the goroutines that wait on cond.
func (p *Proposer) alarm(d time.Duration) (over *bool, t clock.Timer) {
	rang := new(bool)
	return rang, p.cfg.Clock.AfterFunc(d, func() { p.set(rang, true) })
}

// set changes a flag that mu guards, and wakes the goroutines that wait on cond.
func (p *Proposer) set(flag *bool, to bool) {
	p.mu.Lock()
	*flag = to
	p.mu.Unlock()
	p.cond.Broadcast()
}

// openSession tries once to open a session, and pauses after a failure. An opening that may have
// been applied is retried with the same number, which returns the same session.
func (p *Proposer) openSession() {
	var err error
	if p.opening == 0 {
		p.opening, err = p.cfg.NextOpening()
	}
	sent := p.cfg.Clock.Boot()
	var id uint64
	if err == nil {
		id, err = p.cfg.Submitter.OpenSession(p.cfg.Node, p.opening)
	}

	if err == nil || errors.Is(err, ErrSessionRefused) {
		p.opening = 0
	}
	if err != nil {
		p.cfg.Log.Debug("no session yet", "error", err)
		p.pause()
		return
	}

	p.confirmations.opened(id, sent)
	p.mu.Lock()
	p.session, p.number = id, 0
	p.keepAliveDue = p.cfg.SessionTTL > 0 // its entry says how far the node must apply: see IsCurrent
	p.mu.Unlock()
	wake.Signal(p.confirmed)
}

// pause waits for retryPause or Close.
func (p *Proposer) pause() {
	over, t := p.alarm(retryPause)
	defer t.Stop()
	p.mu.Lock()
	defer p.mu.Unlock()
	for !*over && !p.quit {
		p.cond.Wait()
	}
}

// take makes a batch of the waiting calls. mu is held.
func (p *Proposer) take() *flight {
	most := len(p.sendable())
	n, size := 0, 0
	for records := 0; n < most && n < batchCommands && records < batchRecords; {
		records += p.waiting[n].records
		if n > 0 && (p.waiting[0].alone || p.waiting[n].alone) {
			break
		}
		if size += len(p.waiting[n].enc); n > 0 && size > batchBytes {
			break
		}
		n++
	}

	p.number++
	f := &flight{number: p.number, session: p.session, calls: slices.Clone(p.waiting[:n]), started: p.cfg.Clock.Now()}
	for _, k := range f.calls {
		f.commands += k.commands
		if !k.posted {
			f.callers++
		}
	}
	p.waiting = slices.Delete(p.waiting, 0, n)
	p.wasBulky = slices.ContainsFunc(f.calls, (*call).isBulky)
	p.flying = f
	p.keepAliveDue = false
	return f
}

// submit encodes a batch and sends it.
func (p *Proposer) submit(f *flight) func() (*raftfsm.Outcome, error) {
	if f.refused == nil && f.large() {
		f.refused = f.calls[0].large.damage()
	}
	calls := f.calls
	if f.refused != nil {
		calls = nil
	}

	var pushes []QueueCount
	for _, k := range calls {
		if k.push == "" || f.ambiguous { // it may be in a log already, so no leader may refuse it for its pushes
			continue
		}
		if i := slices.IndexFunc(pushes, func(q QueueCount) bool { return q.Queue == k.push }); i >= 0 {
			pushes[i].Count += k.ready
		} else {
			pushes = append(pushes, QueueCount{k.push, k.ready})
		}
	}

	b := encodeBatch(calls, command.Batch{
		Session: f.session, Number: f.number, Watermark: f.number - 1, // all earlier ones are answered
	})
	f.sent = p.cfg.Clock.Boot()
	return p.cfg.Submitter.Submit(b, pushes)
}

// encodeBatch returns the batch of some calls. Small ones are copied again each time, so that a damaged copy is not
// sent twice.
func encodeBatch(calls []*call, header command.Batch) []byte {
	if len(calls) == 1 && calls[0].large != nil {
		if b := calls[0].large.sealed(header); b != nil {
			return b
		}
	}

	size := command.BatchOverhead
	for _, k := range calls {
		size += len(k.enc)
	}
	b := command.BeginBatch(make([]byte, 0, size), header)
	for _, k := range calls {
		b = append(b, k.enc...)
	}
	command.SealBatch(b)
	return b
}

// send sends a batch, and again with the same number, until it has an outcome.
func (p *Proposer) send(f *flight) {
	for {
		o, err := p.submit(f)()
		p.answering.Wait() // calls get their results in order
		if p.conclude(f, o, err) {
			return
		}

		p.pause()
		p.mu.Lock()
		quit := p.quit
		p.mu.Unlock()
		if quit {
			p.finish(f, nil, command.ErrOutcomeUnknown)
			return
		}
	}
}

// conclude acts on the outcome of one send. It returns false if the batch must be sent again.
func (p *Proposer) conclude(f *flight, o *raftfsm.Outcome, err error) bool {
	if err == nil {
		err = o.Err
	}
	if err != nil {
		return p.sendFailed(f, err)
	}

	switch o.Status {
	case raftfsm.Applied:
		p.lastIndex.Store(max(p.lastIndex.Load(), o.Index)) // before a caller gets the outcome
		if p.confirmations.confirmed(f.sent, o.Index) && p.cfg.SessionTTL > 0 {
			wake.Signal(p.confirmed)
		}
		if f.refused != nil && len(o.Results) < len(f.calls) {
			p.splitRefused(f)
		} else {
			p.finish(f, o.Results, nil)
		}
	case raftfsm.Ended:
		p.sessionEnded(f)
	case raftfsm.Forgotten:
		p.finish(f, nil, command.ErrOutcomeUnknown)
	default: // Gap: nothing was applied
		return false
	}
	return true
}

// sendFailed is conclude for an error. A batch can be taken back only if no send may have reached a log.
func (p *Proposer) sendFailed(f *flight, err error) (takenBack bool) {
	switch {
	case errors.Is(err, ErrNotSent):
		return !f.ambiguous && p.takeBack(f)
	case errors.Is(err, ErrNoSpace):
		return !f.ambiguous && p.withoutPushes(f, err)
	case errors.Is(err, ErrBatchRefused):
		f.refused = err
	default:
		p.cfg.Log.Debug("sending a batch again", "number", f.number, "error", err)
		f.ambiguous = true
	}
	return false
}

// takeBack undoes the numbering of a batch that is in no log: its calls wait again, and
// can be withdrawn. It reports false when the proposer has stopped.
func (p *Proposer) takeBack(f *flight) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.undo(f, f.calls) {
		return false
	}

	p.blocked = true
	p.cfg.Clock.AfterFunc(retryPause, func() { p.set(&p.blocked, false) })
	p.cond.Broadcast() // Close may be waiting for the last flight
	return true
}

// undo takes back the number of a batch that is in no log, and queues the given calls again. It fails if the proposer
// has stopped. mu is held.
func (p *Proposer) undo(f *flight, calls []*call) bool {
	if p.quit {
		return false
	}
	p.flying = nil
	p.number--
	p.waiting = append(slices.Clone(calls), p.waiting...)
	p.keepAliveDue = len(f.calls) == 0
	return true
}

// withoutPushes takes back a batch that the leader refused for lack of disk space. Its pushes fail, and the other calls
// are sent again at once.
func (p *Proposer) withoutPushes(f *flight, err error) bool {
	rest := slices.DeleteFunc(slices.Clone(f.calls), func(k *call) bool { return k.push != "" })
	noSpace := fmt.Errorf("%w: %w", command.ErrNotAccepted, err)
	p.mu.Lock()
	if !p.undo(f, rest) {
		p.mu.Unlock()
		return false
	}
	p.noSpace, p.noSpaceAt = noSpace, p.cfg.Clock.Now()
	p.mu.Unlock()

	for _, k := range f.calls {
		if k.push != "" {
			k.answer(nil, noSpace)
		}
	}
	p.cond.Broadcast()
	return true
}

// splitRefused ends a refused batch. An empty batch was applied under its number, so its calls can never be applied,
// whichever log holds them. A single call gets the error. Several calls are sent again one by one, to find the bad one.
func (p *Proposer) splitRefused(f *flight) {
	defer p.cond.Broadcast()
	p.mu.Lock()
	p.flying = nil
	if len(f.calls) > 1 && !p.quit {
		for _, k := range f.calls {
			k.alone = true
		}
		p.waiting = append(slices.Clone(f.calls), p.waiting...)
		p.mu.Unlock()
		return
	}
	p.mu.Unlock()

	err := fmt.Errorf("%w: %w", command.ErrNotAccepted, f.refused)
	if len(f.calls) > 1 {
		err = command.ErrClosed // nobody will send them any more
	}
	failAll(f.calls, err)
}

// finish answers the calls of a batch.
func (p *Proposer) finish(f *flight, results []command.Result, err error) {
	if err == nil && len(results) != f.commands {
		p.cfg.Log.Error("a batch was answered with the wrong number of results",
			"number", f.number, "commands", f.commands, "results", len(results))
		err = command.ErrOutcomeUnknown
	}

	took := p.cfg.Clock.Now().Sub(f.started)
	p.mu.Lock()
	callers := len(p.waiting) + f.callers
	p.target = min(callers, mostGathered)
	p.settledOnly = onlySettle(f.calls)
	p.took += (took - p.took) / 8
	p.mu.Unlock()

	switch {
	case err != nil:
		failAll(f.calls, err)
	case callers > mostGathered: // the next batch need not wait for these answers
		p.answering.Go(func() { answerAll(f.calls, results) }) // ends by itself, because no answer blocks
	default:
		answerAll(f.calls, results)
	}

	p.mu.Lock()
	p.flying = nil
	p.mu.Unlock()
	p.cond.Broadcast()
}

// sessionEnded lets run open a new session. A batch that was certainly not applied moves to that session. The outcome
// of any other batch is unknown.
func (p *Proposer) sessionEnded(f *flight) {
	p.cfg.Log.Warn("the node's session ended; opening a new one", "session", f.session)
	p.confirmations.opened(0, 0)
	if p.cfg.SessionTTL > 0 {
		wake.Signal(p.confirmed)
	}

	p.mu.Lock()
	p.session = 0
	quit := p.quit
	if !f.ambiguous && !quit {
		p.flying = nil
		p.waiting = append(slices.Clone(f.calls), p.waiting...)
	}
	p.mu.Unlock()

	switch {
	case f.ambiguous:
		p.finish(f, nil, command.ErrOutcomeUnknown)
	case quit:
		p.finish(f, nil, command.ErrClosed)
	}
	p.cond.Broadcast()
}
