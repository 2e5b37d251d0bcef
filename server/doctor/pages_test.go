package doctor

import (
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"pogod/server/config"
)

func TestPages(t *testing.T) {
	t.Parallel()
	p := newPlace(t)
	p.php = true
	if err := os.WriteFile(filepath.Join(p.dir, "public/.htaccess"), []byte("Require user ann"), 0o600); err != nil {
		t.Fatal(err)
	}

	p.add("[web]\nlisten = \"127.0.0.1:0\"\nscripts = [\"admin.php\"]\n")
	got := p.examine()
	if !strings.Contains(got, "warning: pages: DIR/public/.htaccess:1 keeps") ||
		!strings.Contains(got, `warning: pages: [web] scripts has "admin.php"`) {
		t.Error(got)
	}

	p.add("[[web.rule]]\ndeny = true\n")
	got = p.examine()
	if !strings.Contains(got, "ok: pages: nothing is open") || strings.Contains(got, ".htaccess:1") {
		t.Error(got)
	}
}

func TestAnUnusableFileOfUsers(t *testing.T) {
	t.Parallel()
	p := newPlace(t)
	p.php = true
	if err := os.WriteFile(filepath.Join(p.dir, "users"), []byte("ann:rqXexS6ZhobKA\n"), 0o600); err != nil {
		t.Fatal(err)
	}

	p.add("[web]\nlisten = \"127.0.0.1:0\"\n[[web.rule]]\nauth = 'users'\n")
	if got := p.examine(); strings.Count(got, "users:1 is not a user and a hash") != 1 {
		t.Error(got)
	}
}

func TestAnUnknownRuleMayCloseAGap(t *testing.T) {
	t.Parallel()
	w := config.Web{Enabled: true, Root: t.TempDir(), Index: "index.php", RulesUnknown: errors.New("OFFICE is not set")}
	if err := os.WriteFile(filepath.Join(w.Root, ".htaccess"), []byte("Require user ann"), 0o600); err != nil {
		t.Fatal(err)
	}

	p := &checker{Options: Options{HasPHP: true}, cfg: &config.Config{Web: w}}
	p.pages(t.Context())
	if len(p.all) != 1 || !strings.Contains(p.all[0].Text, "OFFICE is not set") {
		t.Error(p.all)
	}
}

func TestAMisspeltRuleIsAProblem(t *testing.T) {
	t.Parallel()
	p := newPlace(t)
	p.php = true
	p.add("[[web.rule]]\ndeny = true\nregex = '#^/admin#'\n")

	got := p.examine()
	named := regexp.MustCompile(`problem: configuration: \S*pogod.toml:\d+:9: .* write "\^/admin"`)
	if !named.MatchString(got) {
		t.Error(got)
	}
}
