package web

import (
	"bytes"
	"cmp"
	"fmt"
	"log/slog"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"pogod/server/config"
	"pogod/server/web/rules"
)

// annsLine gives the user ann the password "secret".
const annsLine = "ann:{SHA}5en6G6MezRroT3XKqkdPOmY/BfQ=\n"

const annsLogin = "Authorization: Basic YW5uOnNlY3JldA=="

// ruledSite lays out files, of which "-> x" is a link, and serves public/ by the rules of a configuration. Each other
// file holds its name.
func ruledSite(t testing.TB, toml string, files ...string) *Handler {
	t.Helper()
	dir := t.TempDir()
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	for _, file := range files {
		name, target, isLink := strings.Cut(file, " -> ")
		check(os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o755))
		if isLink {
			check(os.Symlink(strings.Replace(target, "APP", dir, 1), filepath.Join(dir, name)))
		} else {
			check(os.WriteFile(filepath.Join(dir, name), []byte(name), 0o644))
		}
	}
	check(os.WriteFile(filepath.Join(dir, "users"), []byte(annsLine), 0o644))
	check(os.WriteFile(filepath.Join(dir, "pogod.toml"), []byte(toml), 0o644))

	c, err := config.Load(config.Options{
		File: "pogod.toml", Dir: dir,
		Env: func(name string) (string, bool) { return map[string]string{"POGOD_DATA_DIR": "/d"}[name], true },
	})
	check(err)
	h := New(c.Web.Root, "index.php", tellingRunner{}, discard())
	h.IndexHTML = true
	h.Rules, err = rules.New(c.Web.Rules)
	check(err)
	return h
}

// tellingRunner answers with what it was asked to run, and with the headers that the request names in Want.
type tellingRunner struct{}

func (tellingRunner) Run(w http.ResponseWriter, r *http.Request, script, pathInfo string) {
	for _, line := range r.Header["Want"] {
		name, value, _ := strings.Cut(line, ": ")
		w.Header().Add(name, value)
	}
	if r.Header.Get("Fail") != "" {
		w.WriteHeader(http.StatusNotFound)
	}
	if status, err := strconv.Atoi(r.Header.Get("Status")); err == nil {
		w.WriteHeader(status)
	}
	fmt.Fprintf(w, "ran %s|%s|%s", script, pathInfo, r.URL.RawQuery)
}

// written parses a request such as "GET /a\nHost: b". From stands for the client's address.
func written(text string) *http.Request {
	lines := strings.Split(text, "\n")
	method, target, _ := strings.Cut(lines[0], " ")
	r := httptest.NewRequest(method, target, nil)
	for _, line := range lines[1:] {
		name, value, _ := strings.Cut(line, ": ")
		r.Header.Add(name, value)
	}
	r.Host = cmp.Or(r.Header.Get("Host"), r.Host)
	r.RemoteAddr = cmp.Or(r.Header.Get("From"), r.RemoteAddr)
	return r
}

// answerTo returns the status, the body and the headers of an answer, each on a line.
func answerTo(h http.Handler, request string) string {
	w := httptest.NewRecorder()
	h.ServeHTTP(w, written(request))
	text := fmt.Sprintf("%d %s\n", w.Code, strings.TrimSpace(w.Body.String()))
	header := w.Result().Header
	for _, name := range slices.Sorted(maps.Keys(header)) {
		for _, value := range header[name] {
			text += name + ": " + value + "\n"
		}
	}
	return text
}

// expect checks that each answer has a text, or with "!" before it, that it has not. Explain must agree.
func expect(t *testing.T, h *Handler, cases map[string]string) {
	t.Helper()
	for request, want := range cases {
		got := answerTo(h, request)
		if text, negated := strings.CutPrefix(want, "!"); strings.Contains(got, text) == negated {
			t.Errorf("%q: want %q in\n%s", request, want, got)
		}

		user := ""
		if strings.Contains(request, annsLogin) {
			user = "ann"
		}
		d := Explain(h, nil, written(request), user)
		if d.Status != 0 && !strings.HasPrefix(got, fmt.Sprint(d.Status)) ||
			d.Status == 0 && d.Target.Kind == rules.Script && !strings.Contains(got, "ran "+d.Target.Name) ||
			d.Location != "" && !strings.Contains(got, "Location: "+d.Location+"\n") {
			t.Errorf("%q: Explain says %+v of\n%s", request, d, got)
		}
	}
}

func TestRedirects(t *testing.T) {
	t.Parallel()
	h := ruledSite(t, `web.rule = [
		{ host = "www.shop.example", redirect = "https://shop.example$path" },
		{ host = "*.old.example", redirect = "https://www.$host:8443$path?", status = 308 },
		{ path = "/old/**", redirect = "/new/$1" },
		{ regex = '^/up(.*)', redirect = "$1", status = 302 },
		{ regex = '^/far(.*)', redirect = "https://far.example$1" },
		{ path = "/find/*", redirect = "/search?q=$1#top" },
		{ path = "/own/*", redirect = "/größe $$/$1?$query&a=1" },
		{ path = "/docs", redirect = "/docs/" },
		{ path = "/index.php", method = "get", redirect = "/" },
		{ path = "/media/**", redirect = "https://cdn.example$path", if_missing = true },
	]`, "public/index.php", "public/media/a.png")

	const to = "Location: "
	expect(t, h, map[string]string{
		"GET /a%2Fb?c=d\nHost: WWW.shop.example.:80": to + "https://shop.example/a%2Fb?c=d\n",
		"GET /a?b\nHost: x.y.old.example":            "308 \n" + to + "https://www.x.y.old.example:8443/a\n",
		"GET /a\nHost: old.example":                  "200 ran",
		"GET /old":                                   "301 \n" + to + "/new/\n",
		"GET /old/a%2fb%2F%2Fc%20d+e%3F%25?x=%26":    to + "/new/a%2fb%2F%2Fc%20d+e%3F%25?x=%26\n",
		"GET /x/..//%6fld/./ü%2F\"":                  to + "/new/%C3%BC%2F%22\n",
		"GET /old/a%0D%0ASet-Cookie:b":               to + "/new/a%0D%0ASet-Cookie:b\n",
		"GET /up//other.example":                     "302 \n" + to + "/other.example\n",
		"GET /up/\\other.example":                    to + "/%5Cother.example\n",
		"GET /up/%2Fother.example":                   to + "/%2Fother.example\n",
		"GET /uphttps://other.example":               to + "/https:/other.example\n",
		"GET /far.other.example":                     to + "https://far.example/.other.example\n",
		"GET /far@other.example":                     to + "https://far.example/@other.example\n",
		"GET /find/a&b=c+d?p=2":                      to + "/search?q=a%26b%3Dc%2Bd&p=2#top\n",
		"GET /own/$1?z":                              to + "/gr%C3%B6%C3%9Fe%20$/$1?z&a=1\n",
		"GET /docs":                                  to + "/docs/\n",
		"GET /docs/":                                 "200 ran",
		"HEAD /index.php":                            to + "/\n",
		"POST /index.php":                            "200 ran",
		"GET /":                                      "200 ran",
		"GET /media/a.png":                           "200 public/media/a.png",
		"GET /media/b.png":                           to + "https://cdn.example/media/b.png\n",
	})
}

func TestRewrites(t *testing.T) {
	t.Parallel()
	h := ruledSite(t, `web.rule = [
		{ path = "/a", rewrite = "/b" },
		{ path = "/b", rewrite = "/a" },
		{ path = "/wiki/**", rewrite = "/w/index.php?title=$1" },
		{ path = "/info/**", rewrite = "/tool.php/$1?" },
		{ regex = '^/static(.*)', rewrite = "/css/$1" },
		{ path = "/**", except = "/free", rewrite = "/tool.php?id=$1", if_missing = true },
		{ path = "/wiki/Secret", deny = 404 },
	]`, "public/index.php", "public/w/index.php", "public/tool.php", "public/css/a.css", "public/b", "public/c.txt")

	expect(t, h, map[string]string{
		"GET /a":                   "200 public/b",
		"GET /b":                   "200 ran /index.php||\n",
		"GET /wiki/A&B/C+?action=": "200 ran /w/index.php||title=A%26B/C%2B&action=\n",
		"GET /wiki/Secret":         "404",
		"GET /wiki/Secret/":        "404",
		"GET /info/x%3Fy%2541?z":   "200 ran /tool.php|/x?y%41|\n",
		"GET /static/a.css":        "200 public/css/a.css",
		"POST /static/a.css":       "405",
		"GET /static../c.txt":      "400",
		"GET /c.txt":               "200 public/c.txt",
		"GET /":                    "200 ran /index.php||\n",
		"GET /w":                   "Location: /w/\n",
		"GET /ns:page":             "200 ran /tool.php||id=ns:page\n",
		"GET /free":                "200 ran /index.php||\n",
	})
}

func TestGuards(t *testing.T) {
	t.Parallel()
	h := ruledSite(t, `web.rule = [
		{ path = ["/admin", "/top/*"], deny = true },
		{ path = "/gone/", deny = 410 },
		{ path = "/dl/**", except = "*.tar.gz", deny = 404 },
		{ path = "*.{sql,map.gz}", deny = 404 },
		{ path = "/uploads/**", php = false },
		{ path = "/office/**", allow = ["10.0.0.0/8", "2001:db8::1"] },
		{ path = "/both/**", allow = "10.0.0.0/8", auth = "users" },
		{ path = "/either/**", allow = "10.0.0.0/8", auth = "users", satisfy = "any", realm = 'A "B"' },
		{ path = "/api/**", method = ["PUT", "DELETE"], deny = true },
	]`, "public/index.php", "public/dl/a.tar.gz", "public/dl/a.zip", "public/uploads/a.php", "public/uploads/a.txt",
		"public/a.map", "public/a.map.gz", "public/x/a.sql.zst")

	const inside = "\nFrom: 10.1.2.3:"
	expect(t, h, map[string]string{
		"GET /admin": "403", "GET /admin/": "403", "GET /admin#x": "400", "GET /admin%23x": "200",
		"GET /index.php/admin": "403", "GET /index.phpadmin": "403", "GET /index.php/admin/": "403",
		"GET /admin/users": "403", "GET /top/a/b": "403", "GET /administrator": "200", "GET /?a#b": "200",
		"GET /gone": "410", "GET /gone/a/b": "410", "GET /gone/../a": "410", "GET /gone/../a.map": "200",
		"GET /dl/a.tar.gz": "200", "GET /dl/a.zip": "404", "GET /x/a.sql.zst": "404", "GET /a.map.gz": "404",
		"GET /a.map\nAccept-Encoding: gzip": "200 public/a.map.gz",

		"GET /uploads/a.php": "403", "GET /uploads/a.php/b.png": "403", "GET /uploads/a.txt": "200",
		"GET /uploads/none.png": "200 ran /index.php",

		"GET /office/": "403", "GET /office/" + inside: "200", "GET /office/\nFrom: [::ffff:10.0.0.1]:1": "200",
		"GET /office/\nFrom: [2001:db8::1]:1": "200", "GET /office/\nFrom: @": "403",
		"GET /office/\nX-Forwarded-For: 10.0.0.1": "403",

		"GET /both/\n" + annsLogin: "403", "GET /both/" + inside: "401",
		"GET /both/" + inside + "\n" + annsLogin: "200",
		"GET /either/":                           `Www-Authenticate: Basic realm="A \"B\""`, "GET /either/" + inside: "200",
		"GET /either/\n" + annsLogin: "200", "GET /either/\nAuthorization: Basic YW5uOndyb25n": "401",
		"GET /api/a": "200", "DELETE /api/a": "403",
	})

	behind := NewProxies(h, Trust{Proxies: []netip.Prefix{netip.MustParsePrefix("10.0.0.1/32")}, Host: true}, nil)
	for client, want := range map[string]string{"10.9.9.9": "200", "10.9.9.9, 192.0.2.9": "403"} {
		if got := answerTo(behind, "GET /office/\nFrom: 10.0.0.1:1\nX-Forwarded-For: "+client); got[:3] != want {
			t.Errorf("%s behind a proxy: %s", client, got)
		}
	}
}

func TestAStagingSiteOpensOnlyWhatItNames(t *testing.T) {
	t.Parallel()
	h := ruledSite(t, `[[web.rule]]
		auth = "users"
		except = ["/up", "/assets/**", "/hook.php"]
		except_routes = "/stripe/**"`,
		"public/index.php", "public/hook.php", "public/assets/a.css", "public/a.txt",
		"public/.well-known/acme-challenge/t0-_k", "public/.well-known/acme-challenge/link -> ../../a.txt")

	expect(t, h, map[string]string{
		"GET /": "401", "GET /\n" + annsLogin: "200", "GET /a.txt": "401", "GET /index.php": "401",
		"GET /up": "200 ran", "HEAD /up": "200", "GET /up?p=1": "401", "POST /up": "401", "GET /a/../up": "401",
		"GET /assets/a.css?v=1": "200", "GET /assets/none": "401", "GET /assets/../a.txt": "401",
		"POST /hook.php?a": "200 ran /hook.php", "GET /index.php/up": "401",
		"POST /stripe/paid?a": "200 ran", "POST /stripe/../paid": "401", "POST /paid/../stripe/a": "401",
		"GET /.well-known/acme-challenge/t0-_k": "200", "GET /.well-known/acme-challenge/none": "401",
		"GET /.well-known/acme-challenge/link": "401",
	})
}

func TestHeadersOfRules(t *testing.T) {
	t.Parallel()
	h := ruledSite(t, `web.rule = [
		{ headers = { x-frame-options = "DENY", X-Powered-By = "" }, except = "/embed/**" },
		{ path = "/same", headers = { X-Frame-Options = "SAMEORIGIN" } },
		{ path = ["/build/sw.js", "*.html"], headers = { Cache-Control = "no-cache" } },
		{ path = "*.css", headers = { Cache-Control = "public, max-age=60, s-maxage=9", CDN-Cache-Control = "a" } },
		{ path = "/api/**", headers = { Access-Control-Allow-Origin = "*", Vary = "Origin" } },
		{ path = "/api/**", method = "OPTIONS", status = 204, headers = { Access-Control-Allow-Methods = "PUT" } },
		{ path = ["/api/**", "/build/in/**"], auth = "users" },
		{ path = "/office/**", allow = "192.0.2.0/24" },
		{ headers = { Last = "1" } },
	]`, "public/index.php", "public/build/sw.js", "public/build/a.4f3a9c1e.js", "public/build/in/a.4f3a9c1e.js", "public/a.css",
		"public/docs/index.html", "public/office/a.css", "public/office/a.txt")

	const cached = "\nCache-Control: "
	expect(t, h, map[string]string{
		"GET /":                                "X-Frame-Options: DENY",
		"GET /\nWant: X-Frame-Options: own":    "!own",
		"GET /\nWant: X-Powered-By: PHP":       "!X-Powered-By",
		"GET /\nFail: 1":                       "X-Frame-Options: DENY",
		"GET /embed/a":                         "!X-Frame-Options",
		"GET /same":                            "X-Frame-Options: SAMEORIGIN",
		"GET /build/sw.js":                     cached + "no-cache\n",
		"GET /build/a.4f3a9c1e.js":             cached + forever,
		"GET /docs/":                           cached + "no-cache\n",
		"GET /a.css":                           cached + "public, max-age=60",
		"GET /a.css\nIf-None-Match: *":         "304 " + cached + "public",
		"GET /none.css\nFail: 1":               "!Cache-Control",
		"GET /made.css\nWant: Set-Cookie: a=1": cached + "private, max-age=60\n",

		"OPTIONS /api/a": "204 \nAccess-Control-Allow-Methods: PUT\nAccess-Control-Allow-Origin: *\n",
		"GET /api/a":     "401 401 Unauthorized\nAccess-Control-Allow-Origin: *\n",
		"GET /api/b":     "!Last",

		"GET /api/a\nWant: Vary: Cookie\n" + annsLogin: "Vary: Cookie\nVary: Origin\n",
		"GET /build/in/a.4f3a9c1e.js\n" + annsLogin:    cached + "private, max-age=31536000, immutable\n",
		"GET /office/a.css":                            cached + "private, max-age=60\nContent-Length",
		"GET /office/a.txt":                            cached + "private\n",

		"GET /office/\nWant: Cache-Control: PUBLIC, private=\"a, b\", max-age=1": cached + "private, max-age=1\n",
	})
}

func TestNoRedirectLeadsToItsOwnURL(t *testing.T) {
	t.Parallel()
	h := ruledSite(t, `web.rule = [
		{ path = "/top", redirect = "/top#a" },
		{ path = "/bare", redirect = "/bare?" },
		{ redirect = "https://$host$path", headers = { Moved = "1" } },
		{ path = "/secret", deny = true },
	]`, "public/index.php")

	expect(t, h, map[string]string{
		"GET http://a.example/x?y":             "Location: https://a.example/x?y\n",
		"GET https://a.example/x%2f%C3%BC?y=z": "200 ran",
		"POST https://A.example:443/":          "200 ran",
		"GET https://[::1]/":                   "200 ran",
		"GET https://a.example/x":              "!Moved",
		"GET https://a.example:8443/x":         "Location: https://a.example/x\n",
		"GET https://a.example/secret":         "403",
		"GET https://a.example/top":            "200 ran",
		"GET https://a.example/bare":           "200 ran",
		"GET https://a.example/bare?a":         "Location: /bare\n",
	})

	behind := NewProxies(h, Trust{Proxies: []netip.Prefix{netip.MustParsePrefix("10.0.0.1/32")}, Host: true}, nil)
	for scheme, want := range map[string]string{"https": "200", "http": "301"} {
		if got := answerTo(behind, "GET /x\nFrom: 10.0.0.1:1\nX-Forwarded-Proto: "+scheme); got[:3] != want {
			t.Errorf("%s behind a proxy: %s", scheme, got)
		}
	}
}

func TestDenyingWhatIsMissing(t *testing.T) {
	t.Parallel()
	h := ruledSite(t, `web.rule = [
		{ path = "/assets/**", headers = { Cache-Control = "max-age=9" } },
		{ path = "/assets/v1/*", rewrite = "/assets/$1" },
		{ path = ["/assets", "*.php"], deny = 404, if_missing = true },
		{ path = "/**", except = "/route", rewrite = "/index.php?id=$1", if_missing = true },
	]`, "public/index.php", "public/assets/a.js")

	expect(t, h, map[string]string{
		"GET /assets/a.js": "max-age=9", "GET /assets/no.js": "404", "GET /assets/no.css": "!max-age",
		"GET /assets/v1/a.js": "200 public/assets/a.js", "GET /assets/v1/no.js": "404",
		"GET /no.php": "404", "GET /": "200 ran", "GET /route": "200 ran", "GET /index.php": "200 ran",
	})
}

func TestARuleCachesNothingPersonal(t *testing.T) {
	t.Parallel()
	h := ruledSite(t, `web.rule = [
		{ path = "/a", headers = { Cache-Control = "max-age=9" } },
		{ path = "/b", headers = { Expires = "Thu, 01 Jan 2037 00:00:00 GMT" } },
		{ path = "/c", headers = { CDN-Cache-Control = "max-age=9" } },
		{ path = ["/d", "/e"], headers = { Surrogate-Control = "max-age=9" } },
		{ path = "/e", allow = "192.0.2.1" },
	]`, "public/index.php")

	const cookie = "\nWant: Set-Cookie: a=1"
	expect(t, h, map[string]string{
		"GET /a\nStatus: 301": "max-age", "GET /a\nStatus: 302": "!max-age", "GET /a\nStatus: 307": "!max-age",
		"GET /b\nStatus: 303": "!Expires", "GET /b" + cookie: "Cache-Control: private\n",
		"GET /c": "max-age", "GET /c" + cookie: "!max-age", "GET /d" + cookie: "!max-age", "GET /e": "!max-age",
	})
}

// accelRunner has the file of its query sent, as the front does for X-Accel-Redirect.
type accelRunner struct{ *Accel }

func (a accelRunner) Run(w http.ResponseWriter, r *http.Request, _, _ string) {
	a.Send(w, r, http.Header{AccelRedirect: {r.URL.RawQuery}, "Cache-Control": {"public"}})
}

func TestAScriptMaySendADeniedFile(t *testing.T) {
	t.Parallel()
	h := ruledSite(t, `web.rule = [{ path = "/files/**", deny = 404 }, { path = "/get", allow = "192.0.2.1" }]`,
		"public/index.php", "public/files/a.txt")
	h.php = accelRunner{NewAccel(map[string]string{"/files/": h.path("/files")}, discard())}

	got := answerTo(h, "GET /get?/files/a.txt")
	if !strings.HasPrefix(got, "200 public/files/a.txt") || !strings.Contains(got, "Cache-Control: private\n") {
		t.Error(got)
	}
}

func TestWithoutItsUsersARuleAdmitsNobody(t *testing.T) {
	t.Parallel()
	h := ruledSite(t, `web.rule = [{ auth = "missing" }]`, "public/index.php")
	var log bytes.Buffer
	h.log = slog.New(slog.NewTextHandler(&log, nil))

	expect(t, h, map[string]string{"GET /a\n" + annsLogin: "500", "GET /b\n" + annsLogin: "!missing"})
	if strings.Count(log.String(), "missing: no such file") != 1 {
		t.Errorf("the log must name the file once:\n%s", &log)
	}
}

type idleRunner struct{}

func (idleRunner) Run(w http.ResponseWriter, _ *http.Request, _, _ string) {
	w.WriteHeader(http.StatusOK)
}

// BenchmarkRules is the handler's own time for a route. make bench-rules measures whole pages.
func BenchmarkRules(b *testing.B) {
	twenty, err := os.ReadFile("../../bench/web/rules.toml")
	if err != nil {
		b.Fatal(err)
	}
	h := ruledSite(b, string(twenty), "public/index.php")
	h.php = idleRunner{}

	r := written("GET /products/blue-shoes?size=42")
	for i, set := range []*rules.Set{nil, h.Rules} {
		h.Rules = set
		b.Run(fmt.Sprintf("rules=%d", 20*i), func(b *testing.B) {
			for b.Loop() {
				h.ServeHTTP(&httptest.ResponseRecorder{}, r)
			}
		})
	}
}
