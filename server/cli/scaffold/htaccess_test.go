package scaffold

import (
	"maps"
	"path/filepath"
	"strings"
	"testing"

	"pogod/server/config"
	"pogod/server/web/audit"
)

func notesOf(t *testing.T, dir string) string {
	t.Helper()
	p, err := Look(dir, Listen{}, "")
	if err != nil {
		t.Fatal(err)
	}
	return strings.Join(append(p.Notes, p.Unconverted...), "\n")
}

func TestHtaccessFilesBecomeRules(t *testing.T) {
	t.Parallel()
	usersFile := filepath.Join(directory(t, map[string]string{"users": users}), "users")
	const login = "AuthType Basic\nAuthName \"${STAFF}\"\nRequire valid-user\nAuthUserFile "
	files := emptyFiles("public", "index.php data/a.txt data/a.css data/open/a.txt up/a.php up/a.png img/a.png")
	maps.Copy(files, map[string]string{
		"public/.htaccess": "<FilesMatch \"(?i)\\.sql$\">\nDeny from all\n</FilesMatch>\nRedirect 301 /a /b\n" +
			"<Files .env>\nDeny from all\n</Files>\nHeader set A b\nHeader set C d\n" +
			"RewriteRule ^public/ - [F]",
		"public/data/.htaccess":      "Require all denied\n<Files *.css>\nRequire all granted\n</Files>",
		"public/data/more/.htaccess": "Deny from all",
		"public/data/open/.htaccess": "Require all granted",
		"public/a{b}/.htaccess":      "Require all denied",
		"public/up/.htaccess":        "php_flag engine off",
		"public/staff/.htaccess":     login + usersFile,
		"public/moved/.htaccess":     login + "/nowhere/users",
		"public/office/.htaccess":    "Require ip 10.1",
		"public/img/.htaccess":       "RewriteCond %{HTTP_REFERER} !shop\nRewriteRule .* - [F]",
	})
	dir := directory(t, files)

	notes := notesOf(t, dir)
	for _, want := range []string{
		"public/.htaccess has Redirect (line 4), Header (2 times from line 8)",
		"public/img/.htaccess:2 refuses requests by a condition",
		"public/moved/.htaccess:3: it denies everybody",
	} {
		if !strings.Contains(notes, want) {
			t.Errorf("no %q in:\n%s", want, notes)
		}
	}

	prepare(t, dir)
	const no = "Forbidden"
	answers(t, dir, map[string]string{
		"/": "/index.php", "/x/dump.SQL": no, "/data/a.txt": no, "/data/a.css": "/data/a.css", "/data/more/a.css": no,
		"/data/open/a.txt": "/data/open/a.txt", "/a%7Bb%7D/a": no, "/ab/a": "/index.php", "/up/a.php": no,
		"/up/a.png": "/up/a.png", "/staff/": "Unauthorized", "/moved/a": no, "/office/a": no,
		"/public/a": no, "/img/a.png": no,
	})
	report := audit.Pages(t.Context(), checked(t, dir))
	if len(report.Htaccess) > 0 {
		t.Errorf("%+v", report)
	}
}

func TestHtaccessFilesBehindTheLinksOfANewRoot(t *testing.T) {
	t.Parallel()
	dir := directory(t, map[string]string{
		"index.php": "", "images/a.php": "", "images/.htaccess": "php_flag engine off",
		"css/a.php": "", "js/a.php": "", "js/.htaccess": "php_flag engine off",
		"lib/.htaccess": "Deny from all",
	})
	prepare(t, dir)
	answers(t, dir, map[string]string{
		"/images/a.php": "/index.php", "/css/a.php": "/css/a.php", "/js/a.php": "Forbidden", "/lib/a": "/index.php",
	})
}

func TestAConfigurationThatExistsGetsNoRules(t *testing.T) {
	t.Parallel()
	files := emptyFiles("public", "doku.php lib/exe/a.php")
	maps.Copy(files, map[string]string{config.DefaultFile: "", "public/a/.htaccess": "Deny from all"})
	dir := directory(t, files)
	if _, written := prepare(t, dir); written != ignoreFile || notesOf(t, dir) != "" {
		t.Error(written, notesOf(t, dir))
	}
}
