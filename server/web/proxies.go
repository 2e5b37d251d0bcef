package web

import (
	"context"
	"crypto/tls"
	"fmt"
	"log/slog"
	"maps"
	"net"
	"net/http"
	"net/netip"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"

	"pogod/internal/forwarded"
)

// Trust says which proxies are believed, and in what beside X-Forwarded-For and -Proto. Most proxies set only those two,
// and pass on what a visitor has written into the others.
type Trust struct {
	Proxies forwarded.Proxies
	Host    bool // X-Forwarded-Host and -Port
	Prefix  bool // X-Forwarded-Prefix

	// HostHint and PrefixHint ask for one line in the log when a proxy sends such a header.
	HostHint, PrefixHint bool
}

const (
	hostHeader = "X-Forwarded-Host"
	portHeader = "X-Forwarded-Port"
)

type proxies struct {
	Trust
	next http.Handler
	log  *slog.Logger

	// removed are the headers that no page gets from a proxy. A framework that trusts proxies itself would believe what
	// pogod does not, and add the prefix a second time.
	removed                  []string
	hostHinted, prefixHinted atomic.Bool
}

// NewProxies returns a handler that passes requests to next. For a request from a trusted address, it sets the
// client's address (without a port), TLS, Host and Prefix from the headers that are believed. Other requests are
// unchanged.
func NewProxies(next http.Handler, trust Trust, log *slog.Logger) http.Handler {
	p := &proxies{Trust: trust, next: next, log: log, removed: []string{prefixHeader}}
	if !trust.Host {
		p.removed = append(p.removed, hostHeader, portHeader, "Forwarded")
	}
	return p
}

// ServeHTTP implements http.Handler.
func (p *proxies) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if peer, err := netip.ParseAddrPort(r.RemoteAddr); err == nil && p.Proxies.Trust(peer.Addr()) {
		p.hint(r, peer.Addr())
		r = p.original(r, peer.Addr())
	}
	p.next.ServeHTTP(w, r)
}

// hint logs the first header of each kind that would change a request if it were believed.
func (p *proxies) hint(r *http.Request, peer netip.Addr) {
	say := func(said *atomic.Bool, header, key string) {
		if !said.Swap(true) {
			p.log.Warn(fmt.Sprintf("a trusted proxy sends %s, and pogod does not use it: add %s = true to [web] if the "+
				"proxy itself sets it and pages need it, or else %[2]s = false", header, key), "proxy", peer.String())
		}
	}
	if p.HostHint && forwardedHost(r) != r.Host {
		say(&p.hostHinted, hostHeader+" or -Port", "forwarded_host")
	}
	if p.PrefixHint && last(r, prefixHeader) != "" {
		say(&p.prefixHinted, prefixHeader, "forwarded_prefix")
	}
}

// proxiedKey marks the context of a request from a trusted proxy. Its value is the request's Prefix.
type proxiedKey struct{}

// isProxied reports whether a trusted proxy has sent a request.
func isProxied(r *http.Request) bool { return r.Context().Value(proxiedKey{}) != nil }

// original is r as the client sent it to the first proxy. Invalid header values are ignored.
func (p *proxies) original(r *http.Request, peer netip.Addr) *http.Request {
	prefix := ""
	if p.Prefix {
		prefix = parsePrefix(last(r, prefixHeader))
	}
	of := r.WithContext(context.WithValue(r.Context(), proxiedKey{}, prefix)) // a copy
	if client := p.Proxies.Client(r.Header.Values("X-Forwarded-For"), peer); client != peer.Unmap().WithZone("") {
		of.RemoteAddr = net.JoinHostPort(client.String(), "") // its port is not known
	}

	if !isHTTPS(r) {
		of.TLS = nil
	} else if of.TLS == nil {
		of.TLS = new(tls.ConnectionState) // its details are unknown
	}
	if p.Host {
		of.Host = forwardedHost(r)
	}

	if slices.ContainsFunc(p.removed, func(name string) bool { return r.Header[name] != nil }) {
		of.Header = maps.Clone(r.Header)
		for _, name := range p.removed {
			delete(of.Header, name)
		}
	}
	return of
}

// isHTTPS reports whether the visitor of a proxy has used TLS.
func isHTTPS(r *http.Request) bool {
	proto := strings.ToLower(last(r, "X-Forwarded-Proto"))
	return proto == "https" || proto != "http" && r.TLS != nil
}

// forwardedHost returns the Host that X-Forwarded-Host and -Port give a request.
func forwardedHost(r *http.Request) string {
	name, port := split(r.Host)
	if n, p := split(last(r, hostHeader)); isHost(n) && (p == "" || isPort(p)) {
		name, port = n, p
	}
	if said := last(r, portHeader); isPort(said) && said != port && name != "" {
		port = said
		if https := isHTTPS(r); https && said == "443" || !https && said == "80" {
			port = "" // as browsers write it
		}
	}
	if port == "" {
		return name
	}
	return name + ":" + port
}

// last returns the last element of a list header, which the trusted proxy has added. Earlier
// elements may come from the client.
func last(r *http.Request, name string) string {
	all := r.Header.Values(name)
	if len(all) == 0 {
		return ""
	}
	list := all[len(all)-1]
	return strings.TrimSpace(list[strings.LastIndexByte(list, ',')+1:])
}

// split separates the port from a Host. The name of an IPv6 address keeps its brackets.
func split(host string) (name, port string) {
	if i := strings.LastIndexByte(host, ':'); i > strings.LastIndexByte(host, ']') {
		return host[:i], host[i+1:]
	}
	return host, ""
}

// isHost reports whether a name or an address is safe to build a URL from.
func isHost(name string) bool {
	if in, ok := strings.CutPrefix(name, "["); ok {
		a, err := netip.ParseAddr(strings.TrimSuffix(in, "]"))
		return err == nil && a.Is6() && a.Zone() == "" && strings.HasSuffix(in, "]")
	}
	return name != "" && !strings.ContainsFunc(name, func(c rune) bool {
		return (c < 'a' || c > 'z') && (c < 'A' || c > 'Z') && (c < '0' || c > '9') && c != '.' && c != '-' && c != '_'
	})
}

func isPort(port string) bool {
	n, err := strconv.ParseUint(port, 10, 16)
	return err == nil && n > 0 && port[0] != '0'
}
