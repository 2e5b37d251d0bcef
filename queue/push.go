package queue

import (
	"math"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/queue/internal/keys"
)

func (s *State) pushMany(env *Env, c *command.Command) (command.Result, error) {
	payloads, err := payloadsOf(c)
	if err != nil || len(payloads) == 0 {
		return command.Result{Code: command.Failure}, err
	}
	return s.push(env, c, payloads...)
}

// payloadsOf returns those of a Push or a PushMany.
func payloadsOf(c *command.Command) ([][]byte, error) {
	if c.Op == command.Push {
		return [][]byte{c.Payload}, nil
	}

	payloads := make([][]byte, 0, c.Jobs())
	err := tagged.Each(c.Items, func(payload []byte) error {
		payloads = append(payloads, payload)
		return nil
	})
	return payloads, err
}

// push creates one job for each payload, or no job at all. The jobs get consecutive numbers, so the
// first id and a count are the whole answer, and all that an idempotency key must store.
func (s *State) push(env *Env, c *command.Command, payloads ...[]byte) (command.Result, error) {
	q := s.open(c.Queue, env.Now)
	if q == nil {
		return failure(command.UnknownQueue)
	}
	if len(c.Options) == 0 {
		return q.admit(env, c, &Job{}, payloads)
	}

	o, err := command.DecodeOptions(c.Options)
	switch {
	case err != nil:
		return command.Result{}, err
	case sharesUniqueKey(c, o):
		return failure(command.Failure)
	case o.IdempotencyKey != "":
		return q.admitOnce(env, c, o, payloads)
	}
	return q.admit(env, c, &Job{options: o}, payloads)
}

// sharesUniqueKey reports whether a push would give several jobs a unique key, which only one may hold.
func sharesUniqueKey(c *command.Command, o *command.Options) bool {
	return keys.AreExclusive(o) && c.Op == command.PushMany
}

// admitOnce is admit for a push with an idempotency key.
func (q *queueState) admitOnce(
	env *Env, c *command.Command, o *command.Options, payloads [][]byte,
) (command.Result, error) {
	key := o.IdempotencyKey
	o.IdempotencyKey = "" // it belongs to the push; the jobs do not keep it
	if first, err := q.keys.EarlierPush(env.Tx, key); err != nil || first.Exists() {
		return q.duplicate(first), err
	}
	if q.def.fullOfKeys(&q.gauges) {
		q.counters.DroppedFull++
		return command.Result{Code: command.Full, Count: q.def.MaxIdempotencyKeys}, nil
	}

	r, err := q.admit(env, c, &Job{options: o}, payloads)
	if err != nil || r.Code != command.Accepted {
		return r, err
	}
	return r, q.keys.RememberPush(env.ofPart(), key, r)
}

// duplicate answers a push with the jobs that have its key.
func (q *queueState) duplicate(of keys.Claim) command.Result {
	q.counters.Duplicates++
	return command.Result{Code: command.Accepted, Duplicate: true, Job: of.Job, Count: of.Count}
}

// admit stores the jobs of a push, unless their lock or unique key is taken or they exceed a limit. They
// get the options, the schedule and the family of base, and the origin and their own options from c.
func (q *queueState) admit(env *Env, c *command.Command, base *Job, payloads [][]byte) (command.Result, error) {
	if len(c.Lock) == 0 {
		return q.admitJobs(env, c, base, payloads)
	}

	switch isFree, holder, err := env.Locks.Check(c); {
	case err != nil:
		return command.Result{}, err
	case holder != command.JobID{}:
		return q.duplicate(keys.Claim{Job: holder}), nil
	case !isFree: // nothing says that its holder has a job, so the caller must decide
		return command.Result{Code: command.Unmet, Running: true}, nil
	}

	r, err := q.admitJobs(env, c, base, payloads)
	if err != nil || r.Code != command.Accepted || r.Duplicate {
		return r, err
	}
	return r, env.Locks.Take(c, r.Job)
}

// admitJobs is admit without the lock.
func (q *queueState) admitJobs(env *Env, c *command.Command, base *Job, payloads [][]byte) (command.Result, error) {
	holder, err := q.keys.Holder(env.ofPart(), base.Options(), base.Options().TakesKeyFrom)
	if err != nil {
		return command.Result{}, err
	}
	onDuplicate := base.Options().OnDuplicate
	if onDuplicate == command.Debounce && q.keys.HasLapsed(holder, env.Now) { // that bounds the wait
		onDuplicate = command.Replace
	}
	if o := base.options; o != nil { // it belongs to the push; the job does not keep it
		o.TakesKeyFrom = command.JobID{}
	}

	each, ok := c.OptionsOfEach(base.Options())
	if !ok {
		return failure(command.Failure)
	}
	if holder.Exists() {
		if onDuplicate == command.KeepFirst {
			return q.duplicate(holder), nil
		}
		switch waiting, err := q.replaceable(env, holder); {
		case err != nil:
			return command.Result{}, err
		case waiting.Job != nil:
			return q.replacePayload(env, waiting, c, base.options, onDuplicate)
		}
	}

	if code := q.def.takes(&q.gauges, payloads); code != command.Accepted {
		return q.refuse(code), nil
	}
	r := command.Result{Code: command.Accepted, Job: env.comingID()}
	if c.Op == command.PushMany {
		r.Count = uint64(len(payloads))
	}
	if holder.Exists() {
		if err := q.keys.Succeed(env.Tx, holder, r.Job); err != nil {
			return r, err
		}
	}

	for i, p := range payloads {
		j := &Job{Payload: p, Schedule: base.Schedule, PushedBy: c.Origin, options: base.options, child: base.child}
		j.Predecessor = holder.Job
		delay := c.Delay
		if each != nil {
			j.options, delay = &each[i].Options, each[i].Delay
		}
		if err := q.enter(env, j, delay); err != nil {
			return r, err
		}
	}
	return r, nil
}

// refuse counts a push that is TooLarge, because its node knew another limit, or that finds the queue Full.
func (q *queueState) refuse(code command.Code) command.Result {
	if code == command.TooLarge {
		q.counters.DroppedPayloadTooLarge++
	} else {
		q.counters.DroppedFull++
	}
	return command.Result{Code: code}
}

// enter gives a new job its id, by one step of the counter, and stores it.
func (q *queueState) enter(env *Env, j *Job, delay uint64) error {
	j.ID = command.JobID{Millis: env.Now, Seq: env.next()}
	q.counters.Enqueued++
	env.reportPushed(q, j)
	q.gauges.Bytes += j.bytes()
	if err := q.keys.Take(env.ofPart(), j.ID, j.Options()); err != nil {
		return err
	}

	if delay == 0 {
		return q.insert(env.Tx, j, IsReady, j.ID.Seq)
	}
	return q.delayNew(env, j, delay)
}

// leave frees the bytes and the unique key of a job that will not run again, tells its family, and lets its
// successor or its replacement go.
func (q *queueState) leave(env *Env, j *Job, asChild ChildState) error {
	q.gauges.Bytes -= j.bytes()
	if err := q.keys.End(env.ofPart(), j.ID, j.Options()); err != nil {
		return err
	}
	if j.IsChild() {
		if err := q.families.In(env.Tx).EndChild(j.asRelative(), asChild, j.Result, j.Reason); err != nil {
			return err
		}
	}
	return q.promoteReplacement(env, j)
}

func (q *queueState) delay(env *Env, j *Job, millis uint64) error {
	if q.timeline.Lags() {
		j.delayedAt = env.next()
	}
	return q.insert(env.Tx, j, IsDelayed, uint64(dueAfter(env, millis)))
}

// delayNew is delay for a job that has just got its id. A further step of the counter would leave a gap among the ids
// of its push.
func (q *queueState) delayNew(env *Env, j *Job, millis uint64) error {
	if !q.timeline.Lags() || !env.Features.Follows(command.IDsConsecutive) {
		return q.delay(env, j, millis)
	}
	j.delayedAt = j.ID.Seq
	return q.insert(env.Tx, j, IsDelayed, uint64(dueAfter(env, millis)))
}

func dueAfter(env *Env, millis uint64) int64 { return env.Now + int64(min(millis, math.MaxInt64/2)) }
