package queue

import (
	"pogod/internal/command"
	"pogod/queue/internal/keys"
)

// A child that could never end is refused, and with it all its siblings.

// inQueue is a group, with the name of its queue.
type inQueue struct{ queue, name string }

// check answers Accepted if all children can be pushed. It changes nothing.
func (fan *fanOut) check() (command.Result, error) {
	blocked, generation, err := fan.ancestry()
	if err != nil || generation > MaxGenerations && len(fan.childPushes) > 0 {
		return command.Result{Code: command.Unmet}, err
	}

	r := rehearsal{state: fan.state, env: fan.env, copies: map[string]*queueCopy{}}
	siblings := keys.Batch{}
	for i := range fan.childPushes {
		b := &fan.childPushes[i]
		group := inQueue{b.push.Queue, b.options.Group}
		_, holder, err := r.claims(b.push.Queue, b.options)

		isKeptOut := holder.Exists() || siblings.Add(b.push.Queue, b.options)
		answer := command.Result{Code: command.Unmet, Duplicate: isKeptOut}
		if err == nil && !answer.Duplicate && !blocked[group] {
			answer, err = r.push(&b.push)
		}
		if err != nil || answer.Code != command.Accepted {
			answer.Next = uint64(b.index + 1)
			return answer, err
		}
	}
	return command.Result{Code: command.Accepted}, nil
}

// ancestry returns the groups that wait with the parent or with a job above it, and the generation of the children.
func (fan *fanOut) ancestry() (blocked map[inQueue]bool, generation int, err error) {
	blocked = map[inQueue]bool{}
	block := func(q *queueState, group string) {
		if q != nil && group != "" {
			blocked[inQueue{q.name, group}] = true
		}
	}

	block(fan.queue, fan.orderedGroup())
	generation = 1
	for id := fan.parent.child.Family; id.Exists(); generation++ {
		f, err := fan.steps.families().Find(id)
		if err != nil || f == nil || f.IsDropped() {
			return blocked, generation, err
		}
		block(fan.state.queues.number(id.Queue), f.Group())
		id = f.Above()
	}
	return blocked, generation, nil
}

// orderedGroup returns the group that would wait with the parent, or "".
func (fan *fanOut) orderedGroup() string {
	if !fan.queue.isInOrder(fan.parent) {
		return ""
	}
	return fan.parent.Group()
}
