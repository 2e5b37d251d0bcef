package rules_test

import (
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"pogod/server/config"
	"pogod/server/web"
	"pogod/server/web/rules"
)

var (
	foreignLine = regexp.MustCompile(`(?m)^(\w+) +(\w+) (\S+) +(.+)$`)
	correction  = regexp.MustCompile(`has ('[^']*'|".*?"), but .*?: write ('[^']*'|"[^"]*")`)
)

func TestNoForeignDenialIsAcceptedInSilence(t *testing.T) {
	t.Parallel()
	table, err := os.ReadFile("testdata/foreign.txt")
	if err != nil {
		t.Fatal(err)
	}
	lines := foreignLine.FindAllStringSubmatch(string(table), -1)
	if len(lines) < 60 {
		t.Fatalf("only %d rules", len(lines))
	}

	s := newShop(t)
	for _, line := range lines {
		want, keys := line[1], strings.ReplaceAll(line[4], " && ", "\n")
		got, said := s.outcome(t, keys, httptest.NewRequest(line[2], line[3], nil))
		if got != want {
			t.Errorf("%s: %s, want %s\n%s", keys, got, want, said)
		}
		if got != "denies" && !strings.HasPrefix(said, "pogod.toml:3:") && !strings.HasPrefix(said, "pogod.toml:4:") {
			t.Errorf("%s: its line is not named in %q", keys, said)
		}
	}
}

// shop is the folder of an application whose index script answers every path.
type shop string

func newShop(t *testing.T) shop {
	t.Helper()
	dir := t.TempDir()
	if err := os.Mkdir(filepath.Join(dir, "public"), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, "public/index.php"), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	return shop(dir)
}

// outcome returns what becomes of a deny rule, in the words of testdata/foreign.txt, and what pogod says of it.
func (s shop) outcome(t *testing.T, keys string, r *http.Request) (outcome, said string) {
	t.Helper()
	w, err := s.load(t, keys)
	if err != nil {
		return "refused", err.Error()
	}
	if len(w.Mistakes) == 0 {
		if denies(t, w, r) {
			return "denies", ""
		}
		return "accepted in silence", ""
	}

	said, _, _ = strings.Cut(w.MistakesError().Error(), "\n")
	advice := correction.FindStringSubmatch(said)
	if advice == nil {
		return "named", said
	}
	before := keys[:strings.LastIndex(keys, " = ")]
	if w, err = s.load(t, before+" = "+advice[2]); err != nil || len(w.Mistakes) > 0 || !denies(t, w, r) {
		return "named with wrong advice", said
	}
	return "corrected", said
}

func (s shop) load(t *testing.T, keys string) (*config.Web, error) {
	t.Helper()
	text := "[[web.rule]]\ndeny = true\n" + keys
	if err := os.WriteFile(filepath.Join(string(s), "pogod.toml"), []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}

	env := func(name string) (string, bool) { return map[string]string{"POGOD_DATA_DIR": "/d"}[name], true }
	c, err := config.Load(config.Options{File: "pogod.toml", Dir: string(s), Env: env})
	if err != nil {
		return nil, err
	}
	return &c.Web, nil
}

func denies(t *testing.T, w *config.Web, r *http.Request) bool {
	t.Helper()
	set, err := rules.New(w.Rules)
	if err != nil {
		t.Fatal(err)
	}
	site := web.NewFor(w.Spec(), w.Root, set, nil, slog.New(slog.DiscardHandler))
	return web.Explain(site, nil, r, "").Status == http.StatusForbidden
}
