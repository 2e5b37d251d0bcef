package config

import (
	"fmt"
	"net/netip"
	"slices"
	"strings"
)

// Proxies returns TrustedProxies as networks. A single address becomes a network of one address.
func (w *Web) Proxies() (all []netip.Prefix) {
	for _, s := range w.TrustedProxies {
		if p, err := parseProxy(s); err == nil { // it was checked
			all = append(all, p)
		}
	}
	return all
}

func checkProxies(list []string) error {
	for i, s := range list {
		p, err := parseProxy(s)
		if err != nil {
			return err
		}
		if slices.ContainsFunc(list[:i], func(other string) bool { o, _ := parseProxy(other); return o == p }) {
			return fmt.Errorf("must name each proxy once, not %q twice", s)
		}
	}
	return nil
}

func parseProxy(s string) (netip.Prefix, error) {
	p, err := netip.ParsePrefix(s)
	if a, addrErr := netip.ParseAddr(s); addrErr == nil && a.Zone() == "" {
		p, err = netip.PrefixFrom(a, a.BitLen()), nil
	}

	const form = `must be addresses, such as "192.0.2.7", or networks, such as "10.0.0.0/8", not %q: `
	switch {
	case err != nil && strings.Contains(s, "*"):
		return p, fmt.Errorf(form+"if only the proxy can reach this node, name the network that it comes from", s)
	case err != nil && s != "" && strings.Trim(s, "0123456789./") == "":
		return p, fmt.Errorf(form+"an address has four numbers up to 255 without leading zeros, "+
			"and a network adds /0 to /32", s)
	case err != nil:
		return p, fmt.Errorf(form+"host names are not looked up", s)
	case p.Addr().Is4In6():
		return p, fmt.Errorf("must have IPv4 addresses in IPv4 form, not %q", s)
	case p != p.Masked():
		return p, fmt.Errorf("must be whole networks, not %q: write %q, or only the address", s, p.Masked())
	}
	return p, nil
}
