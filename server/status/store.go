package status

import (
	"context"
	"fmt"
	"sync/atomic"
	"time"

	"pogod/kv"
	"pogod/server/api"
)

// storeWithin is how long Store waits for a node that lags.
const storeWithin = 250 * time.Millisecond

// Store shows how full the locks and values are.
type Store struct {
	Stats func(context.Context) (kv.Stats, error)

	last atomic.Pointer[api.KVStatus] // nil: none yet
}

// refresh returns the sizes and totals, and keeps them for the notes. A node that lags shows what it saw last.
func (s *Store) refresh(ctx context.Context) *api.KVStatus {
	soon, cancel := context.WithTimeout(ctx, storeWithin)
	defer cancel()
	if stats, err := s.Stats(soon); err == nil {
		s.last.Store(new(api.KVStatusOf(stats)))
	}
	return s.last.Load()
}

// notes are the notes on locks and on values; "" for those that have room.
func (s *Store) notes() (locks, values string) {
	st := s.last.Load()
	if st == nil {
		return "", ""
	}
	return noteNearlyFull("locks", st.Locks, st.Capacity, `"pogod lock ls" shows who holds them`),
		noteNearlyFull("values", st.Values, st.Capacity, "give them a time to live, and keep a general cache elsewhere")
}

// nearlyFull is the percentage of the capacity above which the node warns.
const nearlyFull = 90

func noteNearlyFull(what string, size, most api.KVSize, advice string) string {
	if size.Keys*100 <= most.Keys*nearlyFull && size.Bytes*100 <= most.Bytes*nearlyFull {
		return ""
	}
	return fmt.Sprintf("the %s take over %d%% of their room (%d of %d keys, %d of %d MiB), and beyond it new ones are "+
		"refused: %s", what, nearlyFull, size.Keys, most.Keys, size.Bytes>>20, most.Bytes>>20, advice)
}
