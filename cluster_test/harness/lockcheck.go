package harness

import (
	"cmp"
	"math"
	"slices"

	"github.com/anishathalye/porcupine"
)

// lockState is a lock as of the last answer. Each answer shows what its call has found, so the model has only to ask
// whether time and the commands of unknown outcome can have led there.
type lockState struct {
	holding
	clock  int64
	doubts []*KeyCall // states share it, so it is never changed in place
}

// holding is the last holder of a lock.
type holding struct {
	held    bool
	fence   uint64
	owner   string // "": no answer has named it yet
	expires int64
	untold  bool // its caller does not know of it, so the node may give it back at any time
}

var lockModel = porcupine.NondeterministicModel{
	Init: func() []any { return []any{lockState{}} },
	Step: func(state, input, _ any) []any {
		s := state.(lockState)
		if d, ok := input.(doubt); ok {
			s.doubts = append(slices.Clip(s.doubts), d.KeyCall)
		} else if !s.answer(input.(*KeyCall)) {
			return nil
		}
		return []any{s}
	},
	Equal: func(x, y any) bool {
		a, b := x.(lockState), y.(lockState)
		return a.holding == b.holding && a.clock == b.clock && slices.Equal(a.doubts, b.doubts)
	},
}

// answer moves on to the state after a call, and reports whether the call can have had its answer.
func (s *lockState) answer(c *KeyCall) (fits bool) {
	switch {
	case c.Clock < s.clock:
	case c.Verb == Acquire && c.Done():
		fits = s.mayBeFree(c.Clock) && c.Fence > s.fence && c.Expires == expiry(c.Clock, c.TTL)
		s.holding = holding{held: true, fence: c.Fence, owner: c.Owner, expires: c.Expires}
	case c.Fence == 0:
		fits = s.mayBeFree(c.Clock) && !c.Done() && c.Verb != Acquire
		s.held = false
	case c.Verb == Refresh && c.Done(): // only its own holder calls it, and knows its fence
		fits = s.held && s.fence == c.Fence && s.owner == c.Owner && c.Expires == expiry(c.Clock, c.TTL) &&
			(alive(s.expires, c.Clock) || s.doubted(Refresh) != nil)
		s.expires = c.Expires
	case c.Verb == Release && c.Done():
		fits = s.finds(c, c.Owner)
		s.held = false
	case c.Verb == Release, c.Verb == Refresh:
		fits = s.finds(c, "") && s.owner != c.Owner
	default: // a refused acquire, or a read
		fits = s.finds(c, c.Holder)
	}
	s.clock = c.Clock
	return fits
}

func expiry(clock, ttl int64) int64 {
	if ttl == 0 {
		return 0
	}
	return clock + ttl
}

func alive(expires, clock int64) bool { return expires == 0 || clock < expires }

// doubted returns a call of the holder whose outcome is unknown, or nil.
func (s *lockState) doubted(v Verb) *KeyCall {
	for _, d := range s.doubts {
		if d.Verb == v && d.Owner == s.owner {
			return d
		}
	}
	return nil
}

func (s *lockState) useUp(d *KeyCall) {
	i := slices.Index(s.doubts, d)
	s.doubts = slices.Concat(s.doubts[:i], s.doubts[i+1:])
}

// mayBeFree reports whether the holder can be gone by that time.
func (s *lockState) mayBeFree(clock int64) bool {
	refresh := s.doubted(Refresh)
	return !s.held || s.untold || !alive(s.expires, clock) || s.doubted(Release) != nil ||
		refresh != nil && !alive(expiry(s.clock, refresh.TTL), clock)
}

// explains reports whether d can have set the expiry that c has found, at some time since the last answer.
func (s *lockState) explains(d, c *KeyCall) bool {
	if d.TTL == 0 || c.Expires == 0 {
		return d.TTL == c.Expires
	}
	return s.clock <= c.Expires-d.TTL && c.Expires-d.TTL <= c.Clock
}

// finds reports whether the lock can have the holder that an answer shows. owner is "" if it is not named.
func (s *lockState) finds(c *KeyCall, owner string) bool {
	switch {
	case c.Fence > s.fence:
		taken := func(d *KeyCall) bool {
			return d.Verb == Acquire && s.explains(d, c) && (owner == "" || owner == d.Owner)
		}
		if !s.mayBeFree(c.Clock) || !slices.ContainsFunc(s.doubts, taken) {
			return false
		}
		s.holding = holding{held: true, fence: c.Fence, expires: c.Expires, untold: true}
	case c.Fence < s.fence || !s.held:
		return false
	case c.Expires != s.expires:
		d := s.doubted(Refresh)
		if d == nil || !s.explains(d, c) || !alive(s.expires, c.Expires-d.TTL) {
			return false
		}
		s.useUp(d)
		s.expires = c.Expires
	}

	if s.owner == "" && owner != "" { // only now is it known which acquire has taken effect
		s.owner = owner
		d := s.doubted(Acquire)
		if d == nil {
			return false
		}
		s.useUp(d)
	}
	return alive(s.expires, c.Clock) && (owner == "" || owner == s.owner)
}

// tenure is a stretch of the store's clock in which a holder has certainly had its lock.
type tenure struct {
	fence       uint64
	owner       string // "": its caller was not told
	from, until int64
	expires     int64 // after its last refresh
}

// checkHolders checks, without the model, that no two holders have had a lock at one time.
func checkHolders(calls []*KeyCall) []Violation {
	var all []*tenure
	byFence := map[uint64]*tenure{}
	mayHaveLeft := map[string]bool{} // by owner: before its expiry
	for _, c := range calls {
		if c.Verb != Acquire && c.Doubts > 0 || c.Verb == Release && c.Done() {
			mayHaveLeft[c.Owner] = true
		}
		if !c.Decided() || c.Fence == 0 {
			continue
		}

		t := byFence[c.Fence]
		if t == nil {
			t = &tenure{fence: c.Fence, from: c.Clock}
			byFence[c.Fence], all = t, append(all, t)
		}
		t.from, t.until = min(t.from, c.Clock), max(t.until, c.Clock)
		if c.Done() && (c.Verb == Acquire || c.Verb == Refresh) { // an owner makes one call after the other
			t.owner, t.expires = c.Owner, c.Expires
		}
	}

	for _, t := range all {
		if t.owner != "" && !mayHaveLeft[t.owner] {
			t.until = max(t.until, cmp.Or(t.expires, math.MaxInt64))
		}
	}
	slices.SortFunc(all, func(a, b *tenure) int {
		return cmp.Or(cmp.Compare(a.from, b.from), cmp.Compare(a.until, b.until))
	})
	for i := 1; i < len(all); i++ {
		if a, b := all[i-1], all[i]; b.from < a.until {
			return violation(TwoHolders, "%s: fence %d of %q has it from %d until %d, and fence %d of %q from %d",
				calls[0].Key, a.fence, a.owner, a.from, a.until, b.fence, b.owner, b.from)
		}
	}
	return nil
}

// checkFences checks, without the model, that each holder of a lock has a higher fence than those before it.
func checkFences(calls []*KeyCall) []Violation {
	grants := slices.DeleteFunc(slices.Clone(calls), func(c *KeyCall) bool { return c.Verb != Acquire || !c.Done() })
	slices.SortFunc(grants, func(a, b *KeyCall) int { return cmp.Compare(a.Fence, b.Fence) })

	for i := 1; i < len(grants); i++ {
		if a, b := grants[i-1], grants[i]; a.Fence == b.Fence || b.Clock < a.Clock || b.Ended < a.Began {
			return violation(FenceFell, "%s, and then %s", b, a)
		}
	}
	return nil
}
