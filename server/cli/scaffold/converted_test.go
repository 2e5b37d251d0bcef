package scaffold

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"pogod/server/config"
)

// siteWith returns an application with an index script, more files, and an .htaccess in its root.
func siteWith(t *testing.T, htaccess, names string) string {
	t.Helper()
	files := emptyFiles("public", "index.php "+names)
	files["public/.htaccess"] = htaccess
	return directory(t, files)
}

func unconvertedIn(t *testing.T, dir string) string {
	t.Helper()
	p, err := Look(dir, Listen{}, "")
	if err != nil {
		t.Fatal(err)
	}
	return strings.Join(p.Unconverted, "\n")
}

func TestDenialsStayClosedAndTheSiteOpen(t *testing.T) {
	t.Parallel()
	const no, index, known = "Forbidden", "/index.php", "/.well-known/security.txt"
	for name, c := range map[string]struct {
		htaccess, files string
		answers         map[string]string
		comment         string
	}{
		"a lookahead in one alternative": {
			htaccess: `<FilesMatch "\.(twig|.*sql)(~|\.save)?$|^(\.(?!well-known).*|composer\.json)$">
				Require all denied
				</FilesMatch>
				RewriteRule "/\.|^\.(?!well-known/)" - [F]`,
			files:   "dump.sql composer.json a/b.twig a/b.css",
			answers: map[string]string{"/dump.sql": no, "/composer.json": no, "/a/b.twig": no, "/a/b.css": "/a/b.css"},
		},
		"a lookahead that is left out": {
			htaccess: `RewriteRule ^logs/.*-(?!public) - [F]`,
			answers:  map[string]string{"/logs/a-b": no, "/logs/a-public": no}, comment: "it leaves out a lookahead",
		},
		"lookarounds that are exceptions": {
			htaccess: "RewriteRule ^data/(?!pub) - [F]\n<FilesMatch (?<!manifest)\\.json$>\nDeny from all",
			files:    "data/a data/pub/a a.json manifest.json",
			answers: map[string]string{
				"/data/a": no, "/data/pub/a": "/data/pub/a", "/a.json": no, "/manifest.json": "/manifest.json",
			},
		},
		"a folder that is installed later": {
			htaccess: "RewriteRule ^vendor/.* index.php [L,NC]", answers: map[string]string{"/vendor/a.txt": index + "?"},
		},
		"a rewrite with two patterns": {
			htaccess: "RewriteCond %{REQUEST_URI} ^/data/\nRewriteRule \\.txt$ index.php", files: "data/a.txt data/a.css a.txt",
			answers: map[string]string{"/data/a.txt": index + "?", "/data/a.css": "/data/a.css", "/a.txt": "/a.txt"},
		},
		"a denial within the exception of another": {
			htaccess: "RewriteRule ^up/(?!pub/) - [F]\nRewriteRule ^up/.*\\.php$ - [F]",
			answers:  map[string]string{"/up/pub/a.php": no},
		},
		"a denial that ignores case after one that does not": {
			htaccess: "RewriteRule \\.(sql|log)$ - [F]\nRewriteRule \\.sql$ - [F,NC]",
			answers:  map[string]string{"/a.SQL": no},
		},
		"a redirect over files": {
			htaccess: "RewriteRule ^data/ / [R=301]\nRedirect /index.php /", files: "data/a.txt",
			answers: map[string]string{"/data/a.txt": "Moved Permanently", index: index},
		},
		"filters": {
			htaccess: `RewriteCond %{QUERY_STRING} script [OR]
				RewriteCond %{HTTP_USER_AGENT} ^scanner
				RewriteRule .* - [F]
				RewriteCond %{REQUEST_METHOD} !^(GET|POST|HEAD)$
				RewriteRule .* - [F]
				Order allow,deny
				Allow from all
				Deny from 192.0.2.7`,
		},
		"patterns that look misspelt": {
			htaccess: `RedirectMatch 403 \?author=
				RewriteRule ^up/*\.php$ - [F]
				RewriteRule ^my%20files/\w - [F]
				<FilesMatch "\.(sql,log)$">
				Deny from all`,
			files:   "up/a.php a.sql",
			answers: map[string]string{"/a%3Fauthor=": no, "/up/a.php": "/up/a.php", "/a.sql": "/a.sql", "/a.sql,log": no},
		},
		"names with a dot": {
			htaccess: "<FilesMatch \"^\\.|\\.sql$\">\nDeny from all", answers: map[string]string{"/a.sql": no},
		},
		"scripts but some": {
			htaccess: "RewriteCond %{REQUEST_URI} !/core/[^/]*\\.php$\nRewriteRule ^.+/.*\\.php($|/) - [F]",
			files:    "core/setup.php core/lib/a.php",
			answers:  map[string]string{"/core/setup.php": "/core/setup.php", "/core/lib/a.php": no},
		},
		"an exception that ignores case": {
			htaccess: "<FilesMatch ^_>\nDeny from all\n</FilesMatch>\n<FilesMatch (?i)^_.*\\.png$>\nAllow from all",
			files:    "_a.png _a.txt", answers: map[string]string{"/_a.png": "/_a.png", "/_a.txt": no},
			comment: "except has only",
		},
		"a rewrite over files": {
			htaccess: `RewriteRule (^|/)\.(?!well-known\/) index.php [L]
				RewriteRule ^content/(.*) index.php [L]
				RewriteRule \.md$ error [L]`,
			files: "content/a/b.txt a.md a.css",
			answers: map[string]string{
				"/content/a/b.txt": index + "?", "/content/route": index + "?", "/a.md": index + "?", "/a.css": "/a.css",
			},
		},
		"rewrites for routes": {
			htaccess: "RewriteRule ^about$ index.php\nRewriteRule ^blog/ index.php\nRewriteRule ^(.*)\\.html$ a.php?p=$1",
			answers:  map[string]string{"/about": index + "?", "/blog/a": index + "?", "/a.html": index},
		},
		"a folder at any depth": {
			htaccess: "RedirectMatch 403 ^.*/data/", files: "data/x a/data/x database/x",
			answers: map[string]string{"/data/x": no, "/a/data/x": no, "/database/x": "/database/x"},
		},
		"a path that no file can have": {
			htaccess: "RewriteRule ^admin/$ - [F]", answers: map[string]string{"/admin/": no},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir := siteWith(t, c.htaccess, c.files+" "+known)
			if open := unconvertedIn(t, dir); open != "" {
				t.Fatal(open)
			}

			prepare(t, dir)
			answers(t, dir, c.answers)
			answers(t, dir, map[string]string{"/": index, known: known})
			text, _ := os.ReadFile(filepath.Join(dir, config.DefaultFile)) // answers has read it
			if strings.Contains(string(text), "# This refuses more than Apache does: "+c.comment) != (c.comment != "") {
				t.Errorf("%s", text)
			}
		})
	}
}

func TestADenialWithoutARuleIsNamed(t *testing.T) {
	t.Parallel()
	const cannot = "refuses requests by a condition or a pattern"
	for htaccess, want := range map[string]string{
		"RewriteCond %{HTTP_COOKIE} !member\nRewriteRule ^b/ index.php": ":2 " + cannot,
		"<FilesMatch (a)\\1>\nDeny from all":                            "(no rule)",
		"<Files a.txt>\nRequire user ann":                               "(wider rule)",

		"<FilesMatch ^.(?!ndex).*\\.php$>\nDeny from all":           "closes /index.php, and Apache may serve that",
		"RewriteRule ^a.(?!b) - [F]":                                "closes /a/b.txt",
		"RewriteRule ^a/(.*) index.php?p=$1":                        `a rewrite that a rule cannot repeat, and "/a/b.txt" is`,
		"RewriteCond %{HTTP_HOST} ^a\nRewriteRule ^a/ index.php":    ":2 hides files behind a rewrite",
		"RewriteCond %{REMOTE_ADDR} !^10\\.\nRewriteRule ^a/ / [R]": ":2 hides files behind a redirect",
		strings.Repeat("<Files a>\n</Files>\n", 300):                " was not read",
	} {
		got := unconvertedIn(t, siteWith(t, htaccess, "a/b.txt .well-known/a"))
		if !strings.HasPrefix(got, "public/.htaccess") || !strings.Contains(got, want) {
			t.Errorf("%.80s\n got %s\nwant %s", htaccess, got, want)
		}
	}
}

func TestADoubtfulDenialGetsAWiderRule(t *testing.T) {
	t.Parallel()
	dir := siteWith(t, `RewriteRule ^files/(.*) get.php?name=$1
		<Files *.txt>
		Require user ann
		</Files>
		<FilesMatch ^.(?!ndex).*\.php$>
		Deny from all`, "files/a.png a.txt a.css tool.php")
	prepare(t, dir)
	answers(t, dir, map[string]string{
		"/files/a.png": "/index.php?", "/a.txt": "Forbidden", "/tool.php": "Forbidden", "/a.css": "/a.css",
		"/": "/index.php", "/a/route": "/index.php",
	})
}

func TestAFilterIsListedAsLeftOut(t *testing.T) {
	t.Parallel()
	notes := notesOf(t, siteWith(t, "RewriteCond %{QUERY_STRING} script\nRewriteRule .* - [F]", ""))
	if !strings.Contains(notes, "public/.htaccess:2 refuses some unusual requests") {
		t.Error(notes)
	}
}

func TestASecondListOfAddressesGetsItsOwnRule(t *testing.T) {
	t.Parallel()
	const office = "Require ip 192.0.2\n" // the test's visitor is 192.0.2.1
	for _, admin := range []string{
		"Deny from all\nAllow from 192.0.2.7",
		"<RequireAll>\n" + office + "Require ip 192.0.2.7",
	} {
		dir := directory(t, map[string]string{
			"public/index.php": "", "public/.htaccess": office, "public/admin/.htaccess": admin,
		})
		prepare(t, dir)
		answers(t, dir, map[string]string{"/": "/index.php", "/admin/a": "Forbidden"})
	}
}

func TestASecondFileOfUsersIsNotDropped(t *testing.T) {
	t.Parallel()
	files := directory(t, map[string]string{"staff": users, "admins": users})
	staff, admins := "AuthUserFile "+files+"/staff\n", "AuthUserFile "+files+"/admins\n"
	login := "AuthType Basic\nRequire valid-user\n" + staff

	for section, named := range map[string]bool{admins: true, staff: false, admins + "Require valid-user": false} {
		if got := unconvertedIn(t, siteWith(t, login+"<Files a.txt>\n"+section, "a.txt")); (got != "") != named {
			t.Errorf("%s: %q", section, got)
		}
	}

	dir := siteWith(t, login+"<If \"%{REQUEST_URI} =~ m#^/admin/#\">\nRequire valid-user\n"+admins, "")
	prepare(t, dir)
	if made := checked(t, dir).Rules; len(made) != 2 {
		t.Errorf("%+v", made)
	}
}
