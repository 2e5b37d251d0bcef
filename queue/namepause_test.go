package queue_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/queuetest"
)

// pushAs pushes a job with these options to queue "q".
func pushAs(m *queuetest.Machine, payload string, delay uint64, o command.Options) command.Result {
	m.T.Helper()
	return m.Apply(&command.Command{
		Op: command.Push, Queue: "q", Payload: []byte(payload), Delay: delay, Options: o.Encode(),
	})
}

// reserves takes all that may be reserved, and demands these payloads, in this order.
func reserves(m *queuetest.Machine, session uint64, payloads ...string) []queue.Delivery {
	m.T.Helper()
	var got []string
	held := m.Reserve("q", session, command.MaxRecords)
	for _, d := range held {
		got = append(got, string(d.Payload))
	}
	if !slices.Equal(got, payloads) {
		m.T.Fatalf("%q were reserved, want %q", got, payloads)
	}
	m.Check()
	return held
}

func TestATimedPauseOfANameSurvivesARestart(t *testing.T) {
	t.Parallel()
	m := queuetest.MachineOf(t, limitedTo(queue.Limits{}))
	session, wild := m.OpenSession(), command.Options{Name: "Wild"}
	pushAs(m, "first", 0, wild)
	pushAs(m, "mail", 0, command.Options{Name: "Mail", Priority: command.Some(0)})
	m.OK(m.Client().PauseName(t.Context(), "q", "Wild", time.Minute))
	pushAs(m, "second", 0, wild)
	end := m.Now + time.Minute.Milliseconds()

	m.Restart()
	tickAll(m, end-1)
	reserves(m, session, "mail")
	want := []queue.NamePause{{Name: "Wild", Until: end, Jobs: 2}}
	if st := m.Stats("q"); !slices.Equal(st.NamePauses, want) || st.Gauges.Ready != 0 || !st.WaitingSince.IsZero() {
		t.Errorf("%+v", st)
	}

	pushAs(m, "later", 0, command.Options{})
	tickAll(m, end)
	for _, d := range reserves(m, session, "first", "second", "later") {
		if d.Attempts != 1 {
			t.Errorf("%s is at attempt %d", d.Payload, d.Attempts)
		}
	}
}

func TestAnOrderedGroupWaitsBehindItsPausedJob(t *testing.T) {
	t.Parallel()
	m := queuetest.MachineOf(t, limitedTo(queue.Limits{GroupConcurrency: 1}))
	session := m.OpenSession()
	m.OK(m.Client().PauseName(t.Context(), "q", "Wild", 0))
	pushAs(m, "before", 0, command.Options{Group: "g"})
	pushAs(m, "wild", 0, command.Options{Group: "g", Name: "Wild"})
	pushAs(m, "behind", 0, command.Options{Group: "g"})

	m.Apply(queuetest.Settle(command.Ack, &reserves(m, session, "before")[0]))
	pushAs(m, "other", 0, command.Options{Group: "h"})
	reserves(m, session, "other")

	m.OK(m.Client().ResumeName(t.Context(), "q", "Wild"))
	m.Apply(queuetest.Settle(command.Ack, &reserves(m, session, "wild")[0]))
	reserves(m, session, "behind")
}

func TestALongBacklogIsPausedAndResumedByTicks(t *testing.T) {
	t.Parallel()
	m := queuetest.MachineOf(t, limitedTo(queue.Limits{}))
	session := m.OpenSession()
	var wild []string
	for i := range 2500 {
		wild = append(wild, fmt.Sprint(i))
		pushAs(m, wild[i], 0, command.Options{Name: "Wild"})
	}
	pushAs(m, "mail", 0, command.Options{})

	m.OK(m.Client().PauseName(t.Context(), "q", "Wild", 0))
	reserves(m, session) // it meets the next thousand
	tickAll(m, m.Now)
	reserves(m, session, "mail")

	m.OK(m.Client().ResumeName(t.Context(), "q", "Wild"))
	tickAll(m, m.Now)
	for some := range slices.Chunk(wild, command.MaxRecords) {
		reserves(m, session, some...)
	}
}

func TestOnlySoManyNamesArePaused(t *testing.T) {
	t.Parallel()
	m := queuetest.MachineOf(t, limitedTo(queue.Limits{}))
	c := m.Client()
	for i := range queue.MaxNamePauses {
		m.OK(c.PauseName(t.Context(), "q", fmt.Sprint(i), 0))
	}
	queuetest.Want(t, "one more", c.PauseName(t.Context(), "q", "more", 0), queue.ErrTooManyPauses)
	m.OK(c.PauseName(t.Context(), "q", "7", time.Hour))
	m.OK(c.ResumeName(t.Context(), "q", "7"))
	m.OK(c.PauseName(t.Context(), "q", "more", 0))
}

func TestAnOfferWhoseNameWasPausedGoesBackAtNoAttempt(t *testing.T) {
	t.Parallel()
	m := queuetest.MachineOf(t, limitedTo(queue.Limits{}))
	session := m.OpenSession()
	pushAs(m, "wild", 0, command.Options{Name: "Wild"})
	m.Apply(&command.Command{Op: command.Reserve, Queue: "q", Session: session, Worker: "offer/q", Count: 1})
	accept := queuetest.Settle(command.Accept, &m.State.Reserved(nil, session)[0])
	accept.Worker = "pod"

	m.OK(m.Client().PauseName(t.Context(), "q", "Wild", 0))
	if r, g := m.Apply(accept), m.Stats("q").Gauges; r.Code != command.Failure || g.Ready+g.Reserved > 0 {
		t.Errorf("%+v, %+v", r, g)
	}

	m.OK(m.Client().ResumeName(t.Context(), "q", "Wild"))
	if d := reserves(m, session, "wild")[0]; d.Attempts != 1 || len(d.History) > 0 {
		t.Errorf("%+v", d)
	}
}
