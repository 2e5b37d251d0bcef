//go:build php

package node_test

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
)

// TestE2EWhatStaysClosed serves an application's own folder behind a link, through a deployment.
func TestE2EWhatStaysClosed(t *testing.T) {
	t.Parallel()
	for mode, keys := range map[string]string{"classic": "", "worker": "worker = \"index.php\"\n"} {
		t.Run(mode, func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			current := filepath.Join(dir, "current")
			write := func(name, text string) { harness.WriteFile(t, filepath.Join(current, name), []byte(text)) }
			deploy := func(release string) {
				if err := errors.Join(os.MkdirAll(filepath.Join(dir, release, "up"), 0o700),
					os.Symlink(release, current+".new"), os.Rename(current+".new", current)); err != nil {
					t.Fatal(err)
				}
				write("index.php", pageOfBothModes)
				write("hook", "hush-hush-hush-hush")
				write("up/a.php", "<?php echo 'secret';")
				write("up/a.txt", release)
			}

			deploy("releases/1")
			s := newSite(t, current, "")
			s.rewrite(t, "[web]\n", "[web]\nprocesses = 1\nroot = \".\"\n"+keys)
			s.serve(t)
			expect := func(release string) {
				t.Helper()
				if _, got := s.page(t, "/up/a.txt"); got != release {
					t.Errorf("the file of %s is %q", release, got)
				}
				for _, path := range []string{"/hook", "/up/a.php"} {
					if _, got := s.page(t, path); !strings.Contains(got, `"SCRIPT_NAME":"\/index.php"`) {
						t.Errorf("in %s, %s gives %q", release, path, got)
					}
				}
			}
			reload := func() {
				t.Helper()
				if _, err := s.cli(t, "config", "reload"); err != nil {
					t.Fatal(err)
				}
			}

			s.rewrite(t, "[admin]\n", "[notices]\nsecret_file = \""+current+"/hook\"\n[admin]\n")
			reload()
			expect("releases/1")
			deploy("releases/2")
			expect("releases/1")
			reload()
			expect("releases/2")

			write("up/.htaccess", "Require all denied")
			if code, _ := s.page(t, "/up/a.txt"); code != 403 {
				t.Error("a folder that a plug-in has closed answers", code)
			}
		})
	}
}
