package harness

import (
	"fmt"
	"io"
	"slices"
	"time"
)

// Kind of a violation.
type Kind string

// What a history can do wrong.
const (
	LostJob      Kind = "lost"                 // accepted, and neither acked nor failed
	inventedJob  Kind = "invented"             // never pushed, or refused, and yet delivered or failed
	PushedTwice  Kind = "pushed twice"         // one push, two jobs; or another id than was answered
	Repeated     Kind = "repeated"             // delivered again without a reason
	heldTwice    Kind = "held twice"           // one delivery, started by two threads
	Stale        Kind = "settled when stale"   // a lease that was gone settled its job
	Early        Kind = "early"                // handed out before its time
	refused      Kind = "refused"              // a settling call answered 5 while its lease was held
	failedWrong  Kind = "failed without cause" // in the failed list, and should not be
	attemptsKind Kind = "wrong attempts"       // attempts that do not grow, or differ in the failed list
	dropped      Kind = "link dropped"         // a living node closed a connection
	Protocol     Kind = "wrong answer"         // a code that the call cannot have
	statusKind   Kind = "status disagrees"     // with itself, or with what was answered
	hashKind     Kind = "states differ"        // of two nodes at the same entry
	UniqueTwice  Kind = "unique key twice"     // two jobs had it at one time
	UniqueStuck  Kind = "unique key stuck"     // its job never ran, or it is not free when all have
	TrailWrong   Kind = "trail wrong"          // a job was replaced twice, or its ids do not lead to the newest
	Overtaken    Kind = "priority overtaken"   // a job was handed out while one of a higher priority waited
	ExpiredRan   Kind = "expired job ran"      // handed out after its time
	SlotTwice    Kind = "slot fired twice"     // a schedule pushed two jobs for it
	SlotLost     Kind = "slot not fired"       // or none

	stalled        Kind = "majority accepts nothing"       // two healthy nodes that hear each other, for too long
	idle           Kind = "majority starts nothing"        // likewise, while a job is ready
	heldUp         Kind = "held up by a slow node"         // a push failed on a healthy one
	stranded       Kind = "reserved without an attempt"    // for too long, in a whole cluster
	refusedChanged Kind = "changed by a refused reload"    // failed jobs or a schedule
	needChanged    Kind = "declared queue changed by need" // of a file that does not declare it

	NotLinearizable Kind = "not linearizable"          // the calls for a lock or a counter fit no single order
	TwoHolders      Kind = "two holders"               // of a lock at one time of the store's clock
	FenceFell       Kind = "fence did not rise"        // from one holder of a lock to the next
	LockStuck       Kind = "lock not given back"       // by a living node that had answered "outcome unknown"
	Miscounted      Kind = "increment lost or doubled" // a counter does not end as the sum of its increments

	TooManyLeases Kind = "more leases than allowed"     // of a queue or a group, at one value of the counter
	TooFast       Kind = "more deliveries than allowed" // by the rate of a queue or a group
	OutOfOrder    Kind = "group out of order"           // a job came after a later one of its ordered group
	AttemptSpent  Kind = "attempt spent by waiting"     // or by postponing, or by a sleep

	PausedRan    Kind = "paused job ran"    // it got a lease between the pause of its name and the resume
	PayloadLost  Kind = "last payload lost" // a job ran without the last payload that was accepted for it
	OlderPayload Kind = "older payload ran" // after a newer one of its unique key

	StepRanAgain Kind = "kept step ran again"         // in a later attempt
	StepChanged  Kind = "step changed its result"     // or has one that no attempt has made
	StepStale    Kind = "step kept for a stale lease" // its job had been delivered again before
	ChildTwice   Kind = "child pushed twice"          // one step made two jobs
	ChildLost    Kind = "child never pushed"          // though its step is kept
	ChildOrphan  Kind = "child without its step"      // pushed by a run of the step that was not kept
	SignalLost   Kind = "accepted signal lost"        // its job got another value, or none
	SignalGot    Kind = "refused signal received"     // or one that nobody sent
	WokeEarly    Kind = "sleep ended early"           // or a wait timed out early
	NeverEnded   Kind = "job did not end"             // one with steps or of remote workers, after the faults

	LeaseLost     Kind = "remote lease lost"             // a call got not_held, though nothing had ended its lease
	LeaseOfOffer  Kind = "offer's lease delivered"       // so giving the offer back would free a job that runs
	AttemptNotRun Kind = "attempt counted without a run" // for an offer, a lost answer or a sleep
	LockLost      Kind = "tied lock lost"                // while its lease held, or after it was untied
	LockStranded  Kind = "tied lock stranded"            // held after the end of its lease

	EndedHealthy Kind = "healthy job ended"  // by its supervisor, though it was in time and had its lease
	NotEnded     Kind = "job not ended"      // it was overdue or cancelled, and all was well
	NotBack      Kind = "job not given back" // its process was dead, and all was well

	ResultLost Kind = "result lost" // or wrong, or its job is not kept

	WentOnEarly    Kind = "parent went on early" // before a child had ended
	OutcomeWrong   Kind = "outcome wrong"        // no attempt of the child has ended so
	OutcomeChanged Kind = "outcome changed"      // for one job; or a result did, with the retry of its parent

	RowTwice Kind = "row pushed twice" // one row of an outbox made two jobs
	RowLost  Kind = "row never pushed" // or its job never came

	PageFailed   Kind = "page not served"            // over HTTPS, by a node that ran and had its disk
	OlderServed  Kind = "older certificate served"   // than the same node had served before
	OrderedEarly Kind = "certificate ordered early"  // while the last one was not due
	EventWrong   Kind = "event lost or out of order" // or twice; a loss of which the client is told is none

	OriginalDisplaced Kind = "member displaced by a twin" // it stopped, or lost its place, for its clone or namesake
	TwinAdmitted      Kind = "twin not refused"           // it became ready or a member, or a clone did not stop
	TwinGotData       Kind = "twin got data"              // a job that was not on its disk

	attemptUnseen Kind = "attempt unseen without cause" // on the fast way: counted, and no node lost its leases
)

// kinds in the order of the report.
var kinds = []Kind{
	LostJob, inventedJob, PushedTwice, Repeated, heldTwice, Stale, Early, refused, failedWrong, attemptsKind, dropped,
	Protocol, statusKind, hashKind, UniqueTwice, UniqueStuck, TrailWrong, Overtaken, ExpiredRan, SlotTwice, SlotLost,
	stalled, stranded, refusedChanged, needChanged, NotLinearizable, TwoHolders, FenceFell, LockStuck, Miscounted,
	TooManyLeases, TooFast, OutOfOrder, AttemptSpent, attemptUnseen, PageFailed, OlderServed, OrderedEarly, EventWrong,
	OriginalDisplaced, TwinAdmitted, TwinGotData, StepRanAgain, StepChanged, StepStale, ChildTwice, ChildLost,
	ChildOrphan, SignalLost, SignalGot, WokeEarly, NeverEnded, RowTwice, RowLost,
	LeaseLost, LeaseOfOffer, AttemptNotRun, LockLost, LockStranded, EndedHealthy, NotEnded, NotBack, ResultLost,
	WentOnEarly, OutcomeWrong, OutcomeChanged, PausedRan, PayloadLost, OlderPayload, idle, heldUp,
}

// Violation is one thing that should not have happened.
type Violation struct {
	Kind Kind
	Text string
}

// FailedJob is an entry of a queue's failed list.
type FailedJob struct {
	ID       string `json:"id"`
	Queue    string `json:"queue"`
	Payload  string `json:"payload"`
	Reason   string `json:"reason"`
	Attempts int    `json:"attempts"`
}

// History is all that the load saw. Feed it the record with add, then the failed
// jobs with check.
type History struct {
	rules map[string]Rule
	dying bool // a node may fail, and close connections, before it is killed
	dark  bool // from a dark to a cut

	nodes       int           // of a cluster, 0: a single one
	workers     int           // how many of the last nodes have no vote
	pushTimeout time.Duration // of a cluster's nodes: a call that takes as long is answered 5
	Faults      []Event
	silent      [][]span // by node
	stuck       []span   // when nothing was accepted for PushTimeout

	seq        int   // of the event, its place in the record
	At         int64 // the event's
	Pushes     map[int64]*PushSeen
	jobs       map[string]*jobHistory // by id
	conns      map[int]*connSeen
	cuts       []Event
	reserved   []Event
	remote     map[string]int // deliveries to remote workers, by queue
	violations []Violation

	use       fastUse
	highest   uint64           // lease, since the last cut
	highestAt map[int][]uint64 // by node: what that was at its last deliveries of queueAhead
}

// PushSeen is a push, with its answer and the jobs that it made.
type PushSeen struct {
	Event    // of the node, too
	Answered bool
	EndAt    int64
	Code     int
	job      string // of the answer
	found    []*jobHistory
}

// jobHistory is the deliveries of one job.
type jobHistory struct {
	id         string
	n          int64
	queue      string
	deliveries map[uint64]*attempt // by lease
	dark       []*attempt          // came in the dark: they may have been taken back, and their leases given again
	failed     *FailedJob
}

// attempt is one delivery and what became of it. The seq fields are 0 for what did
// not happen.
type attempt struct {
	Event // of the node, too
	seq   int
	left  int // seq
	lost  int // seq: the connection was lost while it was held
	calls []*settleCall
	dark  bool

	abandonedAt int64
}

type settleCall struct {
	Event // the call
	seq   int
	code  int
	endAt int64 // when the answer came
	dying bool  // the connection was lost in the same attempt

	owedUntil int64 // of an async ack: it was committed by then, or lost
}

type connSeen struct {
	held   []*attempt
	open   []*settleCall // under way, in the order of their answers
	owed   []*settleCall // async acks since its last accepted call
	node   int           // of the dial
	round  int           // of the dial
	dialed int64         // when
	lost   bool
}

func newHistory(rules map[string]Rule) *History {
	return &History{
		rules: rules, Pushes: map[int64]*PushSeen{}, jobs: map[string]*jobHistory{}, conns: map[int]*connSeen{},
		highestAt: map[int][]uint64{}, remote: map[string]int{},
	}
}

func (h *History) violate(k Kind, format string, args ...any) {
	h.violations = append(h.violations, Violation{k, fmt.Sprintf(format, args...)})
}

// read adds a whole record.
func (h *History) read(r io.Reader) error {
	return readRecord(r, func(e Event) error { h.Add(e); return nil })
}

func (h *History) conn(id int) *connSeen {
	c := h.conns[id]
	if c == nil {
		c = &connSeen{}
		h.conns[id] = c
	}
	return c
}

// Add takes the next event of the record.
func (h *History) Add(e Event) {
	h.seq++
	h.At = e.At
	c := h.conn(e.Conn)
	if h.dark && (e.What == evPushed || e.What == EvSettled) && e.Code != codeNotSent {
		e.Code = codeLost
	}
	switch e.What {
	case evDial:
		if c.lost && c.node == e.Node && c.round == e.round && !h.dying &&
			!h.under(e.Node, span{c.dialed, e.At}, FaultLeave, FaultDisk, FaultFull, FaultHang, FaultRepair) {
			h.violate(dropped, "connection %d, while the node lived", e.Conn)
		}
		c.lost, c.node, c.round, c.dialed = false, e.Node, e.round, e.At
	case evPush:
		e.Node = c.node
		h.Pushes[e.N] = &PushSeen{Event: e}
	case evPushed:
		if p := h.Pushes[e.N]; p != nil {
			p.Answered, p.EndAt, p.Code, p.job = true, e.At, e.Code, e.Job
		}
	case EvGot:
		e.Node = c.node
		h.got(c, e)
		h.noteHeard(c, e.At)
	case evLeft:
		if a := h.attempt(e.Job, e.Lease); a != nil {
			a.left = h.seq
		}
		c.held = nil
	case evAbandoned:
		if a := h.attempt(e.Job, e.Lease); a != nil {
			a.abandonedAt = e.At
		}
	case EvSettle:
		call := &settleCall{Event: e, seq: h.seq, code: codeLost}
		c.open = append(c.open, call)
		if a := h.attempt(e.Job, e.Lease); a != nil {
			a.calls = append(a.calls, call)
		}
	case EvSettled:
		if len(c.open) > 0 {
			c.open[0].code, c.open[0].endAt = e.Code, e.At
			h.noteOwed(c, c.open[0])
			c.open = c.open[1:]
		}
	case evLost:
		for _, a := range c.held {
			a.lost = h.seq
			for _, call := range a.calls {
				call.dying = true
			}
		}
		c.lost, c.held, c.open, c.owed = true, nil, nil, nil
	case evDark:
		h.dark = true
	case evCut:
		h.dark, h.highest = false, 0 // the leases of the dark may be given again
		clear(h.highestAt)
		h.cuts = append(h.cuts, e)
	case EvReserved:
		h.reserved = append(h.reserved, e)
	case EvFault, evHeal:
		h.Faults = append(h.Faults, e)
	}
}

// leaving reports whether a node was about to end by itself at a time, by SIGTERM, for a repair or because
// its disk failed, so that it handed out nothing and refused pushes.
func (h *History) leaving(node int, at int64) bool {
	return h.under(node, span{at, at}, FaultLeave, FaultDisk, FaultFull, FaultHang, FaultRepair)
}

// under reports whether a node was under a fault of such a kind at some time of a stretch, or
// a moment before.
func (h *History) under(node int, s span, kinds ...string) bool {
	return slices.ContainsFunc(h.Faults, func(f Event) bool {
		if f.What != EvFault || f.At > s.to || f.Where != fmt.Sprint(node) || !slices.Contains(kinds, f.fault) {
			return false
		}
		return !slices.ContainsFunc(h.Faults, func(e Event) bool {
			return e.What == evHeal && e.round == f.round && Micros(s.from-e.At) > startedLate
		})
	})
}

func (h *History) attempt(job string, lease uint64) *attempt {
	if j := h.jobs[job]; j != nil {
		return j.deliveries[lease]
	}
	return nil
}

func (h *History) got(c *connSeen, e Event) {
	j := h.jobs[e.Job]
	if j == nil {
		j = &jobHistory{id: e.Job, n: e.N, queue: e.Queue, deliveries: map[uint64]*attempt{}}
		h.jobs[e.Job] = j
	}
	a := &attempt{Event: e, seq: h.seq, dark: h.dark}
	if old := j.deliveries[e.Lease]; old != nil && old.dark && !h.dark {
		j.dark = append(j.dark, old)
	} else if old != nil {
		h.violate(heldTwice, "job %s: lease %d was delivered to connection %d of node %d and to connection %d "+
			"of node %d", e.Job, e.Lease, old.Conn, old.Node, e.Conn, e.Node)
	}
	if j.n != e.N || j.queue != e.Queue {
		h.violate(inventedJob, "job %s was push %d of queue %s, and then push %d of queue %s",
			e.Job, j.n, j.queue, e.N, e.Queue)
	}
	j.deliveries[e.Lease] = a
	h.hold(c, a)
	h.noteLease(e)
	if e.Node == noNode {
		h.remote[e.Queue]++
	}
}
