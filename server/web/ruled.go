package web

import (
	"io"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"strconv"
	"strings"

	"pogod/internal/forwarded"
	"pogod/server/web/rules"
)

// ruled answers the requests of a Handler by its rules. It is their rules.Site.
type ruled struct{ *Handler }

func requestOf(r *http.Request) *rules.Request {
	address, _, _ := net.SplitHostPort(r.RemoteAddr) // behind a proxy, the port is empty
	client, _ := netip.ParseAddr(address)            // an invalid one is in no network
	scheme := "http"
	if r.TLS != nil {
		scheme = "https"
	}
	_, port := split(r.Host)
	return &rules.Request{
		Host: HostName(r), Scheme: scheme, Port: port, Prefix: (&url.URL{Path: Prefix(r)}).EscapedPath(),
		Method: r.Method, URL: r.URL, Client: client, Claimed: claimed(r, client),
	}
}

// nearby are the networks of this machine and of private ones.
var nearby = forwarded.Proxies{
	netip.MustParsePrefix("127.0.0.0/8"), netip.MustParsePrefix("10.0.0.0/8"), netip.MustParsePrefix("172.16.0.0/12"),
	netip.MustParsePrefix("192.168.0.0/16"), netip.MustParsePrefix("::1/128"), netip.MustParsePrefix("fc00::/7"),
}

// claimed returns the visitor behind a nearby proxy that is missing in the trusted ones. A rule that allows the proxy's
// network would otherwise admit everybody.
func claimed(r *http.Request, client netip.Addr) netip.Addr {
	hops := r.Header["X-Forwarded-For"]
	if hops == nil || !nearby.Trust(client) {
		return netip.Addr{}
	}
	return nearby.Client(hops, client)
}

// Find implements rules.Site.
func (h ruled) Find(path, method string) rules.Target { return h.target(path, method) }

// Links implements rules.Site.
func (h ruled) Links(name string, folders []string) []string {
	if name == h.index { // its owner has named it
		return nil
	}
	return otherNames(h.storage.root, name, folders)
}

func (h ruled) serve(w http.ResponseWriter, r *http.Request) {
	asked := requestOf(r)
	asked.Login = func(users *rules.Users) error {
		user, password, ok := r.BasicAuth()
		if !ok {
			return rules.ErrLogin
		}
		return users.Verify(user, password, asked.Client)
	}

	d := h.decide(asked)
	if d.ChangesHeaders() {
		w = &edited{ResponseWriter: w, decision: d}
	}
	if d.Status != 0 {
		h.answerByRule(w, r, d)
		return
	}
	if d.Rewritten != nil {
		r = withQuery(r, d.Rewritten.RawQuery)
	}
	h.answer(w, r, d.Target)
}

// answerByRule sends an answer that no file or script has a part in.
func (h ruled) answerByRule(w http.ResponseWriter, r *http.Request, d *rules.Decision) {
	text := strconv.Itoa(d.Status) + " " + http.StatusText(d.Status)
	switch d.Status {
	case http.StatusUnauthorized:
		w.Header().Set("WWW-Authenticate", d.Challenge)
	case http.StatusBadRequest:
		text = "400 " + d.Err.Error()
	case http.StatusTooManyRequests:
		w.Header().Set("Retry-After", "1")
	case http.StatusInternalServerError:
		if isDue(&h.warnedOfUsers) {
			h.log.Error("requests are answered with 500: a file that guards them cannot be used", "error", d.Err)
		}
	}

	if d.Status >= http.StatusBadRequest {
		http.Error(w, text, d.Status)
		return
	}
	if d.Location != "" {
		w.Header().Set("Location", prefixed(r, d.Location))
	}
	w.WriteHeader(d.Status)
}

// withQuery returns r with another query. As with nginx, a script still finds the one of the client in REQUEST_URI.
func withQuery(r *http.Request, query string) *http.Request {
	r = r.WithContext(r.Context()) // a copy
	if !strings.HasPrefix(r.RequestURI, "/") {
		r.RequestURI = r.URL.RequestURI()
	}
	r.URL = new(*r.URL)
	r.URL.RawQuery = query
	return r
}

// edited is the http.ResponseWriter of an answer whose headers the rules change.
type edited struct {
	http.ResponseWriter
	decision *rules.Decision // nil once the head is written
}

// Unwrap is for http.ResponseController.
func (e *edited) Unwrap() http.ResponseWriter { return e.ResponseWriter }

// WriteHeader implements http.ResponseWriter.
func (e *edited) WriteHeader(status int) {
	if e.decision != nil && status >= http.StatusOK {
		e.decision.EditHeaders(status, e.Header())
		e.decision = nil
	}
	e.ResponseWriter.WriteHeader(status)
}

func (e *edited) begin() {
	if e.decision != nil {
		e.WriteHeader(http.StatusOK)
	}
}

// Write implements io.Writer.
func (e *edited) Write(p []byte) (int, error) {
	e.begin()
	return e.ResponseWriter.Write(p)
}

// ReadFrom lets the kernel send a file.
func (e *edited) ReadFrom(from io.Reader) (int64, error) {
	e.begin()
	return io.Copy(e.ResponseWriter, from)
}

// FlushError is for http.ResponseController.
func (e *edited) FlushError() error {
	e.begin()
	return http.NewResponseController(e.ResponseWriter).Flush()
}
