// Package forwarded finds the client that a request came from when it passed proxies.
package forwarded

import (
	"net/netip"
	"slices"
	"strings"
)

// Proxies are the networks of trusted proxies.
type Proxies []netip.Prefix

// Trust reports whether a proxy with this address is trusted.
func (p Proxies) Trust(a netip.Addr) bool {
	a = a.Unmap().WithZone("") // a prefix has no zone, and contains none
	return slices.ContainsFunc(p, func(t netip.Prefix) bool { return t.Contains(a) })
}

// Client returns the last address in X-Forwarded-For that is not a trusted proxy; everything to its
// left may be forged. If all are trusted it is the first. A malformed entry ends the list. The
// headers count only if peer, the sender of the request, is trusted.
func (p Proxies) Client(headers []string, peer netip.Addr) netip.Addr {
	hops := strings.Split(strings.Join(headers, ","), ",")
	for _, hop := range slices.Backward(hops) {
		if !p.Trust(peer) {
			break
		}
		a, err := address(strings.TrimSpace(hop))
		if err != nil {
			break
		}
		peer = a
	}
	return peer.Unmap().WithZone("")
}

// address reads "192.0.2.7", "2001:db8::1" and "[2001:db8::1]", with a port or without.
func address(hop string) (netip.Addr, error) {
	if withPort, err := netip.ParseAddrPort(hop); err == nil {
		return withPort.Addr(), nil
	}
	return netip.ParseAddr(strings.TrimSuffix(strings.TrimPrefix(hop, "["), "]"))
}
