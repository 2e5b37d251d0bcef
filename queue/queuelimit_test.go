package queue_test

import (
	"strconv"
	"testing"

	"pogod/internal/command"
	"pogod/queue"
)

func TestQueuesAreBounded(t *testing.T) {
	t.Parallel()
	m := machineOf(t, queue.Definition{})
	at := func(level uint64, c *command.Command) error {
		env := m.env()
		env.Features = command.At(level)
		r, err := m.state.Apply(env, c)
		m.ok(err)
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
	want(t, "all but one", at(2, define(names...)), nil)
	hash := m.state.DefinitionsHash()
	want(t, "two more", at(2, define("a", "b")), queue.ErrTooManyQueues)
	if _, made := m.state.Table().Number("a"); made || m.state.DefinitionsHash() != hash {
		t.Error("refused definitions changed something")
	}
	want(t, "the last", at(2, push("last")), nil)
	want(t, "a push beyond", at(2, push("beyond")), queue.ErrTooManyQueues)
	want(t, "many beyond", at(2, &command.Command{Op: command.PushMany, Queue: "beyond"}), queue.ErrTooManyQueues)

	want(t, "a push at level 1", at(1, push("beyond")), nil)
	want(t, "definitions at level 1", at(1, define("a")), nil)
	want(t, "a queue of data that has more", at(2, push("beyond")), nil)
	want(t, "definitions that create nothing", at(2, define("a", "last")), nil)
	want(t, "definitions that create one", at(2, define("b")), queue.ErrTooManyQueues)
}
