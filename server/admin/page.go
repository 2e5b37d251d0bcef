package admin

import (
	"bytes"
	"crypto/tls"
	"net"
	"net/netip"
	"slices"
	"strconv"
	"strings"

	"github.com/valyala/fasthttp"

	"pogod/server/admin/dashboard"
	"pogod/server/call"
)

// favicon is what browsers ask for by themselves, also beside a JSON document.
const favicon = "/favicon.ico"

// isForPage says whether a call is for the dashboard's files, which have no data and need no token.
func (c *incoming) isForPage() bool {
	if c.path != "" {
		return false
	}
	path := string(c.HTTP.Path())
	return path == "/" || path == favicon || strings.HasPrefix(path, "/assets/")
}

// servePage answers a file of the dashboard.
func servePage(ctx *fasthttp.RequestCtx) error {
	asked, answer := &ctx.Request.Header, &ctx.Response.Header
	if !ctx.IsGet() && !ctx.IsHead() {
		answer.Set("Allow", "GET, HEAD")
		return call.Fail(fasthttp.StatusMethodNotAllowed, "this path allows only GET, HEAD")
	}
	if string(ctx.Path()) == favicon {
		ctx.SetStatusCode(fasthttp.StatusNoContent)
		return nil
	}
	file, ok := dashboard.Find(string(ctx.Path()))
	if !ok {
		return call.Fail(fasthttp.StatusNotFound, "the dashboard has no such file: load its page again")
	}

	answer.Set("Content-Security-Policy", dashboard.Policy)
	answer.Set("Referrer-Policy", "same-origin") // with no-referrer, a browser may send "Origin: null"
	answer.Set("Cache-Control", file.CacheControl)
	answer.Set("ETag", file.ETag)
	answer.Set("Vary", "Accept-Encoding")
	answer.SetContentType(file.ContentType)

	// Where a browser does not trust the origin, it ignores this header and reports an error.
	if ctx.IsTLS() || local(string(asked.Host())) || len(asked.Peek("Sec-Fetch-Site")) > 0 {
		answer.Set("Cross-Origin-Opener-Policy", "same-origin")
	}

	switch {
	case bytes.Contains(asked.Peek("If-None-Match"), []byte(file.ETag)):
		ctx.SetStatusCode(fasthttp.StatusNotModified)
	case file.Gzipped != nil && asked.HasAcceptEncoding("gzip"):
		answer.SetContentEncoding("gzip")
		ctx.Response.SetBodyRaw(file.Gzipped)
	default:
		ctx.Response.SetBodyRaw(file.Plain)
	}
	return nil
}

// DashboardURL returns where a browser finds the dashboard of a server that listens on TCP. It is "" for a socket.
func (s *Server) DashboardURL() string {
	if s.guard.place != onTCP {
		return ""
	}
	at := s.Addr().(*net.TCPAddr).AddrPort()

	scheme, names := "http", []string(nil)
	if s.tls != nil {
		scheme, names = "https", certifiedNames(s.tls)
	}
	return scheme + "://" + net.JoinHostPort(hostFor(at.Addr().Unmap(), names), strconv.Itoa(int(at.Port()))) + "/"
}

// certifiedNames returns the hosts for which a browser accepts the certificate, without the patterns.
func certifiedNames(c *tls.Config) []string {
	cert, err := c.GetCertificate(&tls.ClientHelloInfo{})
	if err != nil || cert.Leaf == nil {
		return nil
	}

	names := slices.Clone(cert.Leaf.DNSNames)
	for _, ip := range cert.Leaf.IPAddresses {
		names = append(names, ip.String())
	}
	return slices.DeleteFunc(names, func(name string) bool { return strings.Contains(name, "*") })
}

// hostFor chooses the host by which a browser reaches a listener whose certificate has these names.
func hostFor(ip netip.Addr, names []string) string {
	if slices.Contains(names, ip.String()) {
		return ip.String()
	}
	if i := slices.IndexFunc(names, func(name string) bool { return local(name) == ip.IsLoopback() }); i >= 0 {
		return names[i]
	}

	switch {
	case !ip.IsUnspecified():
		return ip.String()
	case len(names) > 0:
		return names[0]
	}
	return "127.0.0.1" // the machine's own name means nothing outside a container
}
