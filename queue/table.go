package queue

import (
	"iter"
	"slices"
	"sync"
	"sync/atomic"
)

// Table lists the queues, so that calls can be checked without the state machine's lock. Only apply
// decides whether a job is accepted. Each queue's entry is consistent in itself.
type Table struct {
	queues   sync.Map // by name: *tableEntry
	settings atomic.Pointer[tableSettings]
	defined  atomic.Uint64
	waiting  waitingQueues
}

// tableSettings are the settings for queues that a push would create.
type tableSettings struct {
	autoCreate bool
	maxPayload uint64
	maxBytes   uint64
}

// tableEntry is replaced when a queue changes. Only what it points to changes in place.
type tableEntry struct {
	id             uint32
	declared       bool
	paused         bool
	keepsCompleted bool
	maxPayload     uint64
	maxBytes       uint64
	*published
}

// published is what changes with each job. It is the queue's own.
type published struct {
	ready   atomic.Uint64        // how many may be reserved
	gate    atomic.Pointer[Gate] // nil while nothing limits the queue
	inTurns atomic.Bool          // it has groups
	newest  newestReady

	pausedNames atomic.Pointer[[]string] // nil while it has had none

	// These are only for the state machine.
	entry  *tableEntry // that the Table has
	served uint64      // its newest lease since Load
	place  waitingQueue
}

func newTable() *Table {
	t := &Table{}
	t.settings.Store(&tableSettings{})
	return t
}

func (t *Table) find(name string) *tableEntry {
	if q, known := t.queues.Load(name); known {
		return q.(*tableEntry)
	}
	return nil
}

// Ready returns how many jobs Reserve could take from the queue, as of the last command
// that was applied. If the queue has a Gate, some of them may have to wait for a time.
func (t *Table) Ready(name string) uint64 {
	if q := t.find(name); q != nil {
		return q.ready.Load()
	}
	return 0
}

// Gate returns what limits the queue, as of the last command that was applied. It is nil if nothing but a pause can.
func (t *Table) Gate(name string) *Gate {
	if q := t.find(name); q != nil {
		return q.gate.Load()
	}
	return nil
}

// Paused reports whether nothing is reserved from the queue.
func (t *Table) Paused(name string) bool {
	q := t.find(name)
	return q != nil && q.paused
}

// PausedNames returns the names whose jobs are not reserved from the queue. Do not change the list.
func (t *Table) PausedNames(name string) []string {
	if q := t.find(name); q != nil {
		return q.names()
	}
	return nil
}

func (p *published) names() []string {
	if names := p.pausedNames.Load(); names != nil {
		return *names
	}
	return nil
}

// HasGroups reports whether the jobs of a queue take turns, as of its last change.
func (t *Table) HasGroups(name string) bool {
	q := t.find(name)
	return q != nil && q.inTurns.Load()
}

// Declared reports whether the queue accepts pushes, and its largest payload in bytes. 0 means that
// the queue has no limit of its own.
func (t *Table) Declared(name string) (maxPayload uint64, ok bool) {
	s := t.settings.Load()
	if q := t.find(name); q != nil && (q.declared || !s.autoCreate) {
		return q.maxPayload, q.declared
	}
	return s.maxPayload, s.autoCreate && ValidName(name)
}

// CanHold reports whether the queue's max_bytes has room for a payload of that size, once the queue is empty.
func (t *Table) CanHold(name string, size int) bool {
	most := t.settings.Load().maxBytes
	if q := t.find(name); q != nil && q.declared {
		most = q.maxBytes
	}
	return most == 0 || uint64(size) <= most
}

// Number returns the queue's number, by which a Walker finds its jobs; ok is false
// for a queue that is not known.
func (t *Table) Number(name string) (id uint32, ok bool) {
	if q := t.find(name); q != nil {
		return q.id, true
	}
	return 0, false
}

// Defined returns a number that rises by one with each Define. Only numbers of the same Table can be compared.
func (t *Table) Defined() uint64 { return t.defined.Load() }

// KeepsCompleted reports whether the queue keeps completed jobs. known is false if there is no such queue.
func (t *Table) KeepsCompleted(name string) (keeps, known bool) {
	q := t.find(name)
	return q != nil && q.keepsCompleted, q != nil
}

// All lists the names of the queues, in no order.
func (t *Table) All() iter.Seq[string] {
	return func(yield func(string) bool) {
		t.queues.Range(func(name, _ any) bool { return yield(name.(string)) })
	}
}

// Names lists the queues by name.
func (t *Table) Names() []string { return slices.Sorted(t.All()) }

// publish brings the queue's entry in a Table up to date.
func (q *queueState) publish(t *Table) {
	p := &q.published
	ready, gate := q.limiter.published()
	if inTurns := q.groups.Count() > 0; p.inTurns.Load() != inTurns {
		p.inTurns.Store(inTurns)
	}
	if !slices.Equal(p.names(), q.pauses.Names()) {
		p.pausedNames.Store(new(q.pauses.Names()))
	}
	p.ready.Store(ready)
	if p.gate.Load() != gate {
		p.gate.Store(gate)
	}

	entry := tableEntry{
		q.id, q.declared, q.limiter.isPaused(), q.def.MaxCompleted > 0, q.def.MaxPayloadBytes, q.def.MaxBytes, p,
	}
	if p.entry == nil || *p.entry != entry {
		p.entry = new(entry)
		t.queues.Store(q.name, p.entry)
	}
	t.waiting.update(q, ready > 0)
}

func (s *State) publishSettings() {
	s.queues.table.defined.Add(1)
	s.queues.table.settings.Store(&tableSettings{s.autoCreate, s.defaults.MaxPayloadBytes, s.defaults.MaxBytes})
}
