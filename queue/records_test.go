package queue

import (
	"errors"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue/internal/handles"
)

func TestRecordsAreFoundByIDAndInTheirOrder(t *testing.T) {
	t.Parallel()
	b := newBench(t, Definition{})
	rs, tx := &b.records, b.env.Tx
	plain := b.job("plain", command.Options{})
	grouped := b.job("grouped", command.Options{Group: "g", Tags: []string{"t"}})
	urgent := b.job("urgent", command.Options{Priority: command.Some(9)})
	b.add(grouped, IsReady, grouped.ID.Seq)
	b.add(plain, IsReady, b.env.next())
	b.add(urgent, IsReady, urgent.ID.Seq)
	all := func(Record) bool { return true }
	b.expectJobs("urgent plain grouped")(rs.firstWhile(b.env.allow(10), IsReady, all))
	b.expectJobs("urgent")(rs.firstWhile(b.env.allow(1), IsReady, all))
	if seen, err := rs.tagged(tx, IsReady, "t"); err != nil || seen.ID != grouped.ID {
		t.Errorf("%+v, %v", seen, err)
	}

	check := func() error { return rs.check(tx, new(handles.Index).NewCensus(), func(Record) error { return nil }) }
	for _, j := range []*Job{plain, grouped} {
		r, err := rs.find(tx, j.ID, recordStates...)
		b.ok(err, check(), rs.delete(tx, r), check())
	}
	b.expectJobs("urgent")(rs.firstWhile(b.env.allow(10), IsReady, all))

	rs.emptyUpTo(Record{Job: urgent, key: []byte{ranks}})
	if err := check(); !errors.Is(err, ErrInconsistent) {
		t.Error("a job before the head:", err)
	}
	rs.emptyUpTo(Record{Job: urgent})

	b.ok(b.buckets.Put(tx, tagIndex, []byte("stray"), nil))
	if err := check(); !errors.Is(err, ErrInconsistent) || b.gauges != (Gauges{Ready: 1}) {
		t.Errorf("%+v, %v", b.gauges, err)
	}
}

func TestRecordsKnowWhenTheyAreDue(t *testing.T) {
	t.Parallel()
	b := newBench(t, Definition{})
	rs, began := &b.records, b.env.Now
	b.add(b.job("late", command.Options{Expires: 2 * time.Second}), IsDelayed, uint64(began+3000))
	soon := b.add(b.job("soon", command.Options{}), IsDelayed, uint64(began+1000))

	loaded := newRecords(&b.buckets, &b.gauges, nil, nil)
	if b.ok(loaded.load(b.env.Tx)); rs.due() != began+1000 || loaded.due() != rs.due() {
		t.Error(rs.due(), loaded.due())
	}

	b.env.Now = rs.due()
	b.expectJobs("soon")(rs.dueDelays(b.env.allow(10)))
	b.ok(rs.delete(b.env.Tx, soon))
	if b.env.Now = rs.due(); b.env.Now != began+2000 {
		t.Error(b.env.Now)
	}
	b.expectJobs("")(rs.dueDelays(b.env.allow(10)))
	b.expectJobs("late")(rs.dueExpiries(b.env.allow(10)))
}
