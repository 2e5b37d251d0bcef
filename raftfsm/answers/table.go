// Package answers is the state machine that keeps the last answer of each client over HTTP, so that a call which is
// sent again takes effect once. DESIGN.md gives the reasons.
//
//	answers          "state"   the table's clock; of each line, its next place and since when it is complete
//	answers-pages    number    a block of records; numbers grow, so the oldest is first
//	answers-jobs     number    likewise, for the calls of remote jobs
package answers

import (
	"errors"
	"fmt"

	"pogod/internal/command"
	"pogod/internal/numbered"
	"pogod/internal/tagged"
	"pogod/storage"
)

// Level is the feature level that has this machine.
const Level = 5

// inTransit is how long a repeat may be on its way to a node, in milliseconds. Its age is too low by that time.
const inTransit = 10_000

// Size is that of one line.
type Size struct{ Clients, Bytes int }

// Capacity returns the size from which a line drops its oldest answers. A change needs a feature level.
func Capacity() Size { return Size{Clients: 100_000, Bytes: 16 << 20} }

var (
	stateBucket = []byte("answers")
	stateKey    = []byte("state")
)

// Verdict says what to do with the commands of a numbered call.
type Verdict uint8

// The verdicts.
const (
	New       Verdict = iota // apply them, and Keep their results
	Answered                 // they were applied before
	Outdated                 // see numbered.ErrOutdated
	Forgotten                // see numbered.ErrForgotten
)

// Table has the answers. Its methods take a command.Once, and cluster time.
type Table struct {
	capacity    Size
	pages, jobs line  // apart, so that no flood of pages drops the answer for which a job waits
	setBack     int64 // the table's clock is cluster time plus this, so it never goes back
	dirty       bool
}

// NewTable returns a table that is yet to be loaded.
func NewTable(capacity Size) *Table { return &Table{capacity: capacity} }

// fields has the tags of the state. Append-only.
func (t *Table) fields() tagged.Fields {
	return tagged.Fields{
		1: &t.setBack, 2: &t.pages.completeFrom, 3: &t.pages.next, 4: &t.jobs.completeFrom, 5: &t.jobs.next,
	}
}

// Load reads the table from the data file. exists is false until Begin was called for that file.
func (t *Table) Load(tx *storage.Tx) (exists bool, err error) {
	*t = Table{capacity: t.capacity, pages: newLine("answers-pages"), jobs: newLine("answers-jobs")}
	err = tx.Each(stateBucket, func(_, value []byte) error {
		exists = true
		if err := t.fields().Decode(value); err != nil {
			return fmt.Errorf("%w: the state of the answers: %w", storage.ErrCorrupt, err)
		}
		return nil
	})
	return exists, errors.Join(err, t.pages.load(tx), t.jobs.load(tx))
}

// Flush writes what is only in memory.
func (t *Table) Flush(tx *storage.Tx) error {
	if err := errors.Join(t.pages.blocks.flush(tx), t.jobs.blocks.flush(tx)); err != nil || !t.dirty {
		return err
	}
	t.dirty = false
	return tx.Put(stateBucket, stateKey, t.fields().Append(nil))
}

// Begin notes that the table has the calls from a time on, which is above 0.
func (t *Table) Begin(from int64) {
	t.pages.lackBefore(from + t.setBack)
	t.jobs.lackBefore(from + t.setBack)
	t.dirty = true
}

// Lack notes that calls have taken effect until now which the table does not have.
func (t *Table) Lack(now int64) { t.Begin(now + inTransit) }

// TimeSet takes the milliseconds by which cluster time was set.
func (t *Table) TimeSet(by int64) {
	if by < 0 {
		t.setBack -= by
		t.dirty = true
	}
}

// Judge decides about one try of a call. With Answered it returns the results that were kept.
func (t *Table) Judge(tx *storage.Tx, once *command.Command) (Verdict, []command.Result, error) {
	client := clientOf(once)
	last, err := t.lineWith(client).find(tx, client)
	if err != nil {
		return Forgotten, nil, err
	}

	isRepeat := once.Time != 0
	switch {
	case once.Number > last.number && isRepeat && once.Time+t.setBack < t.lineFor(once).completeFrom:
		return Forgotten, nil, nil
	case once.Number > last.number:
		return New, nil, nil
	case once.Number < last.number || once.From != last.sum || once.Count != uint64(len(last.results)):
		return Outdated, nil, nil
	}
	return Answered, last.results, nil
}

// Has implements kv.Answers.
func (t *Table) Has(c *numbered.Call) bool {
	return t.lineWith(c.Client).slots[c.Client].number == c.Number
}

// Keep stores the results of a call in place of its client's last ones. It never refuses: older answers make room.
func (t *Table) Keep(tx *storage.Tx, now int64, once *command.Command, results []command.Result) error {
	client := clientOf(once)
	if err := t.lineWith(client).remove(tx, client); err != nil {
		return err
	}

	l := t.lineFor(once)
	err := l.add(tx, &record{client: client, number: once.Number, sum: once.From, at: now + t.setBack, results: results})
	for err == nil && (len(l.slots) > t.capacity.Clients || l.bytes > t.capacity.Bytes) {
		err = l.dropOldest(tx)
	}
	t.dirty = true
	return err
}

// lineWith returns the line that has a client's answer, if any has.
func (t *Table) lineWith(client numbered.Client) *line {
	if _, has := t.jobs.slots[client]; has {
		return &t.jobs
	}
	return &t.pages
}

func (t *Table) lineFor(once *command.Command) *line {
	if once.Flags.Has(command.Tied) {
		return &t.jobs
	}
	return &t.pages
}

func clientOf(once *command.Command) (client numbered.Client) {
	copy(client[:], once.Payload)
	return client
}
