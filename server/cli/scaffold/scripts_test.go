package scaffold

import (
	"slices"
	"strings"
	"testing"
)

func TestInitListsTheFoldersThatHaveScripts(t *testing.T) {
	t.Parallel()
	dir := directory(t, emptyFiles("public", `index.php about.php admin/index.php admin/tools/a.php admin/css/a.css
		profiles/a.php uploads/a.php admin/Cache/x/a.php user_files/a.php vendor/a/a.php a*/a.php .git/a.php`))
	if notes := notesOf(t, dir); !strings.Contains(notes, `No script runs in "a*", "uploads", "user_files"`) {
		t.Error(notes)
	}

	prepare(t, dir)
	want := []string{"*.php", "admin/*.php", "profiles/*.php", "admin/tools/*.php"}
	if got := checked(t, dir).Scripts; !slices.Equal(got, want) {
		t.Error(got)
	}
	answers(t, dir, map[string]string{
		"/about.php": "/about.php", "/admin/": "/admin/index.php", "/uploads/a.php": "/index.php",
	})
}

func TestInitWritesNoScriptsWhereTheDefaultWillDo(t *testing.T) {
	t.Parallel()
	for _, files := range []string{"public/index.php public/a.php public/uploads/a.php", "index.php lib/a.php"} {
		dir := directory(t, emptyFiles(".", files))
		prepare(t, dir)
		if w := checked(t, dir); w.ScriptsChosen {
			t.Error(files, w.Scripts)
		}
	}
}

func TestInitListsTheFoldersOfAnApplicationOfPogo(t *testing.T) {
	t.Parallel()
	for route, want := range map[string]string{
		"":                                    `scripts = ["*.php", "admin/*.php"]`,
		"handle /admin/* {\nfile_server\n}\n": "",
	} {
		files := emptyFiles("public", "index.php admin/index.php uploads/a.php")
		files["Caddyfile"] = "{\npogo_queue\n}\n:8080 {\nroot * public\n" + route + "php_server\n}"
		p, err := LookForPogo(directory(t, files), "", Listen{})
		if err != nil {
			t.Fatal(err)
		}

		text := p.Changes[len(p.Changes)-1].Text
		if !strings.Contains(text, want) || want == "" && strings.Contains(text, "scripts") {
			t.Errorf("%q gives:\n%s", route, text)
		}
	}
}
