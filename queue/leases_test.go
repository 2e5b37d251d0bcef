package queue

import (
	"math"
	"slices"
	"strings"
	"testing"

	"pogod/internal/command"
)

// lease reserves a job for a session, or with 0 for a remote worker.
func (b *bench) lease(l *leases, payload string, session uint64, lasts int64) *Job {
	j := b.job(payload, command.Options{})
	j.queue = &queueHeader{id: 1, name: "q"}
	j.Reservation = Reservation{Lease: b.env.next(), Session: session, ReservedAt: b.env.Now}
	j.Deadline = b.env.Now + lasts
	if session == 0 {
		j.acceptedOffer = 1
	}
	l.add(j)
	l.assign(j)
	return j
}

// freed returns the jobs that free is given, and removes them.
func freed(l *leases, each func(free func(*Job) error) error) (all []Record, err error) {
	err = each(func(j *Job) error {
		l.remove(j)
		all = append(all, Record{Job: j})
		return nil
	})
	return all, err
}

func TestLeasesEndWithTheirSessionsOrTheirTime(t *testing.T) {
	t.Parallel()
	b := newBench(t, Definition{})
	l := new(newLeases(&b.timeline))
	b.lease(l, "long", 1, 2000)
	b.lease(l, "orphan1", 2, 9000)
	b.lease(l, "orphan2", 2, 9000)
	remote := b.lease(l, "remote", 0, 1000).Lease

	l.sessionEnded()
	for _, want := range []string{"orphan1", "orphan2"} {
		if l.due() != 0 {
			t.Error("no Tick is due before", want)
		}
		b.expectJobs(want)(freed(l, func(free func(*Job) error) error { return l.freeOrphans(b.env.allow(1), free) }))
	}

	b.env.Now = l.due() + 1000
	b.expectJobs("remote long")(freed(l, func(free func(*Job) error) error { return l.freeLate(b.env.allow(9), free) }))
	if ended := l.ofRemoteWorkers().Ended(); !slices.Equal(ended, []uint64{remote}) || l.due() != math.MaxInt64 {
		t.Error(ended, l.due())
	}
}

func TestLeasesAreStoredWithoutTheirMoves(t *testing.T) {
	t.Parallel()
	b := newBench(t, Definition{})
	l := new(newLeases(&b.timeline))
	large, acked := b.lease(l, strings.Repeat("x", LargePayload+1), 1, 1000), b.lease(l, "acked", 1, 1000)
	b.ok(l.flush(b.env.Tx))
	l.remove(acked)
	b.timeline.Move(500)
	l.move(500)
	if b.ok(l.flush(b.env.Tx)); l.unwrittenBytes() != 0 || !large.IsShelved() {
		t.Errorf("%d bytes are unwritten, and %d in memory", l.unwrittenBytes(), len(large.Payload))
	}

	loaded := newLeases(&b.timeline)
	b.ok(loaded.load(b.env.Tx, b.env.Live, func(*Job, uint64) error { return nil }))
	j, err := loaded.held(large.ID, large.Lease)
	b.ok(err)
	if b.ok(j.unshelve(b.env.Tx)); len(j.Payload) != LargePayload+1 || loaded.due() != b.env.Now+1500 {
		t.Error(len(j.Payload), loaded.due())
	}
	if loaded.find(acked.ID) != nil {
		t.Error("the acked job is still stored")
	}
}
