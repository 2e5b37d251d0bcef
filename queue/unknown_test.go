package queue_test

import (
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"

	"pogod/queue"
	"pogod/queue/queuetest"
)

func TestAdviceForAnUnknownQueue(t *testing.T) {
	t.Parallel()
	const declare, orCreate = "add it to [queue]", "add it to [queue] or turn auto_create on"
	m := queuetest.MachineOf(t, queue.Definition{})
	push := func(name string) error {
		_, err := m.Client().Push(t.Context(), name, nil, 0)
		return err
	}
	wait := func(name string) error { return errors.Unwrap(m.Client().Reservable(t.Context(), []string{name})) }
	pause := func(name string) error { return m.Client().Pause(t.Context(), name) }
	read := func(name string) error {
		_, _, err := m.Client().Follow(t.Context(), name, "1-1")
		return err
	}

	for _, c := range []struct {
		autoCreate bool
		others     int // queues beside mail
		call       func(name string) error
		name, want string
	}{
		{false, 0, push, "sms", orCreate},
		{false, 0, wait, "sms", orCreate},
		{false, 0, push, "mial", "did you mean mail? If not, " + orCreate},
		{false, 0, pause, "sms", declare},
		{false, 0, read, "Mail", "did you mean mail? If not, " + declare},
		{true, 0, pause, "sms", "push a job to create it"},
		{true, 0, read, "mial", "did you mean mail? If not, push a job to create it"},
		{false, 1000, push, "mial", orCreate},
	} {
		d := queue.Definitions{AutoCreate: c.autoCreate, Queues: map[string]queue.Definition{"mail": {}}}
		for i := range c.others {
			d.Queues[fmt.Sprint("queue-", i)] = queue.Definition{}
		}
		m.Define(&d)

		err := c.call(c.name)
		if !errors.Is(err, queue.ErrUnknownQueue) || err.Error() != "the queue is not declared: "+c.want {
			t.Errorf("%s, with auto_create %v: %v", c.name, c.autoCreate, err)
		}
	}
}

// Each queue accepts pushes before and after the Define.
func TestTheTableRefusesNoQueueDuringADefine(t *testing.T) {
	t.Parallel()
	d := &queue.Definitions{Queues: map[string]queue.Definition{"z": {}}}
	for i := range 2000 {
		d.Queues[fmt.Sprint("q", i)] = queue.Definition{}
	}

	for range 10 {
		m := queuetest.MachineOf(t, queue.Definition{})
		m.Define(&queue.Definitions{AutoCreate: true})
		var isDefined atomic.Bool
		var reader sync.WaitGroup
		reader.Go(func() { // ended by isDefined
			for !isDefined.Load() {
				if _, ok := m.State.Table().Declared("z"); !ok {
					t.Error("a push would have been refused")
					return
				}
			}
		})
		m.Define(d)
		isDefined.Store(true)
		reader.Wait()
	}
}
