package queue

import (
	"errors"
	"fmt"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/queue/internal/families"
	"pogod/storage"
)

// fanOut is one PushChildren.
type fanOut struct {
	state  *State
	env    *Env
	queue  *queueState // of the parent
	parent *Job
	steps  steps

	family      *Family
	children    []Child
	childPushes []childPush
}

// childPush is the push of one child.
type childPush struct {
	key     string
	index   int // in its command
	push    command.Command
	options *command.Options
	child   *Child
}

// pushChildren keeps a ChildrenStep and pushes its children. It does all of that or nothing, and a repeat answers
// Duplicate. A job that a retry has made takes the family of that step over: the failed children are retried, and
// only those that are gone are pushed.
//
// It answers as keepStep does, and with Unmet beyond MaxGenerations. A push is also refused with Unmet: with Duplicate
// if its unique key is taken, and otherwise because it would stand behind a job that waits for it.
func (s *State) pushChildren(env *Env, q *queueState, c *command.Command) (command.Result, error) {
	j, key := s.held(env.Live, q, c), StepKeyOf(c)
	childPushes, ok := childPushesOf(c)
	if j == nil || j.Stopping || env.isOffer(j) || !key.valid() || !ok {
		return failure(command.Failure)
	}

	fan := fanOut{state: s, env: env, queue: q, parent: j, steps: q.steps(env.Tx, j), childPushes: childPushes}
	old, err := fan.steps.find(key)
	switch {
	case err != nil:
		return command.Result{}, err
	case old != nil:
		return fan.takeOver(old)
	case !fan.steps.haveRoomFor(nil, &Step{StepKey: key}) || j.Kept.FamilyBytes >= MaxFamilyBytes:
		return failure(command.TooLarge)
	}
	return fan.found(key.Name)
}

// childPushesOf reads a PushChildren. ok is false unless each job has a key of its own, and can only become a new job.
func childPushesOf(c *command.Command) (all []childPush, ok bool) {
	pushes, errPushes := command.DecodePushes(c.Pushes)
	all = make([]childPush, 0, len(pushes))
	keys := make(map[string]bool, len(pushes))
	errKeys := tagged.Each(c.Items, func(key []byte) error {
		keys[string(key)] = true
		all = append(all, childPush{key: string(key), index: len(all)})
		return nil
	})
	if errPushes != nil || errKeys != nil || len(all) != len(pushes) || len(keys) != len(all) {
		return nil, false
	}

	for i, push := range pushes {
		o, err := command.DecodeOptions(push.Options)
		if err != nil || push.Op != command.Push || len(all[i].key) > MaxChildKey || !SuitsChild(o) {
			return nil, false
		}
		all[i].push, all[i].options = push, o
	}
	return all, true
}

// SuitsChild reports whether a child may have these options.
func SuitsChild(o *command.Options) bool { return o.IdempotencyKey == "" && o.YieldsToHolder() }

// found makes a new family.
func (fan *fanOut) found(name string) (command.Result, error) {
	if r, err := fan.check(); err != nil || r.Code != command.Accepted {
		return r, err
	}

	childKeys := make([]string, len(fan.childPushes))
	for i := range fan.childPushes {
		childKeys[i] = fan.childPushes[i].key
	}
	id := families.ID{Queue: uint64(fan.parent.queue.id), Number: fan.env.next()}
	fan.family, fan.children = fan.steps.families().Found(id, name, childKeys)
	for i := range fan.childPushes {
		fan.childPushes[i].child = &fan.children[i]
	}
	return command.Result{Code: command.Accepted}, fan.begin(nil)
}

// takeOver opens the family of an earlier job again.
func (fan *fanOut) takeOver(old *Step) (command.Result, error) {
	f, err := fan.steps.familyOf(old)
	if err != nil || !f.IsOfEarlierJob(fan.parent.ID) {
		return command.Result{Code: command.Accepted, Duplicate: true}, err
	}
	fan.family = f
	if fan.children, err = fan.steps.families().Children(f); err != nil {
		return command.Result{}, err
	}

	gone, err := fan.state.goneAmong(fan.env.Tx, fan.children)
	if err != nil {
		return command.Result{}, err
	}
	fan.keepPushesOf(gone)
	if r, err := fan.check(); err != nil || r.Code != command.Accepted {
		return r, err
	}

	fan.steps.families().Reopen(f, fan.children, gone)
	return command.Result{Code: command.Accepted}, fan.begin(old)
}

// goneAmong returns, by their keys, the children that have ended badly and have no failed job to retry.
func (rd *Reader) goneAmong(tx *storage.Tx, children []Child) (gone map[string]*Child, err error) {
	gone = map[string]*Child{}
	for i := range children {
		c := &children[i]
		if !c.EndedBadly() {
			continue
		}

		hasFailed := false
		if q := rd.queues.byName[c.Queue]; q != nil {
			if hasFailed, err = q.records.hasEnded(tx, IsFailed, c.Job); err != nil {
				return nil, err
			}
		}
		if !hasFailed {
			gone[c.Key] = c
		}
	}
	return gone, nil
}

func (fan *fanOut) keepPushesOf(children map[string]*Child) {
	kept := fan.childPushes[:0]
	for _, b := range fan.childPushes {
		b.child = children[b.key]
		if b.child != nil {
			kept = append(kept, b)
		}
	}
	fan.childPushes = kept
}

// begin pushes the children that have passed check, and stores them with their family and its step.
func (fan *fanOut) begin(old *Step) error {
	j, f := fan.parent, fan.family
	group := fan.orderedGroup() // now, because a push may declare the queue anew, with other limits
	pushedBy := j.asOrigin().Encode()
	for i := range fan.childPushes {
		if err := fan.push(&fan.childPushes[i], pushedBy); err != nil {
			return err
		}
	}

	err := fan.steps.families().Begin(f, fan.children, j.asRelative(), group)

	step := &Step{StepKey: StepKey{ChildrenStep, f.Step}, Attempt: j.Attempts, StartedAt: fan.env.Now, Lasts: Forever}
	step.order = fan.env.next()
	step.family = f.ID().Number
	step.familyBytes = uint64(f.Bytes())
	if f.Open() == 0 {
		step.EndedAt = fan.env.Now
	} else {
		step.familyBytes += f.RoomForResults()
	}
	fan.state.leases.rewrite(j)
	return errors.Join(err, fan.steps.put(old, step))
}

func (fan *fanOut) push(b *childPush, pushedBy string) error {
	c, f := b.child, fan.family
	base := &Job{child: c.ID()}
	if len(b.push.Options) > 0 {
		base.options = b.options
	}
	b.push.Origin = pushedBy

	q := fan.state.open(b.push.Queue, fan.env.Now)
	r, err := q.admit(fan.env, &b.push, base, [][]byte{b.push.Payload})
	if err != nil || r.Code != command.Accepted || r.Duplicate {
		return errors.Join(err, fmt.Errorf("%w: queue %s refuses a child that it has agreed to", ErrInconsistent, q.name))
	}

	fan.steps.families().Born(f, c, q.name, r.Job)
	return nil
}
