package leader

import (
	"cmp"
	"math"
	"slices"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/raftfsm/proposer"
)

// laterShare keeps the later queues of a worker from starving. In every laterShare-th entry that reserves for workers
// of that name, one of the later queues is served first. Remote workers keep a strict order, as their frameworks do.
const laterShare = 8

// maxReserves is how many bytes of Reserves an entry may have. The log accepts wal.MaxEntry,
// and a batch may fill all but 1 MiB of that.
const maxReserves = 512 << 10

// assignment is the scratch space of one assignment. Its slices are reused.
type assignment struct {
	round      uint64
	candidates []candidate
	wanted     []*session // for deal: the sessions with free processes for a queue
	grants     []grant
	opensIn    time.Duration // when a limit next lets a job go that a free process could take
}

// candidate is a session's worker with free processes. Those of one session are adjacent. This node's session comes
// first, because it learns of a commit first; the others take turns.
type candidate struct {
	session  *session
	worker   *worker
	queues   []*supply // from the first that may have jobs, in the worker's order
	forLater int       // how many jobs it is to get from later
	later    *supply   // the later queue whose turn it is
	turn     int
	free     int
	ahead    int
}

// grant is a planned Reserve.
type grant struct {
	session    *session
	worker     *worker
	queue      *supply
	n, claimed int // as in proposal
}

func (t *supply) left() int { return t.pushed + t.ready }

// assign appends Reserves to commands, for the jobs that are ready and those that the entry itself pushes. batch is
// the entry's, or nil, and sender is its session. mu is held.
func (l *Leader) assign(commands, batch []byte, sender uint64, pushes []proposer.QueueCount) extra {
	x := extra{commands: commands}
	if l.soft.assignment.opensIn = time.Hour; !l.unbroken() {
		return x
	}

	soft := l.soft
	l.findCandidates(batch, pushes)
	soft.dealAll()
	if batch != nil || len(soft.assignment.grants) > 0 { // reserving ahead is worth no entry of its own
		soft.dealAhead(sender)
	}
	if len(soft.assignment.grants) == 0 {
		return x
	}

	now := l.cfg.Clock.Mono()
	x.proposals = make([]proposal, len(soft.assignment.grants))
	for i, g := range soft.assignment.grants {
		c := command.Command{
			Op: command.Reserve, Session: g.session.id, Queue: g.queue.queue, Worker: g.worker.name, Count: uint64(g.n),
		}
		enc, err := c.Append(x.commands)
		if err != nil || len(enc) > maxReserves { // the rest is for the next entry
			x.proposals = x.proposals[:i]
			break
		}
		x.commands = enc
		p := &x.proposals[i]
		*p = proposal{session: g.session, worker: g.worker.name, queue: g.queue, n: g.n, claimed: g.claimed, madeAt: now}
		g.session.proposals = append(g.session.proposals, p)
		g.worker.spent += g.n
		g.queue.claimed += g.claimed
	}
	l.commands = x.commands
	return x
}

// capacity is how many jobs an entry may reserve for the worker's free processes, and how many more ahead.
func (p *worker) capacity() (free, ahead int) {
	if p.batches && p.spent > 0 {
		return 0, 0
	}
	within := func(n int) int { return min(max(n-p.spent, 0), command.MaxRecords) }
	return within(p.free), within(p.free+p.ahead) - within(p.free)
}

// dealAll hands out jobs until no candidate can get one.
func (soft *softState) dealAll() {
	soft.dealLater()
	for queue := soft.next(); queue != nil; queue = soft.next() {
		soft.deal(queue)
	}
}

// dealAhead hands out what the free processes of all nodes have left.
//
// Another node gets jobs ahead only with its own batch. Its credits outlast it, and if it has died, each of those jobs
// would spend an attempt.
func (soft *softState) dealAhead(sender uint64) {
	for i := range soft.assignment.candidates {
		s := &soft.assignment.candidates[i]
		alive := s.session.own || s.session.id == sender
		s.free = 0
		if s.ahead > 0 && alive && s.worker.hasBacklog() {
			s.free = s.ahead
		}
		s.forLater = s.free
	}
	soft.dealAll()
}

// leastBacklog is how many jobs must wait before any is reserved ahead. Fewer are done soon enough, and then in exactly
// the order of their queues and priorities.
const leastBacklog = 16

// hasBacklog reports whether jobs should be reserved ahead for a worker. A job of a queue with limits needs a free
// process. While one waits, its workers get nothing ahead from any queue, or none of their processes would come free.
func (p *worker) hasBacklog() bool {
	waiting := 0
	for _, q := range p.queues {
		if q.queued {
			return false
		}
		waiting += q.left()
	}
	return waiting >= leastBacklog
}

// findCandidates begins an assignment: it finds the workers with free processes, and counts their jobs. mu is held.
func (l *Leader) findCandidates(batch []byte, pushes []proposer.QueueCount) {
	soft := l.soft
	t := &soft.assignment
	t.round++
	t.candidates, t.grants = t.candidates[:0], t.grants[:0]

	for rank := range 3 {
		for _, s := range soft.sessions {
			if s.rank(soft.last) != rank || s.ending {
				continue
			}
			for i := range s.workers {
				p := &s.workers[i]
				if free, ahead := p.capacity(); free+ahead > 0 {
					t.candidates = append(t.candidates, candidate{
						session: s, worker: p, queues: p.queues, free: free, ahead: ahead, turn: soft.turns.next(p),
					})
				}
			}
		}
	}

	for i := range t.candidates {
		s := &t.candidates[i]
		for _, q := range s.queues {
			if q.round != t.round {
				q.round = t.round
				l.count(q, batch)
			}
		}
		if k := len(s.queues); k > 1 && s.turn%laterShare == 0 && !queue.IsOffer(s.worker.name) {
			s.later = s.queues[1+(s.turn/laterShare)%(k-1)]
			if s.forLater = min(s.free, 1); s.worker.batches {
				s.forLater = s.free
			}
		}
	}

	for _, p := range pushes {
		if q := soft.queues.byName[p.Queue]; q != nil && !q.gated && !l.cfg.State.Paused(p.Queue) {
			q.pushed += p.Count
		}
	}
}

// count finds how many jobs of a queue the entry may reserve, without those that it pushes. mu is held.
func (l *Leader) count(q *supply, batch []byte) {
	few := func(n uint64) int { return int(min(n, math.MaxInt32)) }
	gate := l.cfg.State.Gate(q.queue)
	if q.pushed, q.gated, q.queued = 0, gate != nil, gate != nil && gate.HasJobs(); gate == nil {
		q.ready = max(few(l.cfg.State.Ready(q.queue))-q.claimed, 0)
		return
	}

	now := l.time()
	ready := few(gate.Ready(now, 0))
	q.ready = max(ready-q.claimed, 0)
	if batch != nil { // an ack frees a place under a limit of concurrency, and its own entry can fill that
		q.pushed = few(gate.Ready(now, command.Ending(batch, q.queue))) - ready
	}
	if t := &l.soft.assignment; ready == 0 && gate.Next()-now < t.opensIn.Milliseconds() {
		t.opensIn = time.Duration(gate.Next()-now) * time.Millisecond
	}
}

// rank breaks ties between sessions: this node's first, then round robin by id, after the last that was served.
func (s *session) rank(last uint64) int {
	switch {
	case s.own:
		return 0
	case s.id > last:
		return 1
	}
	return 2
}

// dealLater gives a job of a later queue to each worker whose turn it is, or all jobs of a batch or ahead: there, one
// entry stands for many. The worker with the most free processes comes first.
func (soft *softState) dealLater() {
	for {
		var freest *candidate
		for i := range soft.assignment.candidates {
			s := &soft.assignment.candidates[i]
			if s.forLater > 0 && s.later != nil && s.later.left() > 0 && (freest == nil || s.free > freest.free) {
				freest = s
			}
		}
		if freest == nil {
			return
		}
		soft.grant(freest, freest.later, min(freest.forLater, freest.later.left()))
		freest.forLater = 0
		soft.served(freest.session)
	}
}

// next returns the queue to deal next, or nil when no free process can get a job. A worker takes from a queue only when
// its earlier queues are empty. A queue that some worker has yet to reach is dealt later, so that all share it.
func (soft *softState) next() *supply {
	candidates := soft.assignment.candidates
	for i := range candidates {
		s := &candidates[i]
		for len(s.queues) > 0 && s.queues[0].left() == 0 {
			s.queues = s.queues[1:]
		}
	}

	var first *supply
	for i := range candidates {
		s := &candidates[i]
		if s.free == 0 || len(s.queues) == 0 {
			continue
		}
		queue := s.queues[0]
		if !slices.ContainsFunc(candidates, func(s candidate) bool {
			return s.free > 0 && len(s.queues) > 1 && slices.Contains(s.queues[1:], queue)
		}) {
			return queue
		}
		first = cmp.Or(first, queue) // for workers that serve the same queues in different orders
	}
	return first
}

// deal hands out the jobs of a queue.
func (soft *softState) deal(queue *supply) {
	t := &soft.assignment
	t.wanted = t.wanted[:0]
	free := 0
	for i := range t.candidates {
		s := &t.candidates[i]
		if !s.wants(queue) {
			continue
		}
		if k := len(t.wanted); k == 0 || t.wanted[k-1] != s.session {
			s.session.free, s.session.take = 0, 0
			t.wanted = append(t.wanted, s.session)
		}
		s.session.free += s.free
		free += s.free
	}

	soft.share(min(queue.left(), free))
	for i := range t.candidates {
		if s := &t.candidates[i]; s.session.take > 0 && s.wants(queue) {
			n := min(s.free, s.session.take)
			s.session.take -= n
			soft.grant(s, queue, n)
		}
	}
}

func (s *candidate) wants(queue *supply) bool {
	return s.free > 0 && len(s.queues) > 0 && s.queues[0] == queue
}

// share divides n jobs among the sessions; n is at most the number of free processes. The result is as if each job went
// to the session with the most free processes, or the first of several. Each round brings the freest sessions down to
// the level of the next.
func (soft *softState) share(n int) {
	for n > 0 {
		most, next, equal := 0, 0, 0
		for _, s := range soft.assignment.wanted {
			switch {
			case s.free > most:
				most, next, equal = s.free, most, 1
			case s.free == most:
				equal++
			case s.free > next:
				next = s.free
			}
		}

		each := min(n/equal, most-next)
		for _, s := range soft.assignment.wanted {
			if s.free != most || n == 0 {
				continue
			}
			k := max(each, 1)
			s.free -= k
			s.take += k
			if n -= k; each == 0 {
				soft.served(s)
			}
		}
	}
}

// served notes which session won a tie.
func (soft *softState) served(s *session) {
	if !s.own {
		soft.last = s.id
	}
}

// grant gives n jobs of a queue to a candidate. Jobs that the entry itself pushes are given first.
func (soft *softState) grant(s *candidate, queue *supply, n int) {
	claimed := max(n-queue.pushed, 0)
	queue.pushed -= n - claimed
	queue.ready -= claimed
	s.free -= n
	soft.turns.note(s.worker, s.turn)

	t := &soft.assignment
	for i := range t.grants {
		if g := &t.grants[i]; g.worker == s.worker && g.queue == queue {
			g.n += n
			g.claimed += claimed
			return
		}
	}
	t.grants = append(t.grants, grant{s.session, s.worker, queue, n, claimed})
}
