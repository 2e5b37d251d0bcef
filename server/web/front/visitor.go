package front

import (
	"errors"
	"net/http"
	"net/netip"
	"sync"
)

// errShare is returned when a visitor has taken its share of the store.
var errShare = errors.New("front: one address has taken its share of the space")

// shares is how many visitors it takes to fill a store.
const shares = 4

// visitor is all clients at one IPv4 address, or in the IPv6 /64 of one customer. Its store is a share of the whole.
type visitor struct {
	store
	network netip.Prefix
	users   int // visitors.mu guards it
}

// visitors holds every visitor for which a request is in progress.
type visitors struct {
	mu sync.Mutex // guards by
	by map[netip.Prefix]*visitor
}

// enter returns the visitor that r comes from. Call leave when nothing is kept for r any more.
func (p *Pages) enter(r *http.Request) *visitor {
	address := clientOf(r).Unmap()
	network, _ := address.Prefix(min(address.BitLen(), 64)) // clients without an address are one visitor

	p.visitors.mu.Lock()
	defer p.visitors.mu.Unlock()
	v := p.visitors.by[network]
	if v == nil {
		v = &visitor{network: network}
		v.shareOf(p.store, p.visitorBytes)
		if p.visitors.by == nil {
			p.visitors.by = map[netip.Prefix]*visitor{}
		}
		p.visitors.by[network] = v
	}
	v.users++
	return v
}

func (p *Pages) leave(v *visitor) {
	p.visitors.mu.Lock()
	defer p.visitors.mu.Unlock()
	if v.users--; v.users == 0 {
		delete(p.visitors.by, v.network)
	}
}

// none reports whether no request is in progress.
func (v *visitors) none() bool {
	v.mu.Lock()
	defer v.mu.Unlock()
	return len(v.by) == 0
}

// admitEncoder is a web.Admit.
func (p *Pages) admitEncoder(r *http.Request) (release func(), ok bool) {
	v := p.enter(r)
	if !v.encoders.take(1) {
		p.leave(v)
		return nil, false
	}
	return func() {
		v.encoders.give(1)
		p.leave(v)
	}, true
}
