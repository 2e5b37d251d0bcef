package scaffold

import (
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"pogod/internal/link"
	"pogod/server/config"
	"pogod/server/web"
	"pogod/server/web/audit"
	"pogod/server/web/htaccess"
)

// users is an htpasswd file.
const users = "ann:{SHA}W6ph5Mm5Pz8GgiULbPgzG37mj9g=\n"

// guideBlocks returns the TOML of the guides.
func guideBlocks(t *testing.T) (all []string) {
	t.Helper()
	for _, page := range []string{"../../../docs/recipes.md", "../../../docs/several-applications.md"} {
		guide, err := os.ReadFile(page)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range regexp.MustCompile("(?s)```toml\n(.*?)```").FindAllStringSubmatch(string(guide), -1) {
			all = append(all, m[1])
		}
	}
	return all
}

// checked returns the configuration in dir, which must be fit for a start.
func checked(t *testing.T, dir string) *config.Web {
	t.Helper()
	noEnv := func(string) (string, bool) { return "", false }
	c, err := config.Check(config.Options{File: filepath.Join(dir, config.DefaultFile), Dir: dir, Env: noEnv})
	if err != nil {
		t.Fatal(err)
	}
	if err := c.Web.MistakesError(); err != nil {
		t.Error(err)
	}
	return &c.Web
}

// answers checks what the configuration in dir does with paths: a status, or the file or script that answers. The
// .htaccess files must neither be needed for that, nor close more.
func answers(t *testing.T, dir string, want map[string]string) {
	t.Helper()
	w := checked(t, dir)
	answersOf(t, w, want)
	for _, f := range htaccess.Walk(t.Context(), w.Root).Files {
		name := filepath.Join(w.Root, f.Name())
		if err := os.Rename(name, name+".off"); err != nil {
			t.Fatal(err)
		}
		defer func() { _ = os.Rename(name+".off", name) }() // it has just worked the other way
	}
	answersOf(t, w, want)
}

func answersOf(t *testing.T, w *config.Web, want map[string]string) {
	t.Helper()
	spec := &link.WebSpec{Index: w.Index, Scripts: w.Scripts, Rules: w.RulesJSON()}
	set, err := web.RulesOf(spec)
	if err != nil {
		t.Fatal(err)
	}

	h := web.NewFor(spec, w.Root, set, nil, nil)
	for path, want := range want {
		d := web.Explain(h, nil, httptest.NewRequest(http.MethodGet, path, nil), "")
		got := d.Target.Name
		if d.Status != 0 {
			got = http.StatusText(d.Status)
		} else if d.Rewritten != nil {
			got += "?" + d.Rewritten.RawQuery
		}
		if got != want {
			t.Errorf("%s: %s, want %s", path, got, want)
		}
	}
}

func emptyFiles(root, names string) map[string]string {
	files := map[string]string{}
	for name := range strings.FieldsSeq(names) {
		files[filepath.Join(root, name)] = ""
	}
	return files
}

func TestTheRecipesOfTheGuideAreValid(t *testing.T) {
	t.Parallel()
	blocks := guideBlocks(t)
	if len(blocks) < 10 {
		t.Fatalf("%d recipes", len(blocks))
	}
	for _, text := range blocks {
		checked(t, directory(t, map[string]string{config.DefaultFile: text, "public/a": "", "staging.htpasswd": users}))
	}
}

func TestKnownApplicationsGetTheRecipeOfTheGuide(t *testing.T) {
	t.Parallel()
	const no = "Forbidden"
	for kind, c := range map[Kind]struct {
		files string
		paths map[string]string
	}{
		WordPress: {
			"index.php wp-login.php wp-config.php xmlrpc.php wp-admin/index.php wp-includes/a.js " +
				"wp-content/uploads/a.php",
			map[string]string{
				"/2026/hello/": "/index.php", "/wp-admin/": "/wp-admin/index.php",
				"/wp-includes/a.js": "/wp-includes/a.js",
				"/wp-config.php":    no, "/wp-content/debug.log": no, "/wp-content/uploads/a.php": "/index.php",
			},
		},
		MediaWiki: {
			"index.php load.php includes/WebStart.php mw-config/index.php images/a.php images/a.png",
			map[string]string{
				"/wiki/Main_Page": "/index.php", "/load.php": "/load.php", "/images/a.png": "/images/a.png",
				"/includes/WebStart.php": no, "/images/deleted/a.png": no, "/images/a.php": "/index.php",
			},
		},
		DokuWiki: {
			"index.php doku.php lib/exe/fetch.php lib/plugins/styling/popup.php data/pages/a.txt",
			map[string]string{
				"/": "/doku.php", "/a:b?do=edit": "/doku.php?id=a:b&do=edit", "/data/pages/a.txt": no,
				"/_media/a:b.png": "/lib/exe/fetch.php?media=a:b.png", "/_export/raw/a": "/doku.php?do=export_raw&id=a",
			},
		},
	} {
		dir := directory(t, emptyFiles("public", c.files))
		if got, written := prepare(t, dir); got != kind || written != ".gitignore pogod.toml" {
			t.Errorf("%s: %s gets %s", kind, got, written)
		}
		answers(t, dir, c.paths)
		if report := audit.Pages(t.Context(), checked(t, dir)); len(report.Scripts) > 0 {
			t.Errorf("%s: %+v", kind, report)
		}

		text, _ := os.ReadFile(filepath.Join(dir, config.DefaultFile))
		_, recipe, _ := strings.Cut(string(text), "[web]\n")
		if !slices.Contains(guideBlocks(t), "[web]\n"+recipe) {
			t.Errorf("the guide lacks the recipe for %s:\n[web]\n%s", kind, recipe)
		}

		// In the folder itself, the configuration is under the root.
		dir = directory(t, emptyFiles(".", c.files))
		prepare(t, dir)
		answers(t, dir, c.paths)
		index := "/index.php"
		if kind == DokuWiki {
			index = "/doku.php?id=pogod.toml"
		}
		answers(t, dir, map[string]string{"/pogod.toml": index})
	}
}
