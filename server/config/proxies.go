package config

import (
	"fmt"
	"net/netip"
	"slices"
	"strings"

	"pogod/internal/parse"
)

// Proxies returns TrustedProxies as networks. A single address becomes a network of one address.
func (w *Web) Proxies() (all []netip.Prefix) {
	for _, s := range w.TrustedProxies {
		if p, err := parse.Network(s); err == nil { // it was checked
			all = append(all, p)
		}
	}
	return all
}

func checkProxies(list []string) error {
	for i, s := range list {
		p, err := parse.Network(s)
		if strings.Contains(s, "*") {
			return fmt.Errorf("has %q: if only the proxy can reach this node, name the network that it comes from", s)
		} else if err != nil {
			return fmt.Errorf("has %q, but %w", s, err)
		}
		if slices.ContainsFunc(list[:i], func(other string) bool { o, _ := parse.Network(other); return o == p }) {
			return fmt.Errorf("must name each proxy once, not %q twice", s)
		}
	}
	return nil
}
