package kv

import (
	"errors"
	"fmt"
	"maps"
	"math"
	"math/big"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"pogod/internal/command"
	"pogod/internal/testseed"
)

// item is a lock or a value of the naive model, which counts its time down instead of knowing a clock.
type item struct {
	text                   string
	left                   int64 // milliseconds; math.MaxInt64: for ever
	fence, ticket, session uint64
}

type model struct {
	locks, values map[string]*item
	fence         uint64
}

func (m *model) drop(ended func(*item) bool) {
	for _, all := range []map[string]*item{m.locks, m.values} {
		maps.DeleteFunc(all, func(_ string, it *item) bool { return ended(it) })
	}
}

func (m *model) pass(millis int64) {
	m.drop(func(it *item) bool {
		if it.left != math.MaxInt64 {
			it.left -= millis
		}
		return it.left <= 0
	})
}

// apply returns the code, and the fence, the counter or the number of keys.
func (m *model) apply(session uint64, c command.Command) (command.Code, uint64) {
	all := m.values
	if c.Op <= command.ExtendLock {
		all = m.locks
	}
	old, fresh := all[c.Key], &item{text: string(c.Payload), left: int64(c.Delay)}
	if c.Delay == 0 {
		fresh.left = math.MaxInt64
	}

	switch c.Op {
	case command.Lock:
		if old != nil {
			return command.Unmet, old.fence
		}
		m.fence++
		all[c.Key], fresh.fence, fresh.ticket = fresh, m.fence, c.Number
		if c.Flags.Has(command.Tied) {
			fresh.session = session
		}
		return command.Accepted, m.fence
	case command.SetValue:
		if old != nil && c.Flags.Has(command.IfAbsent) {
			return command.Unmet, 0
		}
		all[c.Key] = fresh
		return command.Accepted, 0
	case command.Increment:
		if fresh.text = "0"; old != nil {
			*fresh = *old
		}
		before, ok := new(big.Int).SetString(fresh.text, 10)
		if !ok || before.String() != fresh.text {
			return command.Failure, 0
		}
		after := new(big.Int).Add(before, big.NewInt(int64(c.Count)))
		if !after.IsInt64() {
			return command.Failure, 0
		}
		if c.Flags.Has(command.Limited) && after.Int64() > int64(c.To) {
			return command.Unmet, uint64(before.Int64())
		}
		all[c.Key], fresh.text = fresh, after.String()
		return command.Accepted, uint64(after.Int64())
	case command.ClearValues:
		before := len(all)
		maps.DeleteFunc(all, func(key string, _ *item) bool { return strings.HasPrefix(key, c.Key) })
		return command.Accepted, uint64(before - len(all))
	}

	switch {
	case old == nil:
		return command.Unmet, 0
	case c.Flags.Has(command.IfEqual) && old.text != fresh.text, c.Number != 0 && c.Number != old.ticket,
		c.Count != 0 && c.Count != old.fence:
		return command.Unmet, old.fence
	case c.Op == command.Unlock || c.Op == command.DeleteValue:
		delete(all, c.Key)
	default:
		old.left = fresh.left
	}
	return command.Accepted, old.fence
}

var modelKeys = []string{"a", "ab", "b", "b\x00", "é"}

func pick[T any](r *rand.Rand, all ...T) T { return all[r.IntN(len(all))] }

func randomCommand(r *rand.Rand, lastFence uint64) command.Command {
	c := command.Command{
		Key: pick(r, modelKeys...), Delay: pick[uint64](r, 0, 1, 700, 1000, 2500),
		Payload: []byte(pick(r, "x", "7", "", "07", "-9223372036854775808")), Flags: pick(r, 0, command.IfEqual),
		Op: pick(r, command.Lock, command.Lock, command.Unlock, command.ExtendLock, command.SetValue, command.Increment,
			command.Increment, command.DeleteValue, command.ExtendValue, command.ClearValues),
	}
	switch c.Op {
	case command.Lock:
		c.Number, c.Flags = 1+r.Uint64N(2), pick(r, 0, command.Tied)
	case command.Unlock:
		c.Number, c.Count = r.Uint64N(3), pick(r, 0, 0, lastFence)
	case command.SetValue:
		c.Flags = pick(r, 0, command.IfAbsent)
	case command.Increment:
		c.Count, c.To = uint64(pick[int64](r, 1, 1, 0, -2, math.MaxInt64)), uint64(pick[int64](r, 2, -1))
		c.Flags = pick(r, 0, command.Limited)
	}
	return c
}

// Two replicas get the same entries, and only one is restarted now and then.
func TestTheStateAgreesWithANaiveModel(t *testing.T) {
	t.Parallel()
	for seed := range testseed.Series(12) {
		r := rand.New(rand.NewPCG(seed, 0))
		m := &model{locks: map[string]*item{}, values: map[string]*item{}}
		both, session := []*replica{newReplica(t), newReplica(t)}, uint64(1)
		each := func(f func(*replica)) { f(both[0]); f(both[1]) }

		for step := range 1500 {
			where := fmt.Sprintf("seed %d, step %d", seed, step)
			switch n := r.IntN(100); {
			case n < 15:
				millis := pick[int64](r, 1, 300, 699, 1000)
				m.pass(millis)
				each(func(p *replica) { p.now += millis })
			case n < 18:
				by := pick[int64](r, 3_600_000, -3_600_000, 777)
				each(func(p *replica) { p.now += by; p.state.TimeSet(by) })
			case n < 21:
				m.drop(func(it *item) bool { return it.session != 0 })
				session++
				each(func(p *replica) { p.sessions = map[uint64]bool{session: true}; p.must(p.state.EndSession(p.env(0))) })
			case n < 28:
				each(func(p *replica) { p.must(p.state.Tick(p.env(0))) })
			case n < 29:
				both[1].restart()
			default:
				c := randomCommand(r, m.fence)
				code, count := m.apply(session, c)
				each(func(p *replica) {
					if got := p.apply(session, c); got.Code != code || got.Count != count {
						t.Fatalf("%s: %+v answers %+v, and the model %d with %d", where, c, got, code, count)
					}
				})
			}
			m.compare(t, where, both[0].view())
			if a, b := both[0].dump(), both[1].dump(); !slices.Equal(a, b) {
				t.Fatalf("%s: the replicas differ:\n%q\n%q", where, a, b)
			}
		}

		// A second after everything has expired, only what lives for ever takes space.
		m.pass(4000)
		each(func(p *replica) {
			p.now += 4000
			p.settle()
			m.compareSizes(t, p)
		})
	}
}

func (m *model) compare(t *testing.T, where string, v View) {
	t.Helper()
	same := func(it *item, text string, life Life, err, none error) bool {
		if it == nil {
			return errors.Is(err, none)
		}
		return err == nil && it.text == text && it.left%math.MaxInt64 == life.ExpiresIn().Milliseconds()
	}
	for _, key := range modelKeys {
		if l, err := v.lock(key); !same(m.locks[key], l.Owner, l.Life, err, ErrFree) {
			t.Fatalf("%s: the lock %q is %+v, %v, and in the model %+v", where, key, l, err, m.locks[key])
		}
		if value, err := v.value(key); !same(m.values[key], value.Text, value.Life, err, ErrAbsent) {
			t.Fatalf("%s: the key %q has %+v, %v, and in the model %+v", where, key, value, err, m.values[key])
		}
	}

	var listed []string
	for from, more := "", true; more; more = from != "" {
		page, next, err := v.locks("", from, 2)
		if from = next; err != nil {
			t.Fatal(err)
		}
		for _, l := range page {
			listed = append(listed, l.Name)
		}
	}
	if want := slices.Sorted(maps.Keys(m.locks)); !slices.Equal(listed, want) {
		t.Fatalf("%s: the locks %q are listed, not %q", where, listed, want)
	}
}

func (m *model) compareSizes(t *testing.T, p *replica) {
	t.Helper()
	var want Stats
	stored := 1 // the state itself
	for name, it := range m.locks {
		want.Locks = Size{want.Locks.Keys + 1, want.Locks.Bytes + uint64(len(name+it.text+"n"))}
		stored += 1 + int(min(it.session, 1))
	}
	for key, it := range m.values {
		want.Values = Size{want.Values.Keys + 1, want.Values.Bytes + uint64(len(key+it.text))}
		stored++
	}
	if got := p.view().stats(); got.Locks != want.Locks || got.Values != want.Values || len(p.dump()) != stored {
		t.Fatalf("the sizes are %+v, not %+v; the file has %q", got, want, p.dump())
	}
}
