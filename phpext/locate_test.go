//go:build php

package phpext

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func mustDo(t *testing.T, errs ...error) {
	t.Helper()
	for _, err := range errs {
		if err != nil {
			t.Fatal(err)
		}
	}
}

func TestAStoppedProjectNeverUsesTheMachinesNode(t *testing.T) {
	n, top := newNode(t), t.TempDir()
	at := func(path string) string { return filepath.Join(top, path) }
	const ask = `echo json_decode(pogo_queue_status('q'))->asked ?? json_decode(pogo_queue_push('q', 'p'))->message;`
	mustDo(t, os.Symlink(n.path, machineSocket(t)),
		os.MkdirAll(at("a/.pogod"), 0o700), os.MkdirAll(at("a/public/sub"), 0o700), os.Mkdir(at("b"), 0o700),
		os.WriteFile(at("a/public/index.php"), []byte("<?php "+ask), 0o600),
		os.MkdirAll(at("all/.pogod"), 0o700), os.Mkdir(at("all/c"), 0o700),
		os.Chmod(at("all"), 0o777|os.ModeSticky),
		os.MkdirAll(at("w/.pogod"), 0o700), os.Mkdir(at("w/public"), 0o700), os.Chmod(at("w"), 0o777))
	t.Cleanup(func() { mustDo(t, os.Remove(machineSocket(t))) })

	const machine = "q"
	stopped := "no node is reachable at " + at("a/.pogod/pogod.sock") + ": No such file or directory: " +
		`start this project's node with "pogod serve", or name another in POGOD_SOCKET`
	for _, c := range []struct {
		name, dir, want string
		args            []string
	}{
		{"no project", "b", machine, []string{"-r", ask}},
		{"in the project", "a", stopped, []string{"-r", ask}},
		{"below the project", "a/public/sub", stopped, []string{"-r", ask}},
		{"a script of the project", "b", stopped, []string{"../a/public/index.php"}},
		{"after leaving the project", "a", stopped, []string{"-r", `pogo_queue_status(); chdir('../b');` + ask}},
		{
			"below a project that all may write to", "w/public", strings.Replace(stopped, at("a"), at("w"), 1),
			[]string{"-r", ask},
		},
		{"below a directory such as /tmp", "all/c", machine, []string{"-r", ask}},
	} {
		cmd := php(t, "", c.args...)
		cmd.Dir = at(c.dir)
		if got := run(t, cmd); got != c.want {
			t.Errorf("%s: %s", c.name, got)
		}
	}
}

func TestTheCopyOnTheCommandLineWins(t *testing.T) {
	conf := t.TempDir()
	other := filepath.Join(conf, "pogo.so")
	library, err := os.ReadFile(pogoSO(t))
	mustDo(t, err, os.WriteFile(other, library, 0o700))

	const loaded = `preg_match_all('~/\S*pogo\.so~', file_get_contents('/proc/self/maps'), $m);
		echo implode(' ', array_unique($m[0])), ' ', phpversion('pogo') ? 'works' : 'missing';
		trigger_error('later warnings show', E_USER_WARNING);`
	for _, inINI := range []string{other, pogoSO(t)} {
		mustDo(t, os.WriteFile(filepath.Join(conf, "pogo.ini"), []byte("extension="+inINI), 0o600))
		cmd := php(t, "", "-c", os.DevNull, "-d", "log_errors=0", "-r", loaded)
		cmd.Args = append(cmd.Args[:1], cmd.Args[2:]...) // without -n
		cmd.Env = append(cmd.Env, "PHP_INI_SCAN_DIR="+conf)

		out, err := cmd.CombinedOutput()
		if err != nil || !strings.HasPrefix(string(out), pogoSO(t)+" works\nWarning: later warnings show") {
			t.Errorf("with %s in php.ini: %v\n%s", inINI, err, out)
		}
	}
}
