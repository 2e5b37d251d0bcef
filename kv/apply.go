package kv

import (
	"bytes"
	"strconv"

	"pogod/internal/command"
)

// What each command does. old is the live record of its key, or nil.

// The answer to a command uses three fields of command.Result:
//
//	Count  the fencing number of a lock, or a counter's value in two's complement
//	Next   when the record expires, on the store's clock; 0: never, or there is no record
//	To     the store's clock
func (s *State) result(env *Env, code command.Code, r *record) command.Result {
	answer := command.Result{Code: code, To: uint64(s.clock(env.Now))}
	if r != nil {
		answer.Count, answer.Next = r.fence, uint64(r.expires)
	}
	return answer
}

// expiry returns when the time to live of a command ends, or 0 if it has none.
func (s *State) expiry(env *Env, c *command.Command) int64 {
	if c.Delay == 0 {
		return 0
	}
	return s.clock(env.Now) + int64(c.Delay)
}

// store puts r in place of old, unless the space would be too large.
func (s *State) store(env *Env, sp *space, old, r *record) (command.Result, error) {
	s.dirty = true
	if !s.hasRoom(sp, old, r) {
		s.totals.Full++
		return s.result(env, command.Full, nil), nil
	}
	return s.result(env, command.Accepted, r), sp.replace(env.Tx, old, r)
}

func (s *State) hasRoom(sp *space, old, r *record) bool {
	size := sp.sizeWith(old, r)
	return size.Keys <= s.capacity.Keys && size.Bytes <= s.capacity.Bytes
}

// remove deletes a record.
func (s *State) remove(env *Env, sp *space, r *record) error {
	s.dirty = true
	if sp == &s.locks && env.Watcher != nil {
		env.Watcher.Freed(r.key)
	}
	return sp.replace(env.Tx, r, nil)
}

func (s *State) lock(env *Env, c *command.Command, old *record) (command.Result, error) {
	if !env.Live(env.Session) { // only a node's batch may take a lock
		return command.Result{Code: command.Failure}, nil
	}
	if c.Lease != 0 && !env.Live(c.Lease) {
		return command.Result{Code: command.Failure}, nil
	}
	if old != nil {
		s.totals.Contended, s.dirty = s.totals.Contended+1, true
		if c.Flags.Has(command.Waits) && env.Watcher != nil {
			env.Watcher.Awaited(c.Key, env.Session)
		}
		return s.result(env, command.Unmet, old), nil
	}

	return s.take(env, s.newLock(env, c))
}

// newLock returns the record that a Lock would store.
func (s *State) newLock(env *Env, c *command.Command) *record {
	r := &record{
		key: c.Key, value: c.Payload, expires: s.expiry(env, c), fence: *env.Counter + 1, ticket: c.Number,
		since: env.Now, node: env.Node(env.Session), origin: c.Origin, session: c.Lease,
	}
	if c.Flags.Has(command.Tied) {
		r.session = env.Session
	}
	return r
}

// take stores a lock that is free.
func (s *State) take(env *Env, r *record) (command.Result, error) {
	answer, err := s.store(env, &s.locks, nil, r)
	if answer.Code != command.Accepted {
		return answer, err
	}

	*env.Counter = r.fence
	s.totals.Acquired++
	if env.Watcher != nil {
		env.Watcher.Taken(r.key, env.Session)
	}
	return answer, err
}

// Confirm answers a Lock again, if the lock with that fence is still held. It then loses its ticket: the node of one try
// must not give back what the caller has heard of from another.
func (s *State) Confirm(env *Env, name string, fence uint64) (_ command.Result, isHeld bool, err error) {
	old, err := s.find(env, &s.locks, name)
	if err != nil || old == nil || old.fence != fence {
		return command.Result{}, false, err
	}

	r := *old
	r.ticket = 0
	answer, err := s.store(env, &s.locks, old, &r)
	return answer, true, err
}

func (s *State) set(env *Env, c *command.Command, old *record) (command.Result, error) {
	if old != nil && c.Flags.Has(command.IfAbsent) {
		return s.result(env, command.Unmet, old), nil
	}
	return s.store(env, &s.values, old, &record{key: c.Key, value: c.Payload, expires: s.expiry(env, c)})
}

// increment keeps the time to live of a key that exists.
func (s *State) increment(env *Env, c *command.Command, old *record) (answer command.Result, err error) {
	before, after, ok := sum(old, int64(c.Count))
	switch {
	case !ok:
		return s.result(env, command.Failure, old), nil
	case c.Flags.Has(command.Limited) && after > int64(c.To):
		answer, after = s.result(env, command.Unmet, old), before
	default:
		r := &record{key: c.Key, value: strconv.AppendInt(nil, after, 10), expires: s.expiry(env, c)}
		if old != nil {
			r.expires = old.expires
		}
		answer, err = s.store(env, &s.values, old, r)
	}
	answer.Count = uint64(after)
	return answer, err
}

// sum adds to the integer in r, which is 0 for nil. ok is false if r has none, or the sum overflows. As in Redis, an
// integer has no plus sign and no leading zeros.
func sum(r *record, by int64) (before, after int64, ok bool) {
	if r != nil {
		n, err := strconv.ParseInt(string(r.value[:min(len(r.value), 21)]), 10, 64)
		if err != nil || strconv.FormatInt(n, 10) != string(r.value) {
			return 0, 0, false
		}
		before = n
	}
	after = before + by
	return before, after, after > before == (by > 0)
}

// meets reports whether there is a record, and it is the one that a command names by its value, ticket or fence.
func meets(c *command.Command, r *record) bool {
	return r != nil && (!c.Flags.Has(command.IfEqual) || bytes.Equal(c.Payload, r.value)) &&
		(c.Number == 0 || c.Number == r.ticket) && (c.Count == 0 || c.Count == r.fence)
}

func (s *State) delete(env *Env, sp *space, c *command.Command, old *record) (command.Result, error) {
	if !meets(c, old) {
		return s.result(env, command.Unmet, old), nil
	}
	if sp == &s.locks && !c.Flags.Has(command.IfEqual) && c.Number == 0 {
		s.totals.Forced++
	}
	return s.result(env, command.Accepted, old), s.remove(env, sp, old)
}

func (s *State) extend(env *Env, sp *space, c *command.Command, old *record) (command.Result, error) {
	if !meets(c, old) {
		return s.result(env, command.Unmet, old), nil
	}

	r := *old
	r.expires = s.expiry(env, c)
	if r.session == c.Lease {
		r.session = 0
	}
	sooner := r.expires != 0 && (old.expires == 0 || r.expires < old.expires)
	if sooner && sp == &s.locks && env.Watcher != nil {
		env.Watcher.Shortened(c.Key)
	}
	return s.store(env, sp, old, &r)
}

// clear deletes values whose keys begin with prefix, and says whether there are more. Count is how many were live.
func (s *State) clear(env *Env, prefix string) (command.Result, error) {
	answer, before := command.Result{Code: command.Accepted}, s.values.size.Bytes
	for i, key := range s.values.keys(prefix, "", stepKeys+1) {
		if answer.More = i == stepKeys || before-s.values.size.Bytes >= stepBytes; answer.More {
			break
		}

		r, err := s.find(env, &s.values, key)
		if r != nil {
			answer.Count++
			err = s.remove(env, &s.values, r)
		}
		if err != nil {
			return answer, err
		}
	}
	return answer, nil
}
