package web

import (
	"fmt"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// apacheSite serves some files and .htaccess files, which are given by their folders. USERS is an htpasswd file.
func apacheSite(t *testing.T, toml string, htaccess map[string]string) *Handler {
	t.Helper()
	files := strings.Fields(`index.php a.sql a.css d/a.txt d/a.css d/a.php d/index.php d/e/a.txt d/e/a.sql
		.well-known/acme-challenge/abc`)
	for i := range files {
		files[i] = "public/" + files[i]
	}
	h := ruledSite(t, toml, append(files, "public/link -> d")...)
	for dir, text := range htaccess {
		writeHtaccess(t, h, dir, text)
	}
	return h
}

func writeHtaccess(t *testing.T, h *Handler, dir, text string) {
	t.Helper()
	text = strings.ReplaceAll(text, "USERS", filepath.Dir(h.root)+"/users")
	if err := os.WriteFile(h.path(dir+"/.htaccess"), []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
}

// expectStatuses takes entries such as "/a=403" and "POST:/a=200". The user ann logs in at those that begin with "@".
func expectStatuses(t *testing.T, h *Handler, entries string) {
	t.Helper()
	for entry := range strings.FieldsSeq(entries) {
		request, want, _ := strings.Cut(strings.TrimPrefix(entry, "@"), "=")
		method, path, named := strings.Cut(request, ":")
		if !named {
			method, path = "GET", request
		}
		w, r := httptest.NewRecorder(), httptest.NewRequest(method, path, nil) // from 192.0.2.1
		if entry[0] == '@' {
			r.SetBasicAuth("ann", "secret")
		}
		if h.ServeHTTP(w, r); fmt.Sprint(w.Code) != want {
			t.Errorf("%s: %d", entry, w.Code)
		}
	}
}

func TestDenialsOfHtaccessFiles(t *testing.T) {
	t.Parallel()
	const (
		denied, granted = "Require all denied\n", "Require all granted\n"
		login           = "AuthType Basic\nAuthUserFile USERS\nRequire valid-user\n"
		toIndex         = "RewriteCond %{REQUEST_FILENAME} !-f\nRewriteRule . /index.php [L]\n"
	)
	for name, c := range map[string]struct{ top, d, e, toml, want string }{
		"a folder": {d: denied, want: `/d/a.txt=403 /d=403 /d/=403 /d/e/a.txt=403 /d/none/x=403 /d/a.php/x=403
			/x/../%64//a.txt=403 /link/a.txt=403 HEAD:/d/a.txt=403 /a.css=200 /dx=200 /=200`},
		"the site":       {top: "Deny from all", want: "/=403 /route=403 /.well-known/acme-challenge/abc=200"},
		"opened below":   {d: denied, e: granted, want: "/d/a.txt=403 /d/e/a.txt=200"},
		"another family": {d: "Deny from all", e: granted, want: "/d/e/a.txt=403"},
		"either family":  {d: "Deny from all", e: granted + "Satisfy any", want: "/d/e/a.txt=200"},
		"opened by name": {top: "<Files *.css>\n" + granted, d: denied, want: "/d/a.css=200 /d/a.txt=403"},
		"opened by path": {
			d: denied + "<If \"%{REQUEST_URI} =~ m#^/d/e/#\">\n" + granted, want: "/d/e/a.txt=200 /d/a.txt=403",
		},
		"opened for a method": {d: denied + "<Limit POST>\n" + granted, want: "POST:/d/a.php=200 /d/a.php=403"},
		"opened but for some": {
			d: "Deny from all", e: "Order allow,deny\nAllow from all\nDeny from 10.0.0.1", want: "/d/e/a.txt=200",
		},
		"opened to somebody": {d: denied, e: "Require user ann", want: "/d/e/a.txt=403"},
		"names, but no routes": {
			top: "<Files *.sql>\n" + denied, e: granted, want: "/a.sql=403 /d/e/a.sql=403 /api/a.sql=200 /d/a.php/a.sql=200",
		},
		"a script by its name": {d: "<Files *.php>\n" + denied, want: "/d/a.php/x=403 /d/=403 /d/a.txt=200"},
		"other methods":        {d: "<LimitExcept POST>\n" + denied, want: "POST:/d/a.php=200 /d/a.php=403 ODD:/d/a.php=403"},
		"no PHP":               {d: "php_flag engine off", want: "/d/a.php=403 /d/a.txt=200 /d/route=200"},
		"a front controller": {
			top: "RewriteCond %{REQUEST_FILENAME} -f\nRewriteRule ^ - [L]\nRewriteRule ^ d/a.php [L]\n" +
				"<IfModule !mod_rewrite.c>\nRedirectMatch 307 ^/$ /index.php/",
			toml: "web.rule = [{ path = '/d/a.php', deny = true }]", want: "/=200 /a.css=200 /route=200",
		},
		"not understood": {d: "RewriteCond %{HTTP_COOKIE} !a\nRewriteRule .* - [F]", want: "/d/a.txt=200"},

		"addresses":   {d: "Require ip 192.0.2", e: "Require ip 10.1", want: "/d/a.txt=200 /d/e/a.txt=403"},
		"a password":  {d: login, want: "/d/a.txt=401 @/d/a.txt=200 @/d/a.php=200"},
		"other users": {d: login, e: "AuthUserFile /nowhere/users", want: "@/d/a.txt=200 @/d/e/a.txt=500"},
		"rules that replace": {
			d: strings.Replace(login, "USERS", "/nowhere/users", 1) + "Order allow,deny\nAllow from 10.1", e: denied,
			toml: "web.rule = [{ path = '/d', auth = 'users', allow = '192.0.2.1' }]", want: "@/d/a.txt=200 @/d/e/a.txt=403",
		},
		"a rule that leads there": {
			d: denied, toml: "web.rule = [{ path = '/x', rewrite = '/d/a.txt' }]", want: "/x=403",
		},

		"refusals": {
			top:  "RewriteRule ^d/.*\\.php$ - [F]\nRewriteRule ^old - [G]\nRedirectMatch 404 \\.sql$\n" + toIndex,
			want: "/d/a.php=403 /d/=403 /old/a=410 /a.sql=404 /d/a.txt=200 /route=200",
		},
		"a refusal behind the routes": {top: toIndex + "RewriteRule \\.sql$ - [F]", want: "/a.sql=403 /api/a.sql=200"},
		"a refusal of some methods": {
			d: "RewriteCond %{REQUEST_METHOD} !POST\nRewriteRule .* - [F]", want: "/d/a.php=403 POST:/d/a.php=200",
		},
		"rewrites of its own": {
			top: "RewriteRule \\.txt$ - [F]", d: "RewriteEngine On\nRewriteOptions Inherit", e: "RewriteEngine On",
			want: "/d/a.txt=403 /d/e/a.txt=200",
		},
		"a redirect over files": {top: "RewriteRule ^d/ / [R=301]", want: "/d/a.txt=301 /d/route=200"},
		"a rewrite opens nothing": {
			d: "RewriteRule ^a\\.txt$ /a.sql", toml: "web.rule = [{ path = '*.sql', deny = true }]", want: "/d/a.txt=403",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			expectStatuses(t, apacheSite(t, c.toml, map[string]string{"": c.top, "d": c.d, "d/e": c.e}), c.want)
		})
	}
}

func TestARewriteOfAnHtaccessHidesAFile(t *testing.T) {
	t.Parallel()
	h := apacheSite(t, "", map[string]string{"": "RewriteRule ^d/(.*) index.php [L]"})
	if _, got := served(t, h, "GET", "/d/a.txt"); !strings.Contains(got, "/index.php") {
		t.Error(got)
	}
}

func TestAnHtaccessCountsAsSoonAsItIsWritten(t *testing.T) {
	t.Parallel()
	h := apacheSite(t, "", nil)
	h.worker = true
	expectStatuses(t, h, "/d/a.txt=200")
	writeHtaccess(t, h, "d", "Require all denied")
	expectStatuses(t, h, "/d/a.txt=403 /d/route=403 /route=200")

	d := Explain(h, nil, httptest.NewRequest("GET", "/d/a.txt", nil), "")
	if fmt.Sprint(d.Err) != "d/.htaccess:1 denies access" {
		t.Error(d.Err)
	}

	writeHtaccess(t, h, "d", "Require all granted")
	expectStatuses(t, h, "/d/a.txt=200")
}
