package web

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"pogod/internal/testseed"
)

// In this site, whatever has "secret" in its name on the disk must not be sent or run.
var guardedFiles = []string{
	"public/index.php", "public/open/a.txt", "public/open/tool.php", "public/open/b.js",
	"public/private/secret.txt", "public/private/secret.txt.gz", "public/private/secret.php",
	"public/private/deep/secret.txt", "public/secret.sql", "public/secret.sql.gz", "public/secret.sql.br",
	"public/secret.sql.zst", "public/secret.php", "public/secret1/index.php", "public/secret2/index.html",
	"public/uploads/secret.php", "public/uploads/secret/index.php", "public/line\nbreak/secret.sql",
	"volume/secret.txt", "vault/secret.txt", "shared/secret.php",

	"public/door -> private",
	"public/open/door -> ../door",
	"public/open/far -> APP/public/private/deep",
	"public/open/file.txt -> ../secret.sql",
	"public/open/run.php -> ../uploads/secret.php",
	"public/open/b.js.gz -> ../private/secret.txt.gz",
	"public/open/index.html -> ../private/secret.txt",
	"public/open/up -> ..",
	"public/private/out -> ../../volume",
	"public/open/through -> ../private/out",
	"outside/back -> ../public/private",
	"public/around -> ../outside/back",
	"public/vault -> ../vault",
	"public/beside -> ../vault",
	"public/media -> ../shared",
	"public/pictures -> media",
}

// guardedPaths reach them, or the route /admin, if there are no guards.
var guardedPaths = []string{
	"/private/secret.txt", "/private/secret.txt.gz", "/private/secret.php", "/private/deep/secret.txt", "/secret.sql",
	"/secret.sql.gz", "/secret.sql.br", "/secret.sql.zst", "/secret.php", "/secret.php/a.txt", "/secret1/",
	"/secret2/", "/uploads/secret.php", "/uploads/secret.php/a.png", "/uploads/secret/", "/line\nbreak/secret.sql",
	"/door/secret.txt", "/door/secret.php", "/open/door/secret.txt", "/open/far/secret.txt", "/open/file.txt",
	"/open/run.php", "/open/b.js", "/open/", "/open/up/secret.sql.gz", "/open/through/secret.txt",
	"/around/secret.txt", "/vault/secret.txt", "/beside/secret.txt", "/media/secret.php", "/pictures/secret.php",
	"/admin", "/index.php/admin", "/index.phpadmin",
}

const rewrites = `
	{ path = "/go/**", rewrite = "/$1" },
	{ regex = '^/maybe(/.*)', rewrite = "$1", if_missing = true },
`

// guards has GUARD in place of an action.
const guards = `
	{ path = ["/private/**", "/vault/", "*.sql", "/secret.php", "/secret1/index.php", "/admin"], GUARD },
	{ regex = '^/secret2/.+html$', GUARD },
	{ path = ["/uploads/**", "/media/**"], php = false },
`

// respell returns a request for a path in another spelling.
func respell(random *rand.Rand, p string) string {
	pick := func(choices ...string) string { return choices[random.IntN(len(choices))] }
	p = pick("", "", "", "/go", "/maybe", "/open/up", "/go/open/up") + p

	var b strings.Builder
	for i, c := range []byte(p) {
		switch {
		case c == '/' && random.IntN(3) == 0:
			b.WriteString(pick("//", "/./", "/x/../", "/%2e/", "/open/%2E%2e/", "/%2F", "/x%2f..%2F", "/a.php/../"))
		case c == '\n', i > 0 && random.IntN(8) == 0:
			fmt.Fprintf(&b, pick("%%%02x", "%%%02X"), c)
		default:
			b.WriteByte(c)
		}
	}
	end := pick("", "", "", "", "", "/", "/.", "/x/..", "/a.css", "?a", "?/../a", "#", "#/../a", "%00", "%20", ".")
	return pick("GET ", "GET ", "GET ", "POST ") + pick("", "", "http://shop.example") + b.String() + end +
		pick("", "\nAccept-Encoding: gzip, br", "\nAccept-Encoding: gzip")
}

// leaks reports whether the answer to a request comes from a secret.
func leaks(h *Handler, request string) bool {
	first, _, _ := strings.Cut(answerTo(h, request), "\nAccept-Ranges")
	script, ran := strings.CutPrefix(first, "200 ran ")
	if !ran {
		return strings.HasPrefix(first, "200") && strings.Contains(first, "secret")
	}
	if script, _, _ = strings.Cut(script, "|"); script != "/index.php" {
		return strings.Contains(script, "secret") || strings.HasSuffix(script, "/run.php")
	}

	// The index script routes as Laravel does.
	u := written(request).URL
	route := u.Path
	if strings.Contains(u.RawPath, "#") {
		route, _, _ = strings.Cut(route, "#")
	}
	return strings.Trim(strings.TrimPrefix(route, "/index.php"), "/") == "admin"
}

func TestNoSpellingPassesAGuard(t *testing.T) {
	t.Parallel()
	open := ruledSite(t, "web.rule = ["+rewrites+"]", guardedFiles...)
	var guarded []*Handler
	for _, list := range []string{
		rewrites + strings.ReplaceAll(guards, "GUARD", "deny = true"),
		strings.ReplaceAll(guards, "GUARD", `auth = "users"`) + rewrites,
		rewrites + strings.ReplaceAll(guards, "GUARD", `allow = "10.0.0.0/8"`),
	} {
		h := ruledSite(t, "web.rule = ["+list+"]", guardedFiles...)
		guarded = append(guarded, h)
		expect(t, h, map[string]string{
			"GET /open/up/open/a.txt": "200 public/open/a.txt", "GET /go/open/tool.php": "200 ran /open/tool.php",
			"GET /open/b.js\nAccept-Encoding: gzip": "200 public/open/b.js\n",
		})
	}

	random := rand.New(rand.NewPCG(testseed.Or(57), 2))
	for _, p := range guardedPaths {
		reached := 0
		for i := range 150 {
			request := respell(random, p)
			if leaks(open, request) {
				reached++
			}
			if h := guarded[i%len(guarded)]; leaks(h, request) {
				t.Errorf("%q passes:\n%s", request, answerTo(h, request))
				break
			}
		}
		if reached < 5 && !t.Failed() {
			t.Errorf("only %d spellings reach %q without guards, so they show little", reached, p)
		}
	}
}
