package admin

import (
	"mime"
	"net"
	"net/netip"
	"net/url"
	"strings"

	"github.com/valyala/fasthttp"

	"pogod/server/api"
	"pogod/server/call"
)

// checkCrossSite keeps the pages of other origins from changing anything. A browser says which page sends a request.
// It also sends this Content-Type only after a preflight request, which is never granted.
func checkCrossSite(h *fasthttp.RequestHeader) error {
	if !fromOwnOrigin(h) {
		return call.Fail(fasthttp.StatusForbidden, "pages of other sites may not do this: send no Origin, "+
			"or use the node's own page; a proxy without TLS must keep the header Host")
	}
	if isBareCallOfProgram(h) {
		return nil
	}
	if kind, _, err := mime.ParseMediaType(string(h.ContentType())); err != nil || kind != "application/json" {
		return call.Fail(fasthttp.StatusUnsupportedMediaType, "the request must have Content-Type: application/json")
	}
	return nil
}

// isBareCallOfProgram is true for a change with a token, and with neither a body nor its type, as generated clients
// send it. A page needs a preflight request for a token too. But a proxy may add one, so nothing may hint at a browser.
func isBareCallOfProgram(h *fasthttp.RequestHeader) bool {
	const chunked = -1
	hasBody := h.ContentLength() > 0 || h.ContentLength() == chunked
	isOfBrowser := len(h.PeekAll("Origin")) > 0 || len(h.PeekAll("Sec-Fetch-Site")) > 0
	_, hasToken := bearerToken(h)
	return hasToken && !hasBody && len(h.ContentType()) == 0 && !isOfBrowser
}

// fromOwnOrigin is true for a request of the dashboard, and for one that no page has sent.
func fromOwnOrigin(h *fasthttp.RequestHeader) bool {
	// Only the browser knows the origin that a proxy gives the endpoint. It tells that to localhost, and over TLS.
	if site := string(h.Peek("Sec-Fetch-Site")); site != "" {
		return site == "same-origin" || site == "none"
	}

	// Scripts may name any port of this machine. A page there cannot, because its preflight request fails.
	for _, origin := range h.PeekAll("Origin") {
		u, err := url.Parse(string(origin))
		if err != nil || u.Host == "" || !local(u.Host) && !strings.EqualFold(u.Host, string(h.Host())) {
			return false
		}
	}
	return true
}

// checkHost keeps out a page that has rebound its name to this machine. Such a page has no credential. So a proxy may
// keep its own name in Host, for a request that gets nothing without one.
func (g *guard) checkHost(c *incoming, unknown error) error {
	if !g.loopback || local(string(c.HTTP.Request.Header.Host())) && local(string(c.HTTP.URI().Host())) {
		return nil
	}

	guarded := unknown != nil || c.Who.Session != nil || g.access.Load().needsToken()
	if g.place == onTCP && !g.isOpen() && !c.isProbe() && (guarded || c.isForPage() || c.path == api.OpenSession.Path) {
		return nil
	}
	return call.Fail(fasthttp.StatusForbidden, "this endpoint is on loopback and answers only to the hosts localhost, "+
		"127.0.0.1 and [::1]: ask with one of these as Host")
}

// local says whether a Host header names this machine, with any port.
func local(host string) bool {
	name := host
	if h, _, err := net.SplitHostPort(host); err == nil {
		name = h
	} else if strings.HasPrefix(host, "[") && strings.HasSuffix(host, "]") {
		name = host[1 : len(host)-1]
	}
	if strings.EqualFold(name, "localhost") {
		return true
	}
	ip, err := netip.ParseAddr(name)
	return err == nil && ip.IsLoopback() && ip.Zone() == ""
}
