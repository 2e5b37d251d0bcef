package htaccess

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
)

// directory writes files. A text that begins with "-> " makes a link.
func directory(t *testing.T, files map[string]string) string {
	t.Helper()
	dir := t.TempDir()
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
	return dir
}

func found(tree *Tree) (text string) {
	for _, f := range tree.Files {
		text += f.Name() + ": " + summary(f) + "\n"
	}
	return text
}

const denied = "Require all denied\n"

func TestWalkFollowsLinksAsTheServerDoes(t *testing.T) {
	t.Parallel()
	dir := directory(t, map[string]string{
		"outside/.htaccess": denied, "outside/back": "-> ../root", "rules": denied,
		"root/a": "-> ../outside", "root/b": "-> ../outside", "root/self": "-> .", "root/gone": "-> nothing",
		"root/c/.htaccess": "-> ../../rules", "root/c/open/.htaccess": "Require all granted",
		"root/.git/.htaccess": denied, "root/pipe/a": "", "root/big/.htaccess": strings.Repeat("#\n", maxSize),
	})
	if err := syscall.Mkfifo(filepath.Join(dir, "root/pipe/.htaccess"), 0o600); err != nil {
		t.Fatal(err)
	}

	tree := Walk(t.Context(), filepath.Join(dir, "root"))
	want := "a/.htaccess: deny /a/**\nb/.htaccess: deny /b/**\nbig/.htaccess: unclear /big/**\n" +
		"c/.htaccess: deny /c/** but /c/open/**\nc/open/.htaccess: \n"
	if got := found(tree); got != want || tree.Partial {
		t.Errorf("partial: %v\n%s", tree.Partial, got)
	}
}

func TestFilesAsPeopleSaveThem(t *testing.T) {
	t.Parallel()
	for name, text := range map[string]string{
		"Windows": "\uFEFFOrder deny,allow\r\nDeny from all\r\n",
		"old Mac": "# private\rDeny from all",
		"Latin-1": "# priv\xe9\r\nDeny from \\\r\nall\r\n",
		"UTF-16":  "\xff\xfe" + strings.Join(strings.Split("Deny from all\r\n", ""), "\x00") + "\x00",
		"pasted":  "Deny\u00a0from\u00a0all\u00a0\n",
	} {
		dir := directory(t, map[string]string{fileName: text})
		if got := found(Walk(t.Context(), dir)); got != ".htaccess: deny /**\n" {
			t.Errorf("%s: %s", name, got)
		}
	}
}

func TestWalkIsBounded(t *testing.T) {
	t.Parallel()
	files := map[string]string{"z/.htaccess": denied, "a/b/c/d/.htaccess": denied}
	for i := range 20 {
		files[fmt.Sprint("a/b/", i)] = ""
	}
	dir := directory(t, files)
	if tree := walk(t.Context(), dir, 10); !tree.Partial || found(tree) != "z/.htaccess: deny /z/**\n" {
		t.Errorf("partial: %v\n%s", tree.Partial, found(tree))
	}

	ended, cancel := context.WithCancel(t.Context())
	cancel()
	if tree := Walk(ended, dir); !tree.Partial || len(tree.Files) > 0 {
		t.Errorf("%+v", tree)
	}
}
