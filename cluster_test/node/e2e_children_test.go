//go:build php

package node_test

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
)

// noFaults is the report of testdata/children if each way to start PHP has worked.
const noFaults = "[]"

// newChildrenSite makes a site of testdata/children, with a data directory that a shell needs quotes for.
func newChildrenSite(t *testing.T, settings string) *site {
	t.Helper()
	app, err := filepath.Abs("../testdata/children")
	if err != nil {
		t.Fatal(err)
	}
	s := newSite(t, app, settings)
	s.rewrite(t, fmt.Sprintf("%q", s.Dir), fmt.Sprintf("%q", filepath.Join(s.Home, "it's $data")))
	s.rewrite(t, "[web]\n", "[web]\nprocesses = 1\n")
	s.rewrite(t, "[php]\n", "[php]\nwatch = false\n")
	return s
}

func (s *site) reportsNoFaults(t *testing.T, path string) {
	t.Helper()
	if _, body := s.page(t, path); body != noFaults {
		t.Errorf("the page %s: %s", path, body)
	}
}

func TestE2EChildrenAreConnected(t *testing.T) {
	t.Parallel()
	s := newChildrenSite(t, "[[worker]]\nname = 'w'\nqueues = ['w']\nscript = 'jobs.php'\nprocesses = 1\n"+
		"[[pool]]\nname = 'default'\nscript = 'tasks.php'\nprocesses = 1\n"+
		harness.Schedule("script", harness.ByHand+"script = 'script.php'")+
		harness.Schedule("command", harness.ByHand+"command = 'env php script.php'"))
	s.serve(t)

	s.reportsNoFaults(t, "/")
	s.reportsNoFaults(t, "/?task")
	for _, name := range []string{"script", "command"} {
		if r := runNow(t, s.Node, name); r.Output != noFaults {
			t.Errorf("schedule %s: %s", name, r)
		}
	}

	s.Run("queue", "push", "w", "x")
	if line := s.Logged(t, "a job has failed"); !strings.Contains(line, "reason="+noFaults) {
		t.Errorf("the job: %s", line)
	}
	if _, out, errs := ran(t, s.pogodPHP(t, inApp(t, "../children/script.php"))); out != noFaults {
		t.Errorf("pogod php: %s%s", out, errs)
	}
}

// The node is started through a link, which then leads to another release. The old one is removed.
func TestE2EChildrenAfterAnUpgrade(t *testing.T) {
	t.Parallel()
	s := newChildrenSite(t, "")
	s.rewrite(t, "[web]\n", "[web]\nworker = 'web.php'\n")
	s.rewrite(t, "[php]\n", "[php]\nfork = false\n")
	old, current := filepath.Join(s.Home, "1"), filepath.Join(s.Home, "current")
	install(t, filepath.Dir(pogod(t)), old)
	if err := os.Symlink(old, current); err != nil {
		t.Fatal(err)
	}
	s.Bin = filepath.Join(current, "pogod")
	s.serve(t)
	s.reportsNoFaults(t, "/")

	err := errors.Join(os.Remove(current), os.Symlink(filepath.Dir(pogod(t)), current), os.RemoveAll(old))
	if err != nil {
		t.Fatal(err)
	}
	s.reportsNoFaults(t, "/")
	s.Run("php", "reload")
	s.client.CloseIdleConnections()
	s.reportsNoFaults(t, "/")
}

// pogod-php has no commands of its own, and needs no valid configuration.
func TestE2ELauncherIsPlainPHP(t *testing.T) {
	t.Parallel()
	cmd := exec.CommandContext(t.Context(), filepath.Join(filepath.Dir(pogod(t)), "pogod-php"), "status", "--json")
	cmd.Dir, cmd.Env = t.TempDir(), []string{}
	harness.WriteFile(t, filepath.Join(cmd.Dir, "status"), []byte("<?php echo $argv[1]; exit(4);"))
	harness.WriteFile(t, filepath.Join(cmd.Dir, "pogod.toml"), []byte("[node"))
	if code, out, errs := ran(t, cmd); code != 4 || out != "--json" {
		t.Errorf("%d %s%s", code, out, errs)
	}
}
