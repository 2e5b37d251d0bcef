package queue

import (
	"encoding/binary"
	"errors"
	"fmt"
	"slices"

	"pogod/internal/tagged"
	"pogod/queue/internal/buckets"
	"pogod/queue/internal/families"
	"pogod/queue/internal/handles"
	"pogod/queue/internal/timeline"
	"pogod/storage"
)

// State is the state machine. It is not safe for concurrent use: raftfsm calls it under its lock.
// Ready, delayed and failed jobs are in the transaction. Reserved jobs and the queues' statistics
// are in memory, and Flush writes them into the transaction before each commit.
//
// Its own methods are the commands, whose job it is to cross parts.
type State struct {
	Reader

	settingsDirty     bool         // Reader.settings have changed, or the number of queues
	deadLetters       []deadLetter // for the jobs that the current command has failed
	deadLettersStored bool         // the data file has a record of dead letters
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

// reset leaves the Table, which readers use meanwhile.
func (s *State) reset() {
	s.queues = newQueueSet()
	s.leases = newLeases(&s.timeline)
	s.timeline = timeline.Timeline{}
	s.families = families.Set{}
	s.handles = handles.Index{}
	s.settings, s.settingsDirty = settings{}, false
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
	q.id = binary.BigEndian.Uint32(key)
	s.attach(q)
	if err := errors.Join(q.records.load(tx), q.keys.Load(tx)); err != nil {
		return err
	}
	q.publish(s.queues.table)
	return q.retention.refresh(tx)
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
func (rd *Reader) Unwritten() int { return rd.leases.unwrittenBytes() }

// Flush writes what is kept in memory into tx, which is about to be committed.
func (s *State) Flush(tx *storage.Tx) error {
	isUnstored := []bool{
		s.settingsDirty, s.timeline.TakeUnstored(), s.families.TakeUnstored(), s.handles.TakeUnstored(),
	}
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
		17: &s.indexesLaravel,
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

// NextDue returns when a Tick is wanted next, in unix milliseconds of cluster time:
// a lower bound, 0 for at once, math.MaxInt64 for never.
func (s *State) NextDue() int64 {
	if len(s.deadLetters) > 0 || s.families.HasChores() || s.handles.WantsTick() {
		return 0
	}
	return min(s.leases.due(), s.queues.next())
}
