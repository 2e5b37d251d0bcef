package web

import (
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"pogod/internal/forwarded"
)

var proxyOfPrefix = Trust{Proxies: forwarded.Proxies{netip.MustParsePrefix("10.0.0.0/8")}, Prefix: true}

func withPrefixFrom(peer, path, prefix string) *http.Request {
	r := httptest.NewRequest(http.MethodGet, path, nil)
	r.RemoteAddr = peer
	r.Header.Set(prefixHeader, prefix)
	return r
}

func TestPrefix(t *testing.T) {
	t.Parallel()
	var got *http.Request
	h := NewProxies(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { got = r }), proxyOfPrefix, nil)

	for said, want := range map[string]string{
		"/shop": "/shop", "/shop/": "/shop", "/a/v1.2": "/a/v1.2", "/~ada": "/~ada", "/client, /proxy": "/proxy",
		"/caf%C3%A9": "/café", "/café": "/café",

		"": "", "/": "", "//": "", "shop": "", "//host": "", "/%2Fhost": "", `/\host`: "", "/%5Chost": "", "/a//b": "",
		"https://host": "", "/.": "", "/a/..": "", "/a/%2e%2E/b": "", "/a\tb": "", "/a%0d%0ab": "", "/a%00": "",
		"/a?b": "", "/a#b": "", "/a b": "", `/"><b>`: "", "/a%": "", "/a%252e": "", "/%ff": "", "/a\u202eb": "",
		"/" + strings.Repeat("a", maxPrefix): "",
	} {
		r := withPrefixFrom("10.1.2.3:5", "/cart", said)
		h.ServeHTTP(nil, r)
		if Prefix(got) != want || got.URL.Path != "/cart" || got.Header[prefixHeader] != nil {
			t.Errorf("%q: the prefix %q before %s, with %v", said, Prefix(got), got.URL.Path, got.Header)
		}
		if r.Header[prefixHeader] == nil {
			t.Errorf("%q: the client's request was changed", said)
		}
	}

	h.ServeHTTP(nil, withPrefixFrom("11.1.2.3:5", "/cart", "/shop"))
	if Prefix(got) != "" {
		t.Error("a visitor has set the prefix", Prefix(got))
	}
}

func TestPrefixHint(t *testing.T) {
	t.Parallel()
	var log strings.Builder
	var got *http.Request
	h := NewProxies(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { got = r }),
		Trust{Proxies: proxyOfPrefix.Proxies, PrefixHint: true}, slog.New(slog.NewTextHandler(&log, nil)))

	for _, c := range []struct {
		peer, prefix string
		lines        int
	}{{"11.1.2.3:5", "/shop", 0}, {"10.1.2.3:5", "", 0}, {"10.1.2.3:5", "/shop", 1}, {"10.1.2.4:5", "/blog", 1}} {
		h.ServeHTTP(nil, withPrefixFrom(c.peer, "/cart", c.prefix))
		if Prefix(got) != "" || isProxied(got) == (got.Header[prefixHeader] != nil) {
			t.Errorf("%+v: the prefix %q, with %v", c, Prefix(got), got.Header)
		}
		if strings.Count(log.String(), "forwarded_prefix = true") != c.lines {
			t.Errorf("%+v: %s", c, &log)
		}
	}
}

func TestRedirectHasThePrefix(t *testing.T) {
	t.Parallel()
	root := t.TempDir()
	if err := os.Mkdir(filepath.Join(root, "blog"), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(root, "blog/index.php"), nil, 0o600); err != nil {
		t.Fatal(err)
	}

	w := httptest.NewRecorder()
	h := NewProxies(New(root, "index.php", nil, nil), proxyOfPrefix, nil)
	h.ServeHTTP(w, withPrefixFrom("10.1.2.3:5", "/blog?a=b", "/caf%C3%A9"))
	if to := w.Header().Get("Location"); to != "/caf%C3%A9/blog/?a=b" {
		t.Error(w.Code, to)
	}
}

func TestRulesBehindAPrefix(t *testing.T) {
	t.Parallel()
	h := NewProxies(ruledSite(t, `web.rule = [
		{ path = "/old/**", redirect = "/new/$1" },
		{ path = "/far", redirect = "https://far.example/" },
		{ path = "/data/**", deny = true },
	]`, "public/index.php"), proxyOfPrefix, nil)

	for path, want := range map[string]string{
		"/old/a": "Location: /caf%C3%A9/new/a\n", "/far": "Location: https://far.example/\n", "/data/a": "403 ",
	} {
		got := answerTo(h, "GET "+path+"\nFrom: 10.1.2.3:5\n"+prefixHeader+": /café")
		if !strings.Contains(got, want) {
			t.Errorf("%s: %s", path, got)
		}
	}
}
