package workers

import (
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/internal/link"
)

func (k *caller) callOff(t *testing.T) {
	t.Helper()
	if err := k.c.Send(link.Request(nil, link.CallOff)); err != nil {
		t.Fatal(err)
	}
}

// served returns when the node has served all frames that k has sent.
func (k *caller) served(t *testing.T) {
	t.Helper()
	if _, _, err := k.c.Call(link.Request(nil, link.Keep).Int(0)); err != nil {
		t.Fatal(err)
	}
}

func TestCalledOffWaitIsAnsweredAndIsNoCredit(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		worker string
		call   func(k *caller) <-chan answer
	}{
		"reserve": {"reserve/q", func(k *caller) <-chan answer { return k.reserve("q", time.Minute) }},
		"next":    {"mail", (*caller).next},
		"wait":    {"mail", func(k *caller) <-chan answer { return k.wait(time.Minute, 1) }},
	} {
		b := newBench(t)
		k := b.runner("mail")
		for range 2 {
			waiting := c.call(k)
			b.state.await(t, name+": a credit", func() bool { return b.state.free(c.worker) == 1 })
			k.callOff(t)
			if a := get(t, waiting); a.code != 0 || a.err != nil {
				t.Errorf("%s: %+v", name, a)
			}
			b.state.await(t, name+": no credit", func() bool { return b.state.free(c.worker) <= 0 })
		}
	}
}

// The answer was on its way. Its job has not begun, and the one before it is still the script's.
func TestCalledOffReserveGivesBackOnlyWhatItBrought(t *testing.T) {
	t.Parallel()
	b := newBench(t)
	k := b.runner("")
	b.holds(k)
	unseen := b.holds(k)
	k.callOff(t)
	k.served(t)
	b.onlyEnd(unseen.Lease, command.Unstarted, "")
}

func TestCalledOffNextGivesBackWhatItBrought(t *testing.T) {
	t.Parallel()
	b := newBench(t)
	k := b.runner("mail")
	unseen := b.deliver(k, job("mail", "q", "x"))
	k.callOff(t)
	b.onlyEnd(unseen.Lease, command.Unstarted, "")
}

// It is for another call, such as an Await, or a Reserve that was refused for its queue's name.
func TestCallOffConcernsOnlyTheFrameBefore(t *testing.T) {
	t.Parallel()
	b := newBench(t)
	k := b.runner("mail")
	b.deliver(k, job("mail", "q", "x"))
	b.holds(k)
	k.served(t)
	k.callOff(t)
	k.served(t)
	if now := b.state.seen(); now.running != 2 {
		t.Errorf("%+v", now)
	}
}
