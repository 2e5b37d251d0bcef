package queue_test

import (
	"strconv"
	"testing"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/queuetest"
)

func TestQueuesAreBounded(t *testing.T) {
	t.Parallel()
	m := queuetest.MachineOf(t, queue.Definition{})
	at := func(level uint64, c *command.Command) error {
		env := m.Env()
		env.Features = command.At(level)
		r, err := m.State.Apply(env, c)
		m.OK(err)
		if r.Code != command.Accepted && queue.Refusal(r) == nil {
			t.Fatalf("%+v", r)
		}
		return queue.Refusal(r)
	}
	push := func(name string) *command.Command { return &command.Command{Op: command.Push, Queue: name} }
	define := func(names ...string) *command.Command {
		d := queue.Definitions{AutoCreate: true, Queues: map[string]queue.Definition{}}
		for _, name := range names {
			d.Queues[name] = queue.Definition{}
		}
		b, hash := d.Encode()
		return &command.Command{Op: command.Define, Definitions: b, Hash: hash}
	}

	names := make([]string, queue.MaxQueues-2) // and "q"
	for i := range names {
		names[i] = strconv.Itoa(i)
	}
	queuetest.Want(t, "all but one", at(2, define(names...)), nil)
	hash := m.State.DefinitionsHash()
	queuetest.Want(t, "two more", at(2, define("a", "b")), queue.ErrTooManyQueues)
	if _, made := m.State.Table().Number("a"); made || m.State.DefinitionsHash() != hash {
		t.Error("refused definitions changed something")
	}
	queuetest.Want(t, "the last", at(2, push("last")), nil)
	queuetest.Want(t, "a push beyond", at(2, push("beyond")), queue.ErrTooManyQueues)
	queuetest.Want(t, "many beyond", at(2, &command.Command{Op: command.PushMany, Queue: "beyond"}),
		queue.ErrTooManyQueues)

	queuetest.Want(t, "a push at level 1", at(1, push("beyond")), nil)
	queuetest.Want(t, "definitions at level 1", at(1, define("a")), nil)
	queuetest.Want(t, "a queue of data that has more", at(2, push("beyond")), nil)
	queuetest.Want(t, "definitions that create nothing", at(2, define("a", "last")), nil)
	queuetest.Want(t, "definitions that create one", at(2, define("b")), queue.ErrTooManyQueues)
}
