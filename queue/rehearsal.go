package queue

import (
	"pogod/internal/command"
	"pogod/queue/internal/keys"
)

// rehearsal finds out whether the queues would accept several pushes, one after the other, and changes nothing. A
// transaction cannot take back a part of its changes.
//
// It errs only on the safe side: two of the pushes that have the same key both count, and so does every push that
// may replace a job, or take its key.
type rehearsal struct {
	state   *State
	env     *Env
	parent  command.JobID         // of the pushes; its unique key is no obstacle to them
	copies  map[string]*queueCopy // by name
	created int                   // queues that those pushes would create
}

// queueCopy has the gauges of a queue after the pushes so far.
type queueCopy struct {
	def    *Definition
	gauges Gauges
}

// rehearse answers Accepted, or else for the first push that would be refused, as Result.RefusedPush reads it.
func rehearse(s *State, env *Env, parent command.JobID, pushes []command.Command) (command.Result, error) {
	r := rehearsal{state: s, env: env, parent: parent, copies: map[string]*queueCopy{}}
	for i := range pushes {
		answer, err := r.push(&pushes[i])
		if err != nil || answer.Code != command.Accepted {
			answer.Next = uint64(i + 1)
			return answer, err
		}
	}
	return command.Result{Code: command.Accepted}, nil
}

// push makes the checks of State.push.
func (r *rehearsal) push(c *command.Command) (command.Result, error) {
	q, refusal := r.open(c.Queue)
	if q == nil {
		return refusal, nil
	}

	payloads, err := payloadsOf(c)
	if err != nil {
		return command.Result{}, err
	}
	o, err := command.DecodeOptions(c.Options)
	if err != nil {
		return command.Result{}, err
	}
	if _, fits := c.OptionsOfEach(o); !fits || len(payloads) == 0 || sharesUniqueKey(c, o) {
		return failure(command.Failure)
	}

	earlier, holder, err := r.claims(c.Queue, o)
	if err != nil || earlier.Exists() {
		return command.Result{Code: command.Accepted}, err
	}
	if o.IdempotencyKey != "" {
		if q.def.fullOfKeys(&q.gauges) {
			return command.Result{Code: command.Full, Count: q.def.MaxIdempotencyKeys}, nil
		}
		q.gauges.IdempotencyKeys++
	}
	if holder.Exists() && o.YieldsToHolder() {
		return command.Result{Code: command.Accepted}, nil
	}

	code := q.def.takes(&q.gauges, payloads)
	q.gauges.Ready += uint64(len(payloads))
	for _, p := range payloads {
		q.gauges.Bytes += uint64(len(p))
	}
	return command.Result{Code: code}, nil
}

// open returns the copy of the queue that a push goes to, or nil and the answer to that push.
func (r *rehearsal) open(name string) (*queueCopy, command.Result) {
	if q := r.copies[name]; q != nil {
		return q, command.Result{}
	}

	s := r.state
	def, accepts := s.definitionForPush(name)
	if !accepts {
		return nil, command.Result{Code: command.UnknownQueue}
	}

	q := &queueCopy{def: def}
	if known := s.queues.byName[name]; known != nil {
		q.gauges = known.gauges
	} else {
		r.created++
	}
	if s.exceeds(r.env.Features, r.created) {
		return nil, tooManyQueues
	}
	r.copies[name] = q
	return q, command.Result{}
}

// claims returns the jobs that have the idempotency key and the unique key of a push.
func (r *rehearsal) claims(name string, o *command.Options) (earlier, holder keys.Claim, err error) {
	q := r.state.queues.byName[name]
	if q == nil {
		return keys.Claim{}, keys.Claim{}, nil
	}

	earlier, err = q.keys.EarlierPush(r.env.Tx, o.IdempotencyKey)
	if err != nil {
		return keys.Claim{}, keys.Claim{}, err
	}
	holder, err = q.keys.Holder(r.env.ofPart(), o, r.parent)
	return earlier, holder, err
}
