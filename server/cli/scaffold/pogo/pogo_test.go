package pogo_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"golang.org/x/tools/txtar"

	"pogod/server/cli/scaffold/caddyfile"
	"pogod/server/cli/scaffold/pogo"
	"pogod/server/config"
)

const wanted = "converted.txt"

// convert saves the files of an archive in some way, and returns all that comes of them.
func convert(t *testing.T, files []txtar.File, save func(string) string) string {
	t.Helper()
	dir := t.TempDir()
	for _, f := range files {
		path := filepath.Join(dir, f.Name)
		_ = os.MkdirAll(filepath.Dir(path), 0o700)
		if err := os.WriteFile(path, []byte(save(string(f.Data))), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	file, err := caddyfile.Read(dir, filepath.Join(dir, "Caddyfile"))
	if err != nil {
		t.Fatal(file, err)
	}
	c := pogo.Convert(file, dir)
	o := config.Options{Dir: dir, File: config.DefaultFile, Data: "/draft"}
	if _, _, err := config.ExplainDraft(o, []byte(c.String())); err != nil {
		t.Error(err)
	}

	text := c.String()[1:] + "\nneeds: " + strings.Join(c.Variables, " ") + "\n"
	for _, line := range c.Open {
		text += "open: " + line + "\n"
	}
	for _, line := range c.Differences {
		text += "differs: " + line + "\n"
	}
	return text
}

// UPDATE_GOLDEN=1 writes what is wanted anew.
func TestEachOptionIsConvertedOrNamed(t *testing.T) {
	t.Setenv("SECRET", "hush")
	t.Setenv("PAGES", "hush")
	paths, _ := filepath.Glob("testdata/*.txtar")
	if len(paths) == 0 {
		t.Fatal("no archive")
	}

	for _, path := range paths {
		a, err := txtar.ParseFile(path)
		if err != nil {
			t.Fatal(err)
		}
		files := slices.DeleteFunc(slices.Clone(a.Files), func(f txtar.File) bool { return f.Name == wanted })
		if os.Getenv("UPDATE_GOLDEN") != "" {
			a.Files = append(slices.Clone(files), txtar.File{Name: wanted, Data: []byte(convert(t, files, strings.Clone))})
			_ = os.WriteFile(path, txtar.Format(a), 0o600)
		}

		for way, save := range map[string]func(string) string{
			"as it is": strings.Clone,
			"Windows":  func(text string) string { return "\uFEFF" + strings.ReplaceAll(text, "\n", "\r\n") },
			"spaces":   strings.NewReplacer("\t", "    ").Replace,
			"comments": strings.NewReplacer("\n", " \t# a \"comment\" {\n").Replace,
			"tabs":     strings.NewReplacer(" {\n", "\t{\n", "worker ", "worker\t\t").Replace,
		} {
			got := convert(t, files, save)
			if got != string(a.Files[len(a.Files)-1].Data) || strings.Contains(got, "hush") {
				t.Errorf("%s, %s:\n%s", path, way, got)
			}
		}
	}
}
