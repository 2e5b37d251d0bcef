package audit

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"pogod/server/config"
	"pogod/server/web/htaccess"
)

// audited writes an application, and returns its warnings, a line each. A text that begins with "-> " makes a link.
func audited(t *testing.T, toml string, files map[string]string) (said string) {
	t.Helper()
	dir, w := application(t, toml, files)
	report := Pages(t.Context(), w)
	for _, w := range append(report.Htaccess, report.Scripts...) {
		said += w.Text + "; " + w.Advice + "\n"
	}
	return strings.ReplaceAll(said, dir+"/", "")
}

// gaps is like audited, but returns where the rules alone would leave a guard open.
func gaps(t *testing.T, toml string, files map[string]string) (said string) {
	t.Helper()
	_, w := application(t, toml, files)
	tree := htaccess.Walk(t.Context(), w.Root)
	for _, f := range tree.Files {
		for _, g := range f.Guards {
			if gap := NewFinder(w, tree).Gap(g); gap != nil {
				said += fmt.Sprintf("%s, but %s\n", g.Kind, gap)
			}
		}
	}
	return said
}

func application(t *testing.T, toml string, files map[string]string) (dir string, w *config.Web) {
	t.Helper()
	dir = t.TempDir()
	files["public/index.php"], files[config.DefaultFile] = "", "[web]\n"+toml
	for name, text := range files {
		path := filepath.Join(dir, name)
		err := os.MkdirAll(filepath.Dir(path), 0o700)
		if target, isLink := strings.CutPrefix(text, "-> "); err == nil && isLink {
			err = os.Symlink(target, path)
		} else if err == nil {
			err = os.WriteFile(path, []byte(text), 0o600)
		}
		if err != nil {
			t.Fatal(err)
		}
	}

	noEnv := func(string) (string, bool) { return "", false }
	c, err := config.Load(config.Options{File: filepath.Join(dir, config.DefaultFile), Dir: dir, Env: noEnv})
	if err != nil {
		t.Fatal(err)
	}
	return dir, &c.Web
}

func TestWhichRulesCoverAFile(t *testing.T) {
	t.Parallel()
	const (
		denied  = "Require all denied"
		noPHP   = "php_flag engine off"
		login   = "AuthType Basic\nAuthUserFile /users\nRequire valid-user"
		unclear = "RewriteCond %{HTTP_REFERER} !shop\nRewriteRule .* - [F]"
		rule    = "[[web.rule]]\n"
		deny    = rule + "deny = true\n"
		whole   = deny + "path = '/data/**'\n"
		served  = `"/data/note.txt" is served`
		runs    = `"/data/tool.php" runs`
	)
	for _, c := range []struct{ htaccess, toml, want string }{
		{denied, "", served},
		{denied, whole, ""},
		{denied, rule + "deny = 404\nregex = '^/data/'", ""},
		{denied, deny + "path = '*.txt'", runs},
		{denied, deny + "regex = '^/data/[^/]*$'", `a file "/data/example/example.txt" would be served`},
		{denied, whole + "except = '/data/note.txt'", served},
		{denied, whole + "method = 'GET'", runs},
		{denied, whole + "host = 'a.example'", served},
		{denied, "domains = ['a.example']\n" + whole + "host = 'a.example'", ""},
		{denied, "domains = ['a.example', 'b.example']\n" + whole + "host = 'a.example'", served},
		{denied, rule + "php = false", served},
		{denied, rule + "auth = 'users'", served},
		{denied, rule + "status = 503", served},
		{denied, whole + "if_missing = true", served},

		{noPHP, "", runs},
		{noPHP, rule + "path = '/data/'\nphp = false", ""},
		{noPHP, "scripts = ['index.php']", ""},
		{noPHP, "scripts = []", ""},
		{noPHP, "worker = 'worker.php'", ""},
		{login, rule + "allow = '10.0.0.1'", served},
		{login, rule + "path = '/data/'\nauth = 'users'", ""},
		{"Require ip 10.0.0.1", rule + "path = '/data/'\nallow = '10.0.0.1'", ""},

		{"<Files *.sql>\n" + denied, "", `a file "/data/example.sql" would be served`},
		{`<FilesMatch "(?i)^.*?\.log">` + "\n" + denied, "", `a file "/data/example.log" would be served`},
		{`<FilesMatch "^\w*\.log$">` + "\n" + denied, "", `a file "/data/x.log" would be served`},
		{"<Files *.sql>\n" + denied, deny + "path = '*.sql'", ""},
		{"<FilesMatch \"^\\.|\\.bak$\">\n" + denied, "", ""}, // never served
		{"<Limit PUT>\n" + denied, "", runs},

		{"RewriteRule ^note index.php", "", served},
		{"RewriteRule ^note index.php", rule + "path = '/data/**'\nrewrite = '/index.php'", ""},
		{"RewriteRule ^blog/ index.php", "", ""},
		{"RewriteCond %{HTTP_HOST} ^a\nRewriteRule ^note index.php", "", served},
		{"RewriteRule ^note / [R]", "", "hides files behind a redirect"},
		{"RewriteRule ^note / [R]", rule + "redirect = 'https://$host$path'", served},
		{"RewriteRule ^note / [R]", rule + "path = '/data/**'\nredirect = '/'", ""},
		{"RewriteRule ^gone / [R]", "", ""},

		{unclear, "", served},
		{unclear, deny + "path = '/other/'\n" + deny + "path = '*.txt'\n" + rule + "auth = 'users'", runs},
		{unclear, whole, ""},
	} {
		if !strings.HasPrefix(c.toml, "scripts") {
			c.toml = "scripts = ['/']\n" + c.toml
		}
		got := gaps(t, c.toml, map[string]string{
			"public/data/.htaccess": c.htaccess, "public/data/note.txt": "", "public/data/tool.php": "",
		})
		if (got == "") != (c.want == "") || !strings.Contains(got, c.want) {
			t.Errorf("%s\n%s\n got %s\nwant %s", c.htaccess, c.toml, got, c.want)
		}
	}
}

func TestARuleCoversAFolderUnderItsOtherNames(t *testing.T) {
	t.Parallel()
	files := map[string]string{"public/data/.htaccess": "Deny from all", "public/data/a": "", "public/old": "-> data"}
	if got := gaps(t, "", files); strings.Count(got, "\n") != 2 {
		t.Error(got)
	}
	if got := gaps(t, "[[web.rule]]\npath = '/data/'\ndeny = true", files); got != "" {
		t.Error(got)
	}
}

func TestTokensOfACertificateAuthorityAreNoGap(t *testing.T) {
	t.Parallel()
	files := map[string]string{"public/.htaccess": "Deny from all", "public/.well-known/acme-challenge/abc": ""}
	if got := gaps(t, "[[web.rule]]\ndeny = true", files); got != "" {
		t.Error(got)
	}
}

// It has each kind of line that the files of Laravel and Symfony have.
const frontController = `DirectoryIndex index.php
<IfModule mod_negotiation.c>
    Options -MultiViews -Indexes
</IfModule>
<IfModule mod_rewrite.c>
    RewriteEngine On
    RewriteCond %{HTTP:Authorization} .+
    RewriteRule ^ - [E=HTTP_AUTHORIZATION:%0]
    RewriteCond %{ENV:REDIRECT_STATUS} =""
    RewriteRule ^index\.php(?:/(.*)|$) %{ENV:BASE}/$1 [R=301,L]
    RewriteCond %{REQUEST_FILENAME} -f
    RewriteRule ^ - [L]
    RewriteRule ^ index.php [L]
</IfModule>
<IfModule !mod_rewrite.c>
    RedirectMatch 307 ^/$ /index.php/
</IfModule>
`

func TestAFrameworkGetsNoWarning(t *testing.T) {
	t.Parallel()
	got := audited(t, "", map[string]string{
		"artisan": "", "public/.htaccess": frontController, "public/storage": "-> ../storage/app/public",
		"storage/app/public/.htaccess": "php_flag engine off", "storage/app/public/a.php": "",
	})
	if got != "" {
		t.Error(got)
	}
}

func TestScriptsThatNameNothing(t *testing.T) {
	t.Parallel()
	for entry, want := range map[string]string{
		"admin.php": "", "/admin.php": "", "./a*": "", "tools/": "", "*/a.php": "", "/": "",
		"public/admin.php": `write "admin.php"`, "public/tools/": `write "tools/"`,
		"Admin.php": "correct or remove", "admin/": "correct or remove", "t*": "correct or remove",
	} {
		files := map[string]string{"public/admin.php": "", "public/tools/a.php": ""}
		got := audited(t, "scripts = ['"+entry+"']", files)
		if (got == "") != (want == "") || !strings.Contains(got, want) {
			t.Errorf("%s: %s", entry, got)
		}
	}
}

func TestScriptsThatDoNotRunByDefaultAreNamed(t *testing.T) {
	t.Parallel()
	const named = `and not "/admin/a.php", "/uploads/a.php"; list those that visitors need, but no folder for uploads: ` +
		`scripts = ["*.php", "admin/*.php"]`
	for toml, want := range map[string]string{
		"": named, "scripts = ['*.php']": "", "worker = 'w.php'": "", "index = 'admin/a.php'": `and not "/uploads/a.php";`,
		"[[web.rule]]\nauth = 'users'": named, "[[web.rule]]\npath = '/uploads/'\nphp = false": `not "/admin/a.php";`,
	} {
		got := audited(t, toml, map[string]string{"public/a.php": "", "public/admin/a.php": "", "public/uploads/a.php": ""})
		if (got == "") != (want == "") || !strings.Contains(got, want) {
			t.Errorf("%s: %s", toml, got)
		}
	}
}

func TestOnlyDenialsThatAreNotAppliedAreNamed(t *testing.T) {
	t.Parallel()
	text := "<Files *.sql>\nRequire all denied\n</Files>\n"
	for i := range maxPerFile + 3 {
		text += fmt.Sprintf("<Files *.x%d>\nRequire user ann\n</Files>\n", i)
	}
	got := strings.Split(audited(t, "[[web.rule]]\npath = '*.x0'\ndeny = true", map[string]string{
		"public/.htaccess": text, "public/dump.sql": "",
	}), "\n")

	if len(got) != maxPerFile+2 || !strings.HasPrefix(got[0], "public/.htaccess:8 keeps some requests out") ||
		!strings.Contains(got[0], "*.x1") || !strings.Contains(got[maxPerFile], "does not apply: 2") {
		t.Errorf("%q", got)
	}
}

func TestARuleThatRefusesTheIndexByAccident(t *testing.T) {
	t.Parallel()
	for rule, warned := range map[string]bool{
		"path = '*.php'\ndeny = 404":                        true,
		"regex = 'php$'\nphp = false":                       true,
		"path = '*.php'\ndeny = 404\nexcept = '/index.php'": false,
		"path = '*.php'\ndeny = 404\nif_missing = true":     false,
		"path = '*.php'\ndeny = 404\nhost = 'cdn.example'":  false,
		"path = '*.php'\nallow = '::1'":                     false,
		"path = '/uploads/'\nphp = false":                   false,
		"path = '/**'\ndeny = true":                         false,
		"deny = true":                                       false,
	} {
		got := audited(t, "[[web.rule]]\n"+rule, map[string]string{})
		if strings.Contains(got, "[web] scripts") != warned {
			t.Errorf("%q: %s", rule, got)
		}
	}
}
