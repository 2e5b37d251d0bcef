package cluster

import (
	"context"
	"slices"
	"time"

	"pogod/internal/wake"
	"pogod/raftfsm"
)

// proveWithin bounds a proof. After that, a read is better off with an entry, which also outlasts an election.
const proveWithin = 100 * time.Millisecond

// Standing is where a member is in Raft's history.
type Standing struct {
	Term      uint64
	Committed uint64 // the last committed entry, if the member leads in that term and has committed in it; otherwise 0
}

// Reads proves without an entry that this node's state is not behind. DESIGN.md says why that holds.
type Reads struct {
	// InDoubt reports whether a change of this node may still be applied, although its caller has had an answer. Set it
	// before Serve.
	InDoubt func() bool

	*thisNode
	services *Services
	roster   *Roster

	// Guarded by mu:
	next      *proof // shared by all who wait; it has not begun
	isProving bool
}

type proof struct {
	done  chan struct{}
	holds bool
}

// CatchUp returns true once this node has applied all that was committed before the call. False means only that it
// cannot tell. So it is while a change is in doubt: only an entry comes after that.
func (r *Reads) CatchUp(ctx context.Context) bool {
	if !wake.Closed(r.serving) || r.InDoubt() {
		return false
	}

	r.mu.Lock()
	if r.next == nil {
		r.next = &proof{done: make(chan struct{})}
	}
	p, isFirst := r.next, !r.isProving
	r.isProving = true
	r.mu.Unlock()
	if isFirst {
		r.spawn(r.proveEach) // ended when nobody waits
	}

	select {
	case <-p.done:
		return p.holds
	case <-ctx.Done():
	case <-r.ctx.Done():
	}
	return false
}

// proveEach makes one proof at a time, which leaves the connections' room to pushes.
func (r *Reads) proveEach() {
	for {
		r.mu.Lock()
		p := r.next
		r.next, r.isProving = nil, p != nil
		r.mu.Unlock()
		if p == nil {
			return
		}
		p.holds = r.prove()
		close(p.done)
	}
}

func (r *Reads) prove() bool {
	ctx, cancel := context.WithCancel(r.ctx)
	defer cancel()
	defer r.clock.AfterFunc(proveWithin, cancel).Stop()

	voters := r.voters()
	committed := r.committed(ctx, voters)
	return committed > 0 && r.services.WaitApplied(ctx, committed) == nil && slices.Equal(voters, r.voters())
}

func (r *Reads) voters() []string { return raftfsm.Voters(r.roster.list().servers) }

// committed returns the leader's last committed entry if most voters are still in its term, and otherwise 0.
func (r *Reads) committed(ctx context.Context, voters []string) (committed uint64) {
	own, leader := r.services.Standing(), r.roster.leaderNow()
	lacking := len(voters)/2 + 1
	if slices.Contains(voters, r.self) {
		lacking--
	}

	asked := slices.DeleteFunc(slices.Clone(voters), func(id string) bool { return id == r.self })
	if lacking == 1 && slices.Contains(asked, leader) {
		asked = []string{leader}
	}
	answers := make(chan Standing, len(asked))
	for _, id := range asked {
		r.wg.Go(func() { answers <- r.standingOf(ctx, id) }) // ended with ctx
	}

	committed = own.Committed
	for left := len(asked); lacking > 0 || committed == 0; left-- {
		if left == 0 {
			return 0
		}
		if theirs := <-answers; theirs.Term == own.Term {
			lacking--
			committed = max(committed, theirs.Committed)
		}
	}
	return committed
}

// standingOf returns the zero value if the member does not answer.
func (r *Reads) standingOf(ctx context.Context, node string) Standing {
	pc := r.roster.connTo(node)
	if pc == nil {
		return Standing{}
	}
	a, err := pc.requestOf(newFrame(opStanding, 0)).wait(ctx)
	if err != nil {
		return Standing{}
	}
	return Standing{a.value, a.outcome.Index}
}
