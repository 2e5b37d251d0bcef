// Package recent lets many askers share an answer that is costly to make. Nothing is made unless somebody asks.
package recent

import (
	"context"
	"sync"
	"time"

	"github.com/hashicorp/golang-lru/v2/simplelru"
)

// most is how many keys a Cache holds. Beyond that, it drops the one that was asked for longest ago.
const most = 64

// Cache holds recent values by key. Its zero value is ready, and it is safe for concurrent use.
type Cache[K comparable, V any] struct {
	mu      sync.Mutex // guards entries
	entries *simplelru.LRU[K, *entry[V]]
}

type entry[V any] struct {
	turn    chan struct{} // holds one token while somebody reads or makes the rest
	value   V
	version uint64
	until   time.Time
}

// Get returns the value of a key, which the caller must not change. It calls build if the value has expired, or was
// made for a lower version. One build of a key runs at a time, and other askers wait for it until their ctx ends.
// build says how long its value is good. Errors are not kept.
func (c *Cache[K, V]) Get(
	ctx context.Context, key K, version uint64, build func() (V, time.Duration, error),
) (none V, _ error) {
	e := c.entry(key)
	select {
	case e.turn <- struct{}{}:
		defer func() { <-e.turn }()
	case <-ctx.Done():
		return none, ctx.Err()
	}

	if e.version < version || !time.Now().Before(e.until) {
		value, good, err := build()
		if err != nil {
			return none, err
		}
		e.value, e.version, e.until = value, version, time.Now().Add(good)
	}
	return e.value, nil
}

func (c *Cache[K, V]) entry(key K) *entry[V] {
	c.mu.Lock()
	defer c.mu.Unlock()

	if c.entries == nil {
		c.entries, _ = simplelru.NewLRU[K, *entry[V]](most, nil) // the size is positive
	}
	e, ok := c.entries.Get(key)
	if !ok {
		e = &entry[V]{turn: make(chan struct{}, 1)}
		c.entries.Add(key, e)
	}
	return e
}
