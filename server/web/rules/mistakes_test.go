package rules

import (
	"fmt"
	"strings"
	"testing"
)

func TestUnusualRulesAreNoMistakes(t *testing.T) {
	t.Parallel()
	for _, r := range []Rule{
		{Deny: 403, Path: []string{
			"/.*", "**/.*", "/composer.*", "*.{sql}", "/{a,b}/*.{c,d}", "/a{,.bak}", "*,v", "*.c,v", "*.php;*", "*;*",
			"/**/..;/**", "/a,b.html", "/min/a.js,b.js", "/img/w_*,h_*", "/wiki/Special:*", "/wiki/:Category",
			"/_media/:wiki:logo.png", "/v1/jobs:cancel", "/$metadata", "/@*", "/~ann", "*~", "/my files", "/error 404",
			"/a (1).pdf", "/Mercury_(planet)", "/c++", "/100%", "*<script>*", "/ü", "/*.tar.{gz,bz2}", "/{a.b,c..d}",
			"/lib/*path.js",
		}},
		{Deny: 403, Regex: []string{
			`/admin/`, `/\.git/`, `/\.(git|svn)/`, `/.*\.php/`, `/user/s`, `/assets/ui`, `/a/b/i`, `\/admin\/`, `/`, `//`,
			`^`, `$`, `^/$`, `(^|/)a`, `(^|-)a`, `^/?a`, `(/|$)`, `^/a(/|$)`, `^/a$|^/b$`, `^vendor/|/vendor/`, `^$|^/a`, `(?m)^a$`,
			`~$`, `~`, `#.*#`, `#[^/]*#$`, `~$|\.bak|~`, `~ann|~sue`, `^/~\w+`, `~(/|$)`, `@.*@`, `%.*%`, `%2e%`,
			`%2e%2e`, `%00`, `%25`, `%20`, `%c0%ae`, `%[0-9a-f]{2}`, `\.\./`, `\\`, `\.\.\\`, `\?`, `[?#]`, `<\?php`,
			`^/colou?r`, `\x00`, `\n`, `\s$`, ` $`, `^/my files/`, `^/docs/c#/`, `https?://`, `^/go/https://a\.example/`,
			`\$\{jndi:`, `/{{.*}}`, `^/\{id\}`, `^/\p{Lu}`, `^/\x{41}`, `^/a{2,3}`, `/{2,}`, `\.{2}`, `\.{2,3}`, `^/[/{id}]`,
			`^/\Q/{id}\E`, `^/[[:alpha:]]+`, `^/(?:a|b)`, `^/(?P<id>\d+)`, `^/admin/*$`, `^/*admin`, `^/*\.git`, `/*.sql$`,
			`\badmin\b`, `\Badmin`, `(?i)^/ADMIN`, `^/[^\x00-\x7f]`, `^/a,b`, `^/vitamin [A-D]`, `/Files /`, `$^`,
			`[#]admin#`, `[~]\.sql$`, `^/a[?]b=`, `^/my[%]20files`, `^/users/[{]id}`, `^/users/[:]id`, `^/admin[ ]`,
			`(?:#.*#|\.(?:bak|in[ci]|sw[op])|~)$`, `\..*/.*\.php$`, `(?:^\.|/\.)`, `^/admin\$`, `\.php($|/)`,
			`/\.(git|svn|cache|log)/`,
		}},
		{Deny: 403, Method: []string{
			"get", "PROPFIND", "PURGE", "BAN", "TRACK", "M-SEARCH", "VERSION-CONTROL", "QUERY", "UPDATE", "READ", "BATCH",
			"ANY", "ANY",
		}},
		{Deny: 403, Host: []string{"localhost", "default", "_a.example", "_."}},
		{Deny: 403, Except: []string{"/up", "/users/*/avatar", "/{:}id", "*.a,*{.}b"}},
		{Redirect: "/a", Path: []string{"/a,", "/a;", `/a"`, "/a\u200b"}},
		{Redirect: "/$1 $2", Regex: []string{`^/(.*)%20(.*)`, `^/(my)%20(files)`, `^/(a)(b) `}},
	} {
		if err := r.Check(); err != nil {
			t.Error(err)
		}
		for _, mistake := range r.Mistakes() {
			t.Error(mistake)
		}
	}
}

func TestMistakesBesideDenials(t *testing.T) {
	t.Parallel()
	for want, r := range map[string]Rule{
		`except has "/hooks/{id}", but`:     {Auth: "users", Except: []string{"/hooks/{id}"}},
		`except_routes has "/hooks/:id", b`: {Auth: "users", ExceptRoutes: []string{"/hooks/:id"}},
		`write "^/admin"`:                   {Allow: []string{"::1"}, Regex: []string{"#^/admin#"}},
		"as a list":                         {NoPHP: true, Path: []string{"*.php,*.phtml"}},
		`write '\.css$'`:                    {Headers: map[string]string{"A": "1"}, Regex: []string{`/\.css$/`}},
		"doubled slashes":                   {Redirect: "/$1/$2", Regex: []string{`^/(.*)//(.*)`}},
		`write "/a.php?p=$1"`:               {Rewrite: `/a.php?p=\1`, Regex: []string{`^/a/(.*)`}},
	} {
		if got := fmt.Sprint(r.Mistakes()); r.Check() != nil || !strings.Contains(got, want) {
			t.Errorf("want %s in %s, %v", want, got, r.Check())
		}
	}
}

func TestOnlyAMisspeltRedirectIsNamed(t *testing.T) {
	t.Parallel()
	for target, want := range map[string]string{ // "": it is right
		"/news/**":                  `write "/news/$1"`,
		"/news/*":                   `write "/news/$1"`,
		`/news/\1`:                  `write "/news/$1"`,
		"/news/(.*)":                `write "/news/$1"`,
		"/news/:splat":              `write "/news/$1"`,
		"/news/{slug}":              `write "/news/$1"`,
		"/news/{re.blog.1}":         `write "/news/$1"`,
		"/news/$1;":                 `write "/news/$1"`,
		"/news/$1 301":              `write "/news/$1"`,
		"/news?p=**":                `write "/news?p=$1"`,
		"https://$host/news/*":      `write "https://$host/news/$1"`,
		"https://b.example/a{uri}":  "write $path",
		"/news/{year}/{slug}":       "write $1 to $9",
		"/news/$1":                  "",
		"/news/%2A%2A":              "",
		"/search?q=*":               "",
		"/search?q=*:*&from=a:b":    "",
		"/wiki/:start":              "",
		"/pay?id={SESSION_ID}":      "",
		"/app#/news/:id":            "",
		"https://b.example/web/*/a": "",
		"https://b.example/*/$1":    "",
	} {
		r := Rule{Path: []string{"/blog/**"}, Redirect: target}
		if said := fmt.Sprint(r.Mistakes()); r.Check() != nil || !strings.Contains(said, want) || want == "" && said != "[]" {
			t.Errorf("%s: want %q in %s", target, want, said)
		}
	}
}
