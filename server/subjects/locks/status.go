package locks

import (
	"context"
	"fmt"
	"time"

	"pogod/server/api"
	"pogod/server/subjects"
)

// storeWithin is how long the status waits for a node that lags. It then shows what it saw last.
const storeWithin = 250 * time.Millisecond

func (s *subject) status(ctx context.Context, st *api.Status) error {
	soon, cancel := context.WithTimeout(ctx, storeWithin)
	defer cancel()
	s.refresh(soon, time.Time{})
	st.KV = s.last.Get()
	return nil
}

func (s *subject) refresh(ctx context.Context, _ time.Time) {
	if stats, err := s.Store.Stats(ctx); err == nil {
		s.last.Set(new(api.KVStatusOf(stats)))
	}
}

func (s *subject) overview(_ context.Context, o *api.Overview) error {
	isUsed, err := s.IsUsed() // fails after a failed commit, which the overview must still show
	o.Uses.Locks = isUsed || err != nil
	return nil
}

var nearlyFull = &subjects.Kind{Name: "store_full", View: "locks", Over: "there is room for {} again", IsShared: true}

// warnAbove is a percentage of the capacity.
const warnAbove = 90

func (s *subject) problems() (all []subjects.Problem) {
	st := s.last.Get()
	check := func(name string, size api.KVSize, advice string) {
		if most := st.Capacity; size.Keys*100 > most.Keys*warnAbove || size.Bytes*100 > most.Bytes*warnAbove {
			text := fmt.Sprintf("the %s take over %d%% of their room (%d of %d keys, %d of %d MiB), and "+
				"beyond it new ones "+
				"are refused", name, warnAbove, size.Keys, most.Keys, size.Bytes>>20, most.Bytes>>20)
			all = append(all, subjects.Problem{Kind: nearlyFull, Name: name, Text: text, Advice: advice})
		}
	}

	if st != nil {
		check("locks", st.Locks, `"pogod lock ls" shows who holds them`)
		check("values", st.Values, "give them a time to live, and keep a general cache elsewhere")
	}
	return all
}
