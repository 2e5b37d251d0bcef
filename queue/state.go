package queue

import (
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/queue/internal/buckets"
	"pogod/queue/internal/entry"
	"pogod/queue/internal/families"
	"pogod/queue/internal/groups"
	"pogod/queue/internal/handles"
	"pogod/queue/internal/keys"
	"pogod/queue/internal/names"
	"pogod/queue/internal/timeline"
	"pogod/storage"
)

// Env is everything that a command may use from outside the state.
type Env struct {
	Tx      *storage.Tx
	Now     int64   // cluster time, unix milliseconds; goes back only when it is set, see State.MoveLeases
	Counter *uint64 // the state's counter: one step per id, lease or place in line
	Live    func(session uint64) bool
	Node    func(session uint64) string // the node of a live session
	Budget  int                         // bytes of jobs that this entry may still move, from EntryBudget
	Leased  int                         // bytes of the payloads that this entry has reserved

	// Features are those of the cluster's level at this command. They say which rules apply.
	Features *command.Features

	// Ended is called when a schedule's job ends as Acked, Failed or Stopped. startedAt is the
	// start of the attempt that ended it, or 0 if no attempt did.
	Ended func(j *Job, how Outcome, startedAt int64)

	Observer Observer // nil: none
	ByLeader bool     // the command is in no batch; only Observer may depend on that
}

// next advances the counter. A place in a queue or in the list of failed jobs also needs a new
// value. With the last value it would tie with the job that already has it.
func (e *Env) next() uint64 {
	*e.Counter++
	return *e.Counter
}

// ofPart returns what the packages in internal may use.
func (e *Env) ofPart() entry.Env { return entry.Env{Tx: e.Tx, Now: e.Now, Features: e.Features} }

// State is the state machine. It is not safe for concurrent use: raftfsm calls it under its lock.
// Ready, delayed and failed jobs are in the transaction. Reserved jobs and the queues' statistics
// are in memory, and Flush writes them into the transaction before each commit.
type State struct {
	queues   queueSet
	timeline timeline.Timeline
	families families.Set
	handles  handles.Index
	leases   leases

	defaults   Definition
	autoCreate bool
	defHash    string
	restoredAt uint64 // the counter at the last restore

	settingsDirty     bool         // the four fields above have changed
	deadLetters       []deadLetter // for the jobs that the current command has failed
	deadLettersStored bool         // the data file has a record of dead letters

	table atomic.Pointer[Table]
}

// Gauges count the jobs of a queue by state.
type Gauges struct {
	Ready, Delayed, Reserved, Failed, Completed uint64
	IdempotencyKeys                             uint64
	Trails                                      uint64 // jobs that have one
	Bytes                                       uint64 // of the payloads and steps of ready, delayed and reserved jobs
}

// Counters of a queue since it was made; they survive restarts.
type Counters struct {
	Enqueued, ReservedTotal, Acked, Released, FailedTotal               uint64
	DroppedFull, DroppedPayloadTooLarge, DroppedShutdown, BackendErrors uint64

	Deleted    uint64 // jobs deleted while they waited, or stopped while they ran
	Purged     uint64 // failed jobs that were deleted
	Retried    uint64 // failed jobs that became fresh jobs
	Trimmed    uint64 // failed jobs beyond max_failed or retain_failed
	Expired    uint64 // of FailedTotal, those that expired
	Duplicates uint64 // pushes that a key answered with an earlier job
	Postponed  uint64 // deliveries that were put back with no attempt spent
}

// queueHeader is all that a reserved job sees of its queue.
type queueHeader struct {
	id   uint32
	name string
	def  Definition
}

type queueState struct {
	queueHeader
	declared bool // accepts pushes
	auto     bool // was made by a push
	paused   bool // nothing is reserved from it
	serial   bool // at most one job is reserved at a time
	gauges   Gauges
	counters Counters

	isChanged  bool // by the current command
	isUnstored bool // since the last Flush

	limits   Limits // in force: those of def, with the override
	throttle throttle
	groups   groups.Set
	keys     keys.Set

	spared       sparedJobs
	names        names.Tallies
	droppedUntil int64 // when the newest job completed that was dropped; see the rule DropsNoted

	published published
	newest    newestReady

	set  *queueSet // the set that it is in
	slot int       // its place there

	nextDue    int64 // no delayed job is due before
	nextExpiry int64 // no waiting job expires before
	failedAt   int64 // when the oldest unspared job failed; valid if RetainFailed is set

	failedAtIsStale bool // until the end of the command

	// Only for a queue that a push created, see checkIdle.
	idleCheckAt int64  // when it is checked next
	idle        bool   // it was empty at the last check
	seen        uint64 // how many jobs had been enqueued by then

	// Without heads, a cursor would walk over the emptied pages of the open transaction.
	heads [jobStates][]byte // by state: no key is below

	lastFailed uint64 // no failed job has a later place; 0: none has failed since the state was loaded

	buckets  buckets.Set
	timeline *timeline.Timeline
	families *families.Set
	handles  *handles.Index
}

// jobs counts the queue's jobs, except completed ones.
func (q *queueState) jobs() uint64 {
	g := &q.gauges
	return g.Ready + g.Delayed + g.Reserved + g.Failed
}

var (
	queuesBucket = buckets.Shared("queues")
	settingsKey  = []byte("settings")
)

// DefaultPriority of a job, from 0 to 9, larger first.
const DefaultPriority = 4

// ErrInconsistent is returned when the stored state contradicts itself. The node
// must stop.
var ErrInconsistent = buckets.ErrInconsistent

// NewState returns an empty state.
func NewState() *State {
	s := &State{}
	s.reset()
	s.table.Store(s.queues.table)
	return s
}

func (s *State) reset() {
	s.queues = newQueueSet()
	s.leases = newLeases(&s.timeline)
	s.timeline = timeline.Timeline{}
	s.families = families.Set{}
	s.handles = handles.Index{}
	s.restoredAt = 0
	s.defaults = Definition{}
	s.autoCreate = false
	s.defHash = ""
	s.settingsDirty = false
	s.deadLetters, s.deadLettersStored = nil, false
}

// Load reads what Flush wrote. live reports whether a session is live.
func (s *State) Load(tx *storage.Tx, live func(session uint64) bool) error {
	s.reset()
	p, err := buckets.Settings.Get(tx, settingsKey)
	if err != nil {
		return err
	}
	known, err := s.decodeSettings(p)
	if err != nil {
		return err
	}

	if err := tx.Each(queuesBucket, func(k, v []byte) error { return s.loadQueue(tx, k, v) }); err != nil {
		return err
	}
	if n := uint64(len(s.queues.all)); n != known {
		return fmt.Errorf("%w: there are %d queues, not %d", ErrInconsistent, n, known)
	}

	if err := s.loadReserved(tx, live); err != nil {
		return err
	}
	s.publishSettings()
	s.table.Store(s.queues.table)
	return nil
}

func (s *State) loadQueue(tx *storage.Tx, key, value []byte) error {
	q, err := decodeQueueState(value)
	if err != nil {
		return err
	}
	q.id, q.limits = binary.BigEndian.Uint32(key), q.throttle.override.over(q.def.Limits)
	s.wire(q)
	if err := q.loadTimes(tx); err != nil {
		return err
	}

	s.queues.add(q)
	q.failedAtIsStale = true
	return s.queues.refresh(tx, q)
}

// wire gives the parts of a queue what they share.
func (s *State) wire(q *queueState) {
	q.buckets = buckets.Of(q.id, q.name)
	q.timeline, q.families, q.handles = &s.timeline, &s.families, &s.handles
	q.keys = keys.New(&q.buckets, q.timeline, &q.gauges.IdempotencyKeys, &q.gauges.Failed)
	q.groups.Attach(&q.buckets, q.timeline, &q.gauges.Reserved, q.limits.ofGroups())
	q.names.Attach(&q.buckets)
}

func (s *State) loadReserved(tx *storage.Tx, live func(session uint64) bool) error {
	return s.leases.load(tx, live, func(j *Job, queue uint64) (err error) {
		q := s.queues.number(queue)
		if q == nil {
			return fmt.Errorf("%w: a reserved job of queue %d", ErrInconsistent, queue)
		}

		j.queue = &q.queueHeader
		if j.Group() != "" {
			j.group, err = q.groups.Open(tx, j.Group())
		}
		return err
	})
}

// Unwritten is how many bytes of jobs the next Flush will write.
func (s *State) Unwritten() int { return s.leases.unwrittenBytes() }

// Flush writes what is kept in memory into tx, which is about to be committed.
func (s *State) Flush(tx *storage.Tx) error {
	isUnstored := []bool{s.settingsDirty, s.timeline.TakeUnstored(), s.families.TakeUnstored(), s.handles.TakeUnstored()}
	s.settingsDirty = false
	if slices.Contains(isUnstored, true) {
		if err := buckets.Settings.Put(tx, settingsKey, s.encodeSettings()); err != nil {
			return err
		}
	}

	for _, q := range s.queues.all {
		q.buckets.Close()
		if !q.isChanged && !q.isUnstored {
			continue
		}
		if err := tx.Put(queuesBucket, buckets.QueueKey(q.id), q.encode()); err != nil {
			return err
		}
		q.isUnstored = false
	}
	return s.leases.flush(tx)
}

// settingsFields has the tags of the settings, given the encoded defaults and leaps, and the number of queues.
// Append-only.
func (s *State) settingsFields(defaults, leaps *[]byte, queues *uint64) tagged.Fields {
	moved, lagFrom, lagTerm := s.timeline.Stored()
	familyCount, choreCount := s.families.Stored()
	isKept, unlisted, unswept := s.handles.Stored()
	return tagged.Fields{
		1: defaults, 2: &s.autoCreate, 3: &s.defHash, 5: moved, 6: &s.queues.last, 7: queues,
		8: lagFrom, 9: lagTerm, 10: leaps, 11: &s.restoredAt,
		12: familyCount, 13: choreCount,
		14: isKept, 15: unlisted, 16: unswept,
	}
}

func (s *State) encodeSettings() []byte {
	defaults := s.defaults.encode()
	leaps := s.timeline.EncodeLeaps()
	queues := uint64(len(s.queues.all))
	return s.settingsFields(&defaults, &leaps, &queues).Append(nil)
}

// decodeSettings reads the settings, and returns how many queues belong to them.
func (s *State) decodeSettings(p []byte) (queues uint64, err error) {
	var defaults, leaps []byte
	if err := s.settingsFields(&defaults, &leaps, &queues).Decode(p); err != nil {
		return 0, err
	}
	s.defaults, err = decodeDefinition(defaults)
	return queues, errors.Join(err, s.timeline.DecodeLeaps(leaps))
}

// fields has the tags of a stored queue, given its encoded parts. Append-only: statistics from 16 on.
func (q *queueState) fields(def, throttle, sums, tallies *[]byte) tagged.Fields {
	g, c := &q.gauges, &q.counters
	return tagged.Fields{
		1: &q.name, 2: def, 3: &q.declared, 4: &q.auto, 5: &q.paused,
		6: &q.idleCheckAt, 7: &q.idle, 8: &q.seen, 9: &q.serial, 10: throttle, 11: sums,
		12: tallies, 13: &q.droppedUntil, 14: &q.spared.upTo, 15: &q.spared.count,

		16: &g.Ready, 17: &g.Delayed, 18: &g.Reserved, 19: &g.Failed, 20: &g.Bytes,
		21: &c.Enqueued, 22: &c.ReservedTotal, 23: &c.Acked, 24: &c.Released, 25: &c.FailedTotal,
		26: &c.DroppedFull, 27: &c.DroppedPayloadTooLarge, 28: &c.DroppedShutdown, 29: &c.BackendErrors,
		30: &c.Deleted, 31: &c.Purged, 32: &c.Retried, 33: &c.Trimmed,
		34: &g.Completed, 35: &g.IdempotencyKeys, 36: &c.Expired, 37: &c.Duplicates, 38: &c.Postponed,
		39: &g.Trails,
	}
}

func (q *queueState) encode() []byte {
	def := q.def.encode()
	throttle := q.throttle.encode()
	sums := q.groups.Fields().Append(nil)
	tallies := q.names.Fields().Append(nil)
	return q.fields(&def, &throttle, &sums, &tallies).Append(make([]byte, 0, 160))
}

func decodeQueueState(p []byte) (q *queueState, err error) {
	q = &queueState{}
	var def, throttle, sums, tallies []byte
	if err := q.fields(&def, &throttle, &sums, &tallies).Decode(p); err != nil {
		return nil, fmt.Errorf("a stored queue: %w", err)
	}
	q.def, err = decodeDefinition(def)
	return q, errors.Join(err, q.throttle.decode(throttle), q.groups.Fields().Decode(sums),
		q.names.Fields().Decode(tallies))
}

// DefinitionsHash returns the hash that the last Define carried.
func (s *State) DefinitionsHash() string { return s.defHash }

// NextDue returns when a Tick is wanted next, in unix milliseconds of cluster time:
// a lower bound, 0 for at once, math.MaxInt64 for never.
func (s *State) NextDue() int64 {
	if len(s.deadLetters) > 0 || s.families.HasChores() || s.handles.WantsTick() {
		return 0
	}
	return min(s.leases.due(), s.queues.next())
}

// Definitions returns the current definitions of the queues, as the last Define carried them.
func (s *State) Definitions() Definitions {
	d := Definitions{Default: s.defaults, AutoCreate: s.autoCreate, Queues: map[string]Definition{}}
	for _, q := range s.queues.all {
		if q.declared && !q.auto {
			d.Queues[q.name] = q.def
		}
	}
	return d
}
