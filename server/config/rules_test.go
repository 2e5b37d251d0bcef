package config

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func withRules(text string, o Options) (*Config, error) {
	o.File, o.Dir, o.Env = "f", "/srv/shop", vars{}.lookup
	return build(o, &document{name: "f", data: []byte(text)})
}

// The last line of each rule is at fault.
func TestRulesThatAreRefused(t *testing.T) {
	t.Parallel()
	const deny = "deny = true\n"
	for text, want := range map[string]string{
		"":                                      "does nothing",
		deny + "paht = '/a'":                    `did you mean "path"?`,
		deny + "path = []":                      "must not be empty",
		deny + "path = 7":                       "must be a string in quotes, or a list",
		deny + "path = ['/a',\n'private/**']":   `has "private/**", but a pattern is the path of a URL`,
		deny + "path = '^/a$'":                  "belongs in regex",
		deny + "path = '/a?b=1'":                "only the path",
		deny + "path = '/a%20b'":                `write "/a b"`,
		deny + "path = '/a//b'":                 `write "/a/b"`,
		deny + "path = '/a/**, /b/**'":          "as a list",
		deny + "path = '/{a,*}'":                "inside each other",
		deny + "path = '/public/private/**'":    `write "/private/**"`,
		deny + "path = '/srv/shop/public/a'":    `write "/a"`,
		deny + "except = ''":                    "a pattern is",
		deny + "regex = '^/(?!a)'":              "no look-ahead",
		deny + "path = '/a'\nregex = 'a'":       "in one rule with path",
		deny + "host = 'shop.example:8080'":     "without scheme and port",
		deny + "method = 'GET, POST'":           "one method",
		"php = false\nif_missing = true":        "needs redirect, rewrite or deny",
		deny + "regex = '^data/'":               "write ^/",
		deny + "regex = '(?i)^(data|conf)/'":    "write ^/",
		deny + "regex = '^$'":                   "write ^/",
		deny + `regex = '~* \.sql$'`:            "nginx's operator",
		deny + "regex = '^~ /data'":             "nginx's operator",
		deny + "regex = '*.sql'":                "belongs in path",
		deny + "regex = '/data/**'":             "belongs in path",
		deny + "regex = '(a'":                   "syntax: missing closing",
		deny + "path = '/data/.*'":              `write "/a/**"`,
		deny + "path = '/data/(.*)'":            `write "/a/**"`,
		deny + "except = '/data/.+'":            `write "/a/**"`,
		"allow = '::1'\ndeny = true":            "already refuses",
		"auth = 'users'\ndeny = true":           "already refuses",
		"deny = ['10.0.0.1']":                   "may pass in allow",
		"rewrite = '/a'\nstatus = 503":          "http_response_code(503)",
		"redirect = '/y permanent'":             `remove "permanent"`,
		"rewrite = '/y [L,QSA]'":                "takes no flag",
		"headers = { A = '$http_origin' }":      "no variables",
		"headers = { A = 'https://$host' }":     "no variables",
		"headers = { expires = '30d' }":         "max-age=2592000",
		deny + "realm = 'a'":                    "needs auth",
		"deny = false":                          "must be true, 403, 404 or 410",
		"deny = 500":                            "must be true, 403, 404 or 410",
		"status = 301":                          "without redirect",
		"redirect = '/a'\nstatus = 200":         "of a redirect",
		"redirect = 'shop.example'":             "must be a path",
		"redirect = '//shop.example'":           "must be a path",
		"regex = '(a)'\nredirect = 'http://$1'": "no variable but $host",
		"path = '/a/*'\nredirect = '/$2'":       "has $2",
		"redirect = '/$request_uri'":            "the variables are",
		"redirect = 'https://$hostname/'":       "no variable but $host",
		"redirect = '/a$query'":                 "after a ?",
		"redirect = '/100%'":                    "%25",
		"rewrite = 'https://shop.example/'":     "a path of this site",
		"rewrite = '/../a'":                     "a path of this site",
		"headers = { 'A:' = '1' }":              "not the name of a header",
		`headers = { A = "1\r\nB: 2" }`:         "not one line",
		"headers = { content-length = '1' }":    "only the server",
		"headers = { A = '1', a = '2' }":        "in other letters",
		"[web.rule.headers]\nA = '1'\nB = 2":    "must be a string",
		"allow = []":                            "must not be empty",
		"allow = 'office.example'":              "an entry is an address",
		"allow = '10.1.2.3/8'":                  `write "10.0.0.0/8"`,
		"allow = '::1'\nsatisfy = 'any'":        "needs both",
		"auth = ''":                             "auth must",
		"auth = 'public/users'":                 "can download",
	} {
		_, err := withRules("[[web.rule]]\n"+text, Options{})
		line := fmt.Sprintf("f:%d:", len(strings.Split(strings.TrimSpace("header\n"+text), "\n")))
		got := fmt.Sprint(err)
		if !errors.Is(err, ErrInvalid) || !strings.HasPrefix(got, line) || !strings.Contains(got, want) {
			t.Errorf("%q: want %s and %q in\n%v", text, line, want, err)
		}
	}

	for text, want := range map[string]string{
		"[web.rule]\n" + deny:                      "write [[web.rule]]",
		"[[web.rules]]\n" + deny:                   "write [[web.rule]]",
		"[[web.rule]]\nrewrite = '/a'\n" + deny:    "both deny and rewrite",
		"[[web.rule]]\nprocesses = 4\n" + deny:     "it belongs in",
		strings.Repeat("[[web.rule]]\n"+deny, 8e3): "may take 96",
	} {
		if _, err := withRules(text, Options{}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.40q: want %q in\n%.300v", text, want, err)
		}
	}
}

func TestTheOrderOfRulesIsAChange(t *testing.T) {
	t.Parallel()
	const a, b = "[[web.rule]]\ndeny = 404\n", "[[web.rule]]\ndeny = 410\n"
	want := []string{`[[web.rule]] "1" deny: php`, `[[web.rule]] "2" deny: php`}
	if got := changed(parsed(t, a+b, nil), parsed(t, b+a, nil)); !slices.Equal(got, want) {
		t.Errorf("%q", got)
	}
	if got := changed(parsed(t, a, nil), parsed(t, "# moved down\n"+a, nil)); len(got) > 0 {
		t.Errorf("%q", got)
	}
}

func TestOtherCommandsNeedNoVariableOfARule(t *testing.T) {
	t.Parallel()
	const text = "[[web.rule]]\nallow = ['${OFFICE}']\n"
	if c, err := withRules(text, Options{Unset: true}); err != nil || c.Web.RulesUnknown == nil {
		t.Errorf("%+v, %v", c, err)
	}
	if _, err := withRules(text, Options{}); err == nil {
		t.Error("a node would start without the rule")
	}
}

func TestRulesAreCheckedAgainstTheFiles(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	if err := os.MkdirAll(filepath.Join(dir, "public"), 0o700); err != nil {
		t.Fatal(err)
	}
	for text, want := range map[string]string{
		"auth = 'users'":                        "f:2:8: [[web.rule]] auth must be an htpasswd file",
		"path = '/public/**'\nredirect = '/$1'": "<nil>",
	} {
		if err := os.WriteFile(filepath.Join(dir, "f"), []byte("[[web.rule]]\n"+text), 0o600); err != nil {
			t.Fatal(err)
		}
		_, err := Check(Options{File: "f", Dir: dir, Env: vars{"POGOD_DATA_DIR": "/tmp"}.lookup})
		if !strings.HasPrefix(fmt.Sprint(err), want) {
			t.Errorf("%q: %v", text, err)
		}
	}
}

func TestTheExamplesOfRulesLoad(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"rules.md", "guards.md"} {
		guide, err := os.ReadFile("../../docs/" + name)
		if err != nil {
			t.Fatal(err)
		}
		for _, rest := range strings.Split(string(guide), "```toml\n")[1:] {
			example, _, _ := strings.Cut(rest, "```")
			if c := parsed(t, example, nil); len(c.Web.Rules) == 0 {
				t.Errorf("%s has no rule in\n%s", name, example)
			}
		}
	}
}

func TestAFileOfUsersIsFoundInTheRootThroughLinks(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	if err := errors.Join(
		os.MkdirAll(dir+"/wiki/.well-known", 0o700), os.Symlink("wiki", dir+"/public"),
		os.WriteFile(dir+"/wiki/users", nil, 0o600), os.WriteFile(dir+"/wiki/.users", nil, 0o600),
		os.WriteFile(dir+"/wiki/.well-known/users", nil, 0o600), os.Symlink("wiki/users", dir+"/link"),
	); err != nil {
		t.Fatal(err)
	}

	for file, refused := range map[string]bool{
		"wiki/users": true, "link": true, "public/.well-known/users": true, "wiki/.users": false, "users": false,
	} {
		o := Options{File: "f", Dir: dir, Env: vars{"POGOD_DATA_DIR": "/d"}.lookup}
		_, err := build(o, &document{name: "f", data: []byte("[[web.rule]]\nauth = '" + file + "'")})
		if (err != nil) != refused || refused && !strings.Contains(err.Error(), "can download") {
			t.Errorf("%s: %v", file, err)
		}
	}
}
