package migrate

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/storage"
)

// state is the state machine of the first format. Jobs that are not reserved are in tx, and the rest is in memory.
type state struct {
	tx  *storage.Tx // never committed
	err error       // the first failure; what was computed after it is of no use

	counter    uint64
	now        int64
	sessions   map[string]*session // by node
	queues     []*queue            // their ids are 1, 2, 3, ...
	byName     map[string]*queue
	reserved   map[uint64]*job // by seq
	defaults   definition
	autoCreate bool
}

func (s *state) check(err error) { s.err = cmp.Or(s.err, err) }

func loadState(tx *storage.Tx) (*state, error) {
	s := &state{tx: tx, sessions: map[string]*session{}, byName: map[string]*queue{}, reserved: map[uint64]*job{}}
	s.counter, s.now = s.number(counterKey), int64(s.number(nowKey))

	var defaults []byte
	settings, err := get(tx, settingsBucket, settingsKey)
	s.check(err)
	s.check(tagged.Fields{1: &defaults, 2: &s.autoCreate, 3: new(string), tagSuperseded: new(string)}.Decode(settings))
	s.defaults = s.definition(defaults)

	s.check(tx.Each(sessionsBucket, func(k, v []byte) error {
		n := &session{node: string(k)}
		s.sessions[n.node] = n
		return n.fields().Decode(v)
	}))
	s.check(tx.Each(queuesBucket, s.loadQueue))
	s.check(tx.Each(reservedBucket, func(k, v []byte) error {
		j, err := decodeJob(k, v)
		if err == nil && (j.queue == 0 || int(j.queue) > len(s.queues)) {
			err = fmt.Errorf("a reserved job is of queue %d, which is not there", j.queue)
		}
		s.reserved[j.seq] = j
		return err
	}))
	return s, s.err
}

func (s *state) number(key []byte) uint64 {
	v, err := get(s.tx, metaBucket, key)
	if s.check(err); len(v) != 8 {
		return 0
	}
	return binary.BigEndian.Uint64(v)
}

func (s *state) definition(encoded []byte) (d definition) {
	s.check(d.fields().Decode(encoded))
	return d
}

func (s *state) loadQueue(key, value []byte) error {
	var def []byte
	q := &queue{}
	if err := q.fields(&def).Decode(value); err != nil {
		return err
	}

	q.def = s.definition(def)
	if s.add(q); string(q.key()) != string(key) {
		return fmt.Errorf("queue %s has the number %x, not %d", q.name, key, q.id)
	}
	return nil
}

func (s *state) add(q *queue) *queue {
	s.queues, s.byName[q.name] = append(s.queues, q), q
	q.id = uint32(len(s.queues))
	return q
}

func (s *state) next() uint64 {
	s.counter++
	return s.counter
}

// live returns the session with that id, or nil if it has ended.
func (s *state) live(id uint64) *session {
	for _, n := range s.sessions {
		if n.id == id && id != 0 {
			return n
		}
	}
	return nil
}

// change runs f on a bucket of a queue.
func (s *state) change(q *queue, name string, f func(b *storage.Bucket) error) {
	b, err := s.tx.Bucket(jobsBucket, q.key(), []byte(name))
	if err == nil {
		err = f(b)
	}
	s.check(err)
}

func (s *state) put(q *queue, bucket string, key, value []byte) {
	s.change(q, bucket, func(b *storage.Bucket) error { return b.Put(key, value) })
}

func (s *state) delete(q *queue, bucket string, key []byte) {
	s.change(q, bucket, func(b *storage.Bucket) error { return b.Delete(key) })
}

func (s *state) value(q *queue, bucket string, key []byte) (value []byte) {
	s.change(q, bucket, func(b *storage.Bucket) (err error) {
		value, err = b.Get(key)
		return err
	})
	return value
}

// find returns the job at a key if it has that id, and otherwise nil.
func (s *state) find(q *queue, bucket string, key []byte, id jobID) *job {
	v := s.value(q, bucket, key)
	j, err := decodeJob(key, v)
	if s.check(err); v == nil || j.jobID != id {
		return nil
	}
	return j
}

// scan calls f for the jobs of a bucket, from a key on, until f returns false. f must not change the bucket.
func (s *state) scan(q *queue, bucket string, from []byte, f func(j *job) (more bool)) {
	s.change(q, bucket, func(b *storage.Bucket) error {
		c := b.Cursor()
		k, v, err := c.Seek(from)
		for ; k != nil && err == nil; k, v, err = c.Next() {
			if j, err := decodeJob(k, v); err != nil || !f(j) {
				return err
			}
		}
		return err
	})
}

// front returns the first jobs of a bucket, for as long as they are wanted.
func (s *state) front(q *queue, bucket string, most int, wanted func(j *job) bool) (jobs []*job) {
	s.scan(q, bucket, nil, func(j *job) bool {
		if len(jobs) >= most || !wanted(j) {
			return false
		}
		jobs = append(jobs, j)
		return true
	})
	return jobs
}

func anyJob(*job) bool { return true }

var errEntry = errors.New("it is not an entry of the first format")

// cut reads a length, and returns that many bytes and the rest.
func (s *state) cut(b []byte) (head, rest []byte) {
	n, k := binary.Uvarint(b)
	if k <= 0 || n > uint64(len(b)-k) {
		s.check(errEntry)
		return nil, nil
	}
	return b[k : k+int(n)], b[k+int(n):]
}

// applyEntry applies a log entry. Only its batch differs from today's: that has no checksum.
func (s *state) applyEntry(data []byte) error {
	e, err := command.DecodeEntry(data)
	if err != nil {
		return err
	}
	s.now = max(s.now, e.Time)

	if len(e.Batch) > 0 {
		var id, number uint64
		head, commands := s.cut(e.Batch)
		s.check(tagged.Fields{1: &id, 2: &number, 3: new(uint64)}.Decode(head))
		if n := s.live(id); n != nil && number == n.last+1 {
			s.applyAll(commands)
			n.last = number
		}
	}
	s.applyAll(e.Commands)
	return s.err
}

func (s *state) applyAll(commands []byte) {
	for len(commands) > 0 && s.err == nil {
		c := &operation{op: commands[0]}
		var fields []byte
		fields, commands = s.cut(commands[1:])
		if s.check(c.fields().Decode(fields)); s.err == nil {
			s.apply(c)
		}
	}
}
