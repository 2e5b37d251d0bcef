//go:build php

package phpext

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// machineWithInstances makes the applications shop, shop/inner and staging, each with an instance that is stopped,
// and others without one. It returns the directory that has them, and the one that stands for /run.
func machineWithInstances(t *testing.T) (top, runDir string) {
	top, runDir = t.TempDir(), filepath.Dir(pogoSO(t))
	links := filepath.Join(runDir, "instances")
	t.Cleanup(func() { mustDo(t, os.RemoveAll(links)) })

	for _, dir := range []string{"shop/releases/1", "shop/inner", "staging/.pogod", "shop-copy", "project/.pogod"} {
		dir = filepath.Join(top, dir)
		script := filepath.Join(strings.TrimSuffix(dir, ".pogod"), "s.php")
		mustDo(t, os.MkdirAll(dir, 0o700), os.WriteFile(script, []byte(`<?php eval($argv[1]);`), 0o600))
	}
	mustDo(t, os.Mkdir(links, 0o700), os.Symlink("releases/1", filepath.Join(top, "shop/current")),
		os.Symlink("shop/current", filepath.Join(top, "www")))
	for file, app := range map[string]string{
		"shop.app": "shop", "inner.app": "shop/inner", "staging.app": "staging", "gone.app": "gone",
		"copy.app.old": "shop-copy",
	} {
		mustDo(t, os.Symlink(filepath.Join(top, app), filepath.Join(links, file)))
	}
	return top, runDir
}

// The extension and the Composer package have the same rule.
func TestAnApplicationReachesOnlyItsInstance(t *testing.T) {
	top, runDir := machineWithInstances(t)
	own := func(name string) string { return filepath.Join(runDir, "pogod-"+name, "pogod.sock") }
	conflict := "this application has its own node at " + own("staging") + ", but pogo.socket or POGOD_SOCKET names "
	other := filepath.Join(runDir, "other.sock")
	source, err := filepath.Abs("../php/src/Http")
	mustDo(t, err)

	// The package makes no call, because its socket of the machine may be that of a real node.
	ways := []struct{ name, find, machine string }{
		{"extension", `function find() { return json_decode(pogo_queue_push('q', 'p'))->message; }`, machineSocket(t)},
		{"package", fmt.Sprintf(`foreach (['Socket', 'Instances', 'Unsent'] as $class) require "%s/$class.php";
			function find() {
				try {
					return Pogod\Http\Socket::findAmong(new Pogod\Http\Instances('%s/instances', '%[2]s'), null);
				} catch (Pogod\Http\Unsent $e) {
					return $e->getMessage();
				}
			}`, source, runDir), "/run/pogod/pogod.sock"},
	}
	for _, way := range ways {
		for _, c := range []struct{ name, dir, script, variable, setting, before, want string }{
			{name: "in a release", dir: "shop/current", want: own("shop")},
			{name: "from cron", script: "shop/current/s.php", want: own("shop")},
			{name: "through a link from outside", script: "www/s.php", want: own("shop")},
			{name: "in another's directory", dir: "shop", script: "staging/s.php", want: own("staging")},
			{name: "in a project's directory", dir: "project", script: "staging/s.php", want: own("staging")},
			{name: "a tool from outside", dir: "staging", script: "shop-copy/s.php", want: own("staging")},
			{name: "inside another", dir: "shop/inner", want: own("inner")},
			{name: "after leaving", dir: "shop", before: `find(); chdir('..');`, want: own("shop")},
			{name: "its own socket is named", dir: "staging", variable: own("staging"), want: own("staging")},
			{name: "the variable names another", dir: "staging", variable: other, want: conflict + other},
			{name: "the setting names another", script: "staging/s.php", setting: other, want: conflict + other},
			{name: "a similar name", dir: "shop-copy", want: way.machine},
			{name: "a project", dir: "project", want: filepath.Join(top, "project/.pogod/pogod.sock")},
			{name: "the variable elsewhere", dir: "shop-copy", variable: other, want: other},
		} {
			start := "-r"
			if c.script != "" {
				start = filepath.Join(top, c.script)
			}
			cmd := php(t, c.variable, "-d", "pogo.socket="+c.setting, start, way.find+c.before+"echo find();")
			cmd.Dir = filepath.Join(top, c.dir)

			got := strings.TrimPrefix(run(t, cmd), "no node is reachable")
			if !strings.HasPrefix(strings.TrimLeft(strings.TrimPrefix(got, " at "), ": "), c.want) {
				t.Errorf("%s, %s: %s", way.name, c.name, got)
			}
		}
	}
}

func TestAnInstanceIsReachedOnceItRuns(t *testing.T) {
	top, runDir := machineWithInstances(t)
	n, dir := newNode(t), filepath.Join(runDir, "pogod-shop")
	ask := func(variable string) string {
		cmd := php(t, variable, "-r",
			`echo json_decode(pogo_queue_status('q'))->asked ?? json_decode(pogo_queue_push('q', 'p'))->message;`)
		cmd.Dir = filepath.Join(top, "shop")
		return run(t, cmd)
	}

	if got := ask(""); !strings.HasSuffix(got, `"sudo systemctl start pogod@shop"`) {
		t.Error("before its first start:", got)
	}

	t.Cleanup(func() { mustDo(t, os.RemoveAll(dir)) })
	mustDo(t, os.Mkdir(dir, 0o700), os.Symlink(n.path, filepath.Join(dir, "pogod.sock")))
	for _, variable := range []string{"", n.path} { // another path of the same socket is no conflict
		if got := ask(variable); got != "q" {
			t.Errorf("with %q: %s", variable, got)
		}
	}
}
