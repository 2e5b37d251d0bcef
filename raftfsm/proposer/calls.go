package proposer

import (
	"cmp"
	"context"
	"slices"
	"sync/atomic"
	"time"

	"pogod/internal/command"
	"pogod/internal/wake"
	"pogod/raftfsm"
)

// The ways to propose commands. Calls are applied in the order in which they were made, except as in fairness.go.

// call is the commands that one caller wants in one batch.
type call struct {
	enc      []byte
	large    *largeCall // holds enc; nil: enc may share a batch
	commands int
	push     string // the queue that it pushes to, or ""
	ready    int    // jobs that it makes ready there
	records  int
	settles  bool // its first command ends an attempt
	alone    bool // it gets its own batch, because a batch with it was refused
	posted   bool // nobody waits for it
	lingers  bool // it starts no batch yet; guarded by mu

	isPlainPush bool // it only pushes jobs
	isInDoubt   bool // its caller was told that the outcome is unknown; guarded by mu

	// Only for Start:
	cancelled <-chan struct{}
	deadline  time.Duration // by Clock.Mono; 0: none

	then     func(results []command.Result, err error) // called once, without mu
	applied  func(results []command.Result)            // of ProposeAll; may be nil
	answered atomic.Bool
}

// answer tells the caller, unless that has an answer already. mu is not held.
func (k *call) answer(results []command.Result, err error) {
	if err == nil && k.applied != nil {
		k.applied(results)
	}
	if !k.answered.Swap(true) {
		k.then(results, err)
	}
}

func answerAll(calls []*call, results []command.Result) {
	for _, k := range calls {
		k.answer(results[:k.commands], nil)
		results = results[k.commands:]
	}
}

func failAll(calls []*call, err error) {
	for _, k := range calls {
		k.answer(nil, err)
	}
}

// Propose implements queue.Proposer.
func (p *Proposer) Propose(ctx context.Context, c *command.Command) (command.Result, error) {
	return only(p.ProposeAll(ctx, []*command.Command{c}, nil))
}

func only(results []command.Result, err error) (command.Result, error) {
	if err != nil {
		return command.Result{}, err
	}
	return results[0], nil
}

// ProposeAll implements queue.Proposer.
func (p *Proposer) ProposeAll(
	ctx context.Context, all []*command.Command, applied func([]command.Result),
) ([]command.Result, error) {
	k := &call{applied: applied}
	if err := p.encode(k, all...); err != nil {
		return nil, err
	}

	var got struct {
		results []command.Result
		err     error
	}
	done := make(chan struct{})
	k.then = func(results []command.Result, err error) {
		got.results, got.err = results, err
		close(done)
	}
	if err := p.enqueue(k); err != nil {
		return nil, err
	}

	giveUp := func() { p.giveUp(func(other *call) bool { return other == k }) }
	timer := p.cfg.Clock.AfterFunc(time.Duration(p.timeout.Load()), giveUp)
	defer timer.Stop()
	select {
	case <-done:
	case <-ctx.Done():
		giveUp()
		<-done
	}
	return got.results, got.err
}

// Start implements queue.Proposer.
func (p *Proposer) Start(ctx context.Context, c *command.Command, then func(command.Result, error)) {
	p.launch(&call{cancelled: ctx.Done(), deadline: p.cfg.Clock.Mono() + time.Duration(p.timeout.Load())}, c, then)
}

// Post implements queue.Proposer.
func (p *Proposer) Post(c *command.Command, when command.Urgency, then func(command.Result, error)) {
	p.launch(&call{posted: true, lingers: when == command.Soon}, c, then)
}

func (p *Proposer) launch(k *call, c *command.Command, then func(command.Result, error)) {
	k.then = func(results []command.Result, err error) { then(only(results, err)) }
	err := p.encode(k, c)
	if err == nil {
		err = p.enqueue(k)
	}
	if err != nil {
		k.answer(nil, err)
	}
}

const (
	// lingerFor is how long a call that nobody waits for may wait for others to share its batch.
	lingerFor = 5 * time.Millisecond
	// sweepEvery is how often the calls of Start are looked at. That is cheaper than a timer for each.
	sweepEvery = 25 * time.Millisecond
)

// encode puts commands into a call.
func (p *Proposer) encode(k *call, all ...*command.Command) (err error) {
	k.commands = len(all)
	k.settles = len(all) > 0 && all[0].Op.Settles()
	k.isPlainPush = !slices.ContainsFunc(all, func(c *command.Command) bool {
		return c.Op != command.Push && c.Op != command.PushMany && c.Op != command.Once
	})
	buf := make([]byte, command.BatchOverhead, command.BatchOverhead+expectedSize(all)) // see largeCall
	for _, c := range all {
		if buf, err = c.Append(buf); err != nil {
			return err
		}

		k.records += c.Records()
		if raftfsm.Pushes(c.Op) {
			k.notePush(c)
		}
		if push := c.FirstPush(); push != nil {
			k.notePush(push)
		}
	}

	k.enc = buf[command.BatchOverhead:]
	if len(k.enc) > batchBytes {
		k.large = &largeCall{buf: buf}
	}

	switch {
	case len(all) > 1 && len(k.enc) > command.MaxCommand:
		return command.ErrTooLarge
	case p.cfg.Features != nil && !p.cfg.Features().Allow(k.enc):
		return command.ErrHeldBack
	}
	return nil
}

// expectedSize is enough for the encoding of nearly all commands.
func expectedSize(all []*command.Command) (size int) {
	for _, c := range all {
		size += 96 + len(c.Payload) + len(c.Options) + len(c.Items) + len(c.Origin) + len(c.Each) + len(c.Key)
		size += len(c.Queue) + len(c.Pushes) + len(c.Result)
	}
	return size
}

// notePush counts the ready jobs of the first queue that a call pushes to. The leader finds the others after the entry.
func (k *call) notePush(c *command.Command) {
	k.push = cmp.Or(k.push, c.Queue)
	if c.Queue == k.push {
		k.ready += c.ReadyJobs()
	}
}

// enqueue adds a call to those that wait for the next batch, or returns why it is refused.
func (p *Proposer) enqueue(k *call) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	switch {
	case p.failure != nil:
		return p.failure
	case p.closing:
		return command.ErrClosed
	case k.push != "" && p.noSpace != nil && p.cfg.Clock.Now().Sub(p.noSpaceAt) < refusedFor:
		return p.noSpace
	}

	first := !k.lingers && !p.anyDue(p.waiting)
	p.waiting = append(p.waiting, k)
	if k.lingers && !p.lingering {
		p.lingering = true
		p.cfg.Clock.AfterFunc(lingerFor, p.endLingering)
	}
	if k.deadline > 0 && !p.sweeping {
		p.sweeping = true
		p.cfg.Clock.AfterFunc(sweepEvery, p.sweep)
	}
	endsGathering := len(p.waiting) == p.target || p.settledOnly && !k.settles
	if p.flying == nil && (first || endsGathering || p.turn != nil) {
		p.cond.Broadcast()
	}
	return nil
}

// anyDue reports whether one of the calls wants a batch now. mu is held.
func (p *Proposer) anyDue(calls []*call) bool {
	return slices.ContainsFunc(calls, func(k *call) bool { return !k.lingers || p.closing })
}

// endLingering makes all calls due, also those of a batch that may be taken back.
func (p *Proposer) endLingering() {
	p.mu.Lock()
	p.lingering = false
	for _, k := range slices.Concat(p.waiting, p.sent()) {
		k.lingers = false
	}
	p.mu.Unlock()
	p.cond.Broadcast()
}

// sweep gives up the calls of Start whose time is over. It comes again while there are others.
func (p *Proposer) sweep() {
	now := p.cfg.Clock.Mono()
	p.giveUp(func(k *call) bool { return k.deadline > 0 && (now >= k.deadline || wake.Closed(k.cancelled)) })

	p.mu.Lock()
	defer p.mu.Unlock()
	open := func(k *call) bool { return k.deadline > 0 && !k.answered.Load() }
	if p.sweeping = slices.ContainsFunc(p.waiting, open) || slices.ContainsFunc(p.sent(), open); p.sweeping {
		p.cfg.Clock.AfterFunc(sweepEvery, p.sweep)
	}
}

// sent returns the calls of the batch that travels. mu is held.
func (p *Proposer) sent() []*call {
	if p.flying == nil {
		return nil
	}
	return p.flying.calls
}

// giveUp answers some calls before their outcome. Those that are not yet in a batch are withdrawn. For those in an
// unanswered batch, the outcome is unknown.
func (p *Proposer) giveUp(which func(*call) bool) {
	var withdrawn, unknown []*call
	p.mu.Lock()
	p.waiting = slices.DeleteFunc(p.waiting, func(k *call) bool {
		goes := which(k)
		if goes {
			withdrawn = append(withdrawn, k)
		}
		return goes
	})
	for _, k := range p.sent() {
		if which(k) {
			k.isInDoubt = true
			unknown = append(unknown, k)
		}
	}
	why := cmp.Or(p.failure, command.ErrNotTaken)
	if len(withdrawn) > 0 && p.turn != nil { // others may have waited behind them
		p.cond.Broadcast()
	}
	p.mu.Unlock()

	failAll(withdrawn, why)
	failAll(unknown, command.ErrOutcomeUnknown)
}

// InDoubt reports whether a call may still be applied whose caller was told that the outcome is unknown.
func (p *Proposer) InDoubt() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	isInDoubt := func(k *call) bool { return k.isInDoubt }
	return slices.ContainsFunc(p.sent(), isInDoubt) || slices.ContainsFunc(p.waiting, isInDoubt) // see takeBack
}
