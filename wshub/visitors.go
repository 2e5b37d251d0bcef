package wshub

import (
	"net/netip"
	"sync"
	"sync/atomic"
)

// visitor stands for all sockets from one IPv4 address, or from the IPv6 /64 of one customer.
type visitor struct {
	unlimited     bool // no limits
	address       netip.Prefix
	sockets       int // visitors.mu guards it
	subscriptions atomic.Int64
	subscribed    pace
	bytes         atomic.Int64 // kept only for its sockets
}

// visitors holds every visitor that has a socket.
type visitors struct {
	limit int // sockets per visitor
	here  visitor
	mu    sync.Mutex
	by    map[netip.Prefix]*visitor
}

// enter counts one more socket for an address. It returns nil if the visitor has reached its limit. A loopback
// address has no limits, because it is an unlisted proxy or a test.
func (v *visitors) enter(a netip.Addr) *visitor {
	if !a.IsValid() || a.IsLoopback() {
		return &v.here
	}

	bits := 32
	if a.Is6() {
		bits = 64
	}
	p := netip.PrefixFrom(a, bits).Masked()

	v.mu.Lock()
	defer v.mu.Unlock()
	one := v.by[p]
	if one == nil {
		one = &visitor{address: p}
		v.by[p] = one
	}
	if one.sockets >= v.limit {
		return nil
	}
	one.sockets++
	return one
}

func (v *visitors) leave(one *visitor) {
	if one.unlimited {
		return
	}
	v.mu.Lock()
	defer v.mu.Unlock()
	if one.sockets--; one.sockets == 0 {
		delete(v.by, one.address)
	}
}

// subscribes adds n subscriptions. It returns false, and adds none, if that would exceed limit.
func (v *visitor) subscribes(n, limit int) bool {
	if v.subscriptions.Add(int64(n)) > int64(limit) && n > 0 && !v.unlimited {
		v.subscriptions.Add(int64(-n))
		return false
	}
	return true
}

// over reports whether more than limit bytes are kept for the visitor.
func (v *visitor) over(limit int64) bool { return !v.unlimited && v.bytes.Load() > limit }
