package web

import (
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strings"
	"testing"
)

const (
	xFor   = "X-Forwarded-For"
	xProto = "X-Forwarded-Proto"
	xHost  = "X-Forwarded-Host"
	xPort  = "X-Forwarded-Port"
)

var proxyCases = []struct {
	from   string
	header []string
	want   string
}{
	{"10.1.2.3:5", nil, "10.1.2.3:5 http://node:8080"},
	{
		"10.1.2.3:5",
		[]string{xFor, "203.0.113.9", xProto, "https", xHost, "shop.example", xPort, "443"},
		"203.0.113.9: https://shop.example",
	},
	// From others nothing is believed.
	{
		"11.1.2.3:5",
		[]string{xFor, "203.0.113.9", xProto, "https", xHost, "shop.example", xPort, "443"},
		"11.1.2.3:5 http://node:8080",
	},
	{"192.0.2.8:5", []string{xFor, "203.0.113.9"}, "192.0.2.8:5 http://node:8080"},
	{"[2001:db8::9]:5", []string{xFor, "203.0.113.9"}, "[2001:db8::9]:5 http://node:8080"},
	{"@", []string{xFor, "203.0.113.9"}, "@ http://node:8080"},
	// The right-most that is not trusted.
	{"10.1.2.3:5", []string{xFor, "1.1.1.1, 203.0.113.9, 10.9.9.9"}, "203.0.113.9: http://node:8080"},
	{
		"10.1.2.3:5",
		[]string{xFor, "1.1.1.1, 203.0.113.9", xFor, "192.0.2.7"},
		"203.0.113.9: http://node:8080",
	},
	{"10.1.2.3:5", []string{xFor, "10.0.0.1, 10.0.0.2"}, "10.0.0.1: http://node:8080"},
	{"10.1.2.3:5", []string{xFor, "1.1.1.1, nonsense, 10.0.0.2"}, "10.0.0.2: http://node:8080"},
	{"10.1.2.3:5", []string{xFor, "unknown"}, "10.1.2.3:5 http://node:8080"},
	{"10.1.2.3:5", []string{xFor, ""}, "10.1.2.3:5 http://node:8080"},
	{"10.1.2.3:5", []string{xFor, "203.0.113.9:4711"}, "203.0.113.9: http://node:8080"},
	{"10.1.2.3:5", []string{xFor, "2001:db8::1"}, "[2001:db8::1]: http://node:8080"},
	{
		"10.1.2.3:5",
		[]string{xFor, "[2001:db8::1], [2001:db8::2]:80, fd00::1"},
		"[2001:db8::2]: http://node:8080",
	},
	{"[::ffff:10.1.2.3]:5", []string{xFor, "::ffff:203.0.113.9"}, "203.0.113.9: http://node:8080"},
	{"[fd00::1]:5", []string{xFor, "203.0.113.9"}, "203.0.113.9: http://node:8080"},
	{"[fe80::1%eth0]:5", []string{xFor, "203.0.113.9, fe80::2%eth1"}, "203.0.113.9: http://node:8080"},
	{"192.0.2.7:5", []string{xFor, "203.0.113.9"}, "203.0.113.9: http://node:8080"},
	// What the last one added.
	{"10.1.2.3:5", []string{xProto, "https, http"}, "10.1.2.3:5 http://node:8080"},
	{"10.1.2.3:5", []string{xProto, "http", xProto, "HTTPS"}, "10.1.2.3:5 https://node:8080"},
	{"10.1.2.3:5", []string{xProto, "gopher"}, "10.1.2.3:5 http://node:8080"},
	{"10.1.2.3:5", []string{xHost, "evil.example, shop.example"}, "10.1.2.3:5 http://shop.example"},
	{"10.1.2.3:5", []string{xHost, "shop.example:8443"}, "10.1.2.3:5 http://shop.example:8443"},
	{"10.1.2.3:5", []string{xHost, "[2001:db8::1]:81"}, "10.1.2.3:5 http://[2001:db8::1]:81"},
	{"10.1.2.3:5", []string{xHost, "shop.example:port"}, "10.1.2.3:5 http://node:8080"},
	{"10.1.2.3:5", []string{xHost, "shop.example/path"}, "10.1.2.3:5 http://node:8080"},
	{"10.1.2.3:5", []string{xHost, "a@shop.example"}, "10.1.2.3:5 http://node:8080"},
	{"10.1.2.3:5", []string{xHost, "[shop]"}, "10.1.2.3:5 http://node:8080"},
	{"10.1.2.3:5", []string{xHost, "[::1"}, "10.1.2.3:5 http://node:8080"},
	{"10.1.2.3:5", []string{xHost, ""}, "10.1.2.3:5 http://node:8080"},
	// The port is in Host, unless it is the scheme's own.
	{"10.1.2.3:5", []string{xPort, "80"}, "10.1.2.3:5 http://node"},
	{"10.1.2.3:5", []string{xPort, "443"}, "10.1.2.3:5 http://node:443"},
	{"10.1.2.3:5", []string{xPort, "443", xProto, "https"}, "10.1.2.3:5 https://node"},
	{
		"10.1.2.3:5",
		[]string{xPort, "8443", xProto, "https", xHost, "shop.example"},
		"10.1.2.3:5 https://shop.example:8443",
	},
	{"10.1.2.3:5", []string{xPort, "8443", xHost, "shop.example:81"}, "10.1.2.3:5 http://shop.example:8443"},
	{"10.1.2.3:5", []string{xPort, "1, 81"}, "10.1.2.3:5 http://node:81"},
	{"10.1.2.3:5", []string{xPort, "65536"}, "10.1.2.3:5 http://node:8080"},
	{"10.1.2.3:5", []string{xPort, "+81"}, "10.1.2.3:5 http://node:8080"},
	{"10.1.2.3:5", []string{xPort, "0"}, "10.1.2.3:5 http://node:8080"},
}

func TestProxies(t *testing.T) {
	t.Parallel()
	trusted := []netip.Prefix{
		netip.MustParsePrefix("10.0.0.0/8"), netip.MustParsePrefix("192.0.2.7/32"),
		netip.MustParsePrefix("fd00::/8"), netip.MustParsePrefix("fe80::/10"),
	}
	var got string
	h := NewProxies(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		scheme := "http"
		if r.TLS != nil {
			scheme = "https"
		}
		got = fmt.Sprintf("%s %s://%s", r.RemoteAddr, scheme, r.Host)
	}), Trust{Proxies: trusted, Host: true}, nil)

	for _, tc := range proxyCases {
		r := httptest.NewRequest(http.MethodGet, "/", nil)
		r.RemoteAddr, r.Host = tc.from, "node:8080"
		for i := 0; i+1 < len(tc.header); i += 2 {
			r.Header.Add(tc.header[i], tc.header[i+1])
		}
		h.ServeHTTP(httptest.NewRecorder(), r)
		if got != tc.want {
			t.Errorf("from %s %q: %s, want %s", tc.from, tc.header, got, tc.want)
		}
		if r.RemoteAddr != tc.from || r.Host != "node:8080" {
			t.Errorf("the server's own request was changed: %+v", r)
		}
	}
}

func TestAProxyPassesNoHostOfAVisitor(t *testing.T) {
	t.Parallel()
	var log strings.Builder
	var got *http.Request
	h := NewProxies(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { got = r }),
		Trust{Proxies: proxyOfPrefix.Proxies, HostHint: true}, slog.New(slog.NewTextHandler(&log, nil)))

	for _, c := range []struct {
		header, value string
		hints         int
	}{
		{xHost, "shop.example", 0},
		{xPort, "443", 0},
		{"Forwarded", "host=other.example", 0},
		{xHost, "other.example", 1},
		{xPort, "81", 1},
	} {
		r := httptest.NewRequest(http.MethodGet, "/", nil)
		r.RemoteAddr, r.Host = "10.1.2.3:5", "shop.example"
		r.Header = http.Header{xFor: {"203.0.113.9"}, xProto: {"https"}, c.header: {c.value}}
		h.ServeHTTP(nil, r)
		if got.Host != "shop.example" || got.RemoteAddr != "203.0.113.9:" || got.TLS == nil || len(got.Header) != 2 {
			t.Errorf("%+v: %+v", c, got)
		}
		if strings.Count(log.String(), "forwarded_host = true") != c.hints {
			t.Errorf("%+v: %s", c, &log)
		}
	}
}

func TestAProxyThatIsNotTrustedOpensNoGuard(t *testing.T) {
	t.Parallel()
	h := ruledSite(t, `web.rule = [{ allow = ["10.0.0.0/8", "198.51.100.0/24"] }]`, "public/index.php")
	for _, c := range []struct {
		peer, hops string
		want       int
	}{
		{"10.0.0.1", "", 200},
		{"10.0.0.1", "10.2.3.4", 200},
		{"10.0.0.1", "198.51.100.7", 200},
		{"10.0.0.1", "203.0.113.9", 403},
		{"10.0.0.1", "10.2.3.4, 203.0.113.9, 10.0.0.2", 403},
		{"127.0.0.1", "10.2.3.4", 403},
		{"203.0.113.9", "10.2.3.4", 403},
		{"198.51.100.7", "203.0.113.9", 200}, // a CDN that alone may reach the site
	} {
		w, r := httptest.NewRecorder(), httptest.NewRequest(http.MethodGet, "/", nil)
		r.RemoteAddr = c.peer + ":5"
		r.Header.Set(xFor, c.hops)
		if h.ServeHTTP(w, r); w.Code != c.want {
			t.Errorf("%+v: %d", c, w.Code)
		}
	}
}
