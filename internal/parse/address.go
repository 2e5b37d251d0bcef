package parse

import (
	"errors"
	"fmt"
	"net/netip"
	"strings"
	"unicode"
)

// Address returns a host, an address or a network without the spaces around it. It refuses a text that lists several.
// The form of the one is for the caller to check.
func Address(text string) (string, error) {
	one := strings.TrimSpace(text)
	if strings.ContainsAny(one, ",;|") || strings.ContainsFunc(one, unicode.IsSpace) {
		return "", refuse("a single address", text, "no comma, space or other separator belongs in one")
	}
	return one, nil
}

// Network reads a whole network, or an address as the network that has only it. Its errors are whole clauses.
func Network(text string) (netip.Prefix, error) {
	text = strings.TrimSpace(text)
	p, err := netip.ParsePrefix(text)
	if a, addrErr := netip.ParseAddr(text); addrErr == nil && a.Zone() == "" {
		p, err = a.Prefix(a.BitLen())
	}

	switch {
	case err != nil:
		return p, errors.New(`an entry is an address, such as "192.0.2.7", or a network, such as "10.0.0.0/8", ` +
			"without leading zeros, a host name or a port")
	case p.Addr().Is4In6():
		return p, errors.New("an IPv4 address must be in IPv4 form")
	case p != p.Masked():
		return p, fmt.Errorf("that is not a whole network: write %q, or only the address", p.Masked())
	}
	return p, nil
}
