package leader

import (
	"cmp"
	"slices"
	"time"
)

// softState is what the leader knows beyond the replicated state. Each leadership has a new one, so late outcomes of an
// earlier leadership go into one that nobody reads.
type softState struct {
	sessions []*session // sorted by id; may include ended ones until the next prune
	queues   supplies
	turns    turns
	last     uint64 // the session that last won a tie, see rank
	floor    uint64 // credits from before this entry are void: an earlier leader may have spent them

	tickBy time.Duration // by Leader.pulse.ran: the Tick that is due waits no longer; 0: none is due

	assignment assignment // scratch space of assign
}

// session is a node's session as the leader knows it.
type session struct {
	id        uint64
	own       bool     // of this node
	applied   uint64   // Credits.Applied of its last credits
	workers   []worker // its credits
	proposals []*proposal

	counts bool          // heard is set; otherwise the next check sets it
	heard  time.Duration // Mono when its last batch arrived
	batch  uint64        // the number of that batch's entry; see Leader.given
	pulse  pulse         // beats with its batches
	ending bool          // an EndSession is under way

	free, take int // scratch space of deal
}

// worker is what is left of a worker's credits.
type worker struct {
	name    string
	queues  []*supply
	free    int
	ahead   int
	batches bool
	spent   int // how many of free and ahead are used by proposals
}

// supply is the ready jobs of a queue.
type supply struct {
	queue   string
	claimed int // ready jobs that Reserves on their way will take

	round  uint64 // the assignment that the next four fields belong to
	gated  bool   // the queue has limits, so a job that the entry pushes may have to wait
	queued bool   // it is gated, and has jobs
	pushed int    // jobs that its entry pushes or lets go, not yet assigned
	ready  int    // jobs that were ready before, not yet assigned
}

// proposal is a Reserve that was proposed and that its session's credits do not show yet.
type proposal struct {
	session *session
	worker  string
	queue   *supply
	n       int
	claimed int           // of n, the jobs that were ready before its entry, see supply.claimed
	index   uint64        // of its entry; 0 until it is applied
	madeAt  time.Duration // Mono
}

func newSoftState() *softState {
	return &softState{queues: supplies{byName: map[string]*supply{}}, turns: turns{}}
}

// find returns where a session is, or would be.
func (soft *softState) find(id uint64) (i int, ok bool) {
	return slices.BinarySearchFunc(soft.sessions, id, func(s *session, id uint64) int { return cmp.Compare(s.id, id) })
}

// session returns the record of a session, and creates it if needed. The caller must set own on a new record.
func (soft *softState) session(id uint64) (s *session, known bool) {
	i, known := soft.find(id)
	if !known {
		soft.sessions = slices.Insert(soft.sessions, i, &session{id: id})
	}
	return soft.sessions[i], known
}

// live notes that a session is live. own says whether it belongs to this node.
func (soft *softState) live(id uint64, own bool) *session {
	s, _ := soft.session(id)
	s.own = own
	return s
}

// begin drops the credits that were counted before entry floor.
func (soft *softState) begin(floor uint64) {
	soft.floor = floor
	for _, s := range soft.sessions {
		if s.applied < floor {
			s.workers = nil
		}
	}
}

// credit stores a session's credits, and drops the proposals that they already include.
func (soft *softState) credit(s *session, c Credits) {
	s.applied = c.Applied
	s.proposals = slices.DeleteFunc(s.proposals, func(p *proposal) bool { return p.index != 0 && p.index <= c.Applied })

	if len(s.workers) != len(c.Workers) {
		s.workers = make([]worker, len(c.Workers))
	}
	for i := range c.Workers {
		said, p := &c.Workers[i], &s.workers[i]
		p.name = said.Name
		if !slices.EqualFunc(p.queues, said.Queues, func(t *supply, queue string) bool { return t.queue == queue }) {
			p.queues = nil
			for _, queue := range said.Queues {
				p.queues = append(p.queues, soft.queues.of(queue))
			}
		}
		p.free, p.ahead, p.batches, p.spent = said.Free, said.Ahead, said.Batches, 0
	}

	for _, p := range s.proposals {
		s.spend(p.worker, p.n)
	}
	soft.queues.sweep(soft.sessions)
}

func (s *session) hasFreeProcess() bool {
	return slices.ContainsFunc(s.workers, func(w worker) bool { return w.free > w.spent })
}

// hear notes a sign of life.
func (s *session) hear(mono time.Duration) {
	s.counts, s.heard = true, mono
	s.pulse.beat(mono)
}

func (s *session) spend(worker string, n int) {
	for i := range s.workers {
		if p := &s.workers[i]; p.name == worker {
			p.spent += n
			return
		}
	}
}

// resolve notes how many jobs a proposal got; index is that of its entry.
func (p *proposal) resolve(index uint64, got int) {
	s := p.session
	p.unclaim()
	s.spend(p.worker, got-p.n)
	p.index, p.n = index, got
	if i := slices.Index(s.proposals, p); i >= 0 && (got == 0 || index <= s.applied) {
		s.spend(p.worker, -got)
		s.proposals = slices.Delete(s.proposals, i, i+1)
	}
}

// unclaim frees the ready jobs that a proposal had claimed, so that other proposals can take them.
func (p *proposal) unclaim() {
	p.queue.claimed -= p.claimed
	p.claimed = 0
}

// SetCredits records a node's credits.
func (l *Leader) SetCredits(c Credits) {
	l.mu.Lock()
	s, known := l.soft.session(c.Session)
	if !known {
		node, ok := l.cfg.State.Sessions()[c.Session]
		s.own = ok && node == l.cfg.Node
	}
	if c.Applied < max(s.applied, l.soft.floor) {
		l.mu.Unlock()
		return // these credits are out of date
	}
	wasBehind, unseen := l.isBehind(s), len(s.proposals)
	l.soft.credit(s, c)
	if wasBehind && (len(s.proposals) < unseen || !l.isBehind(s)) {
		// It has only now seen old jobs, and gives them back after its credits.
		s.pulse.since = l.cfg.Clock.Mono()
	}
	wantsEntry := !c.Follows && s.hasFreeProcess()
	l.mu.Unlock()
	if wantsEntry {
		l.signal()
	}
}

// prune forgets the sessions that have ended, with their credits and proposals.
func (l *Leader) prune() {
	live := l.cfg.State.Sessions()
	l.mu.Lock()
	defer l.mu.Unlock()
	l.retain(live)
}

// retain drops all sessions except the live ones, and returns the live ones. mu is held.
func (l *Leader) retain(live map[uint64]string) map[uint64]string {
	gone := func(s *session) bool { _, ok := live[s.id]; return !ok }
	if slices.ContainsFunc(l.soft.sessions, gone) {
		live = l.cfg.State.Sessions() // it may have been opened since
	}

	for _, s := range l.soft.sessions {
		if gone(s) {
			for _, p := range s.proposals {
				p.unclaim()
			}
			s.proposals, s.workers = nil, nil
		}
	}
	l.soft.sessions = slices.DeleteFunc(l.soft.sessions, gone)
	return live
}
