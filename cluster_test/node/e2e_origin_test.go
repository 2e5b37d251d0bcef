//go:build php

package node_test

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
)

// originSite serves testdata/origin, whose scripts all push the same four jobs.
func originSite(t *testing.T, webKeys string) (s *site, app string) {
	t.Helper()
	app = filepath.Join(inApp(t, ""), "../origin")
	s = newSite(t, app, "[queue.pushed]\n[queue.own]\n[queue.parents]\n"+
		"[[worker]]\nname = 'parents'\nqueues = ['parents']\nscript = 'worker.php'\nprocesses = 1\n")
	s.rewrite(t, "[web]\n", "[web]\nprocesses = 1\n"+webKeys)
	s.Env = append(s.Env, "E2E_PACKAGE="+filepath.Join(app, "../../../php/src"))
	s.serve(t)
	return s, app
}

// wantOrigin waits for the four jobs with a payload, and checks their names and their origin.
func (s *site) wantOrigin(t *testing.T, payload, origin string) {
	t.Helper()
	var got []string
	harness.Eventually(t, "the jobs of "+payload, func() bool {
		got = described(s.Node, "pushed", "ready", payload)
		return len(got) == 4
	})
	want := []string{"one < " + origin, "first < " + origin, "second < " + origin, " < " + origin}
	if !slices.Equal(got, want) {
		t.Errorf("%s: %q, want %q", payload, got, want)
	}
}

func TestE2EOrigins(t *testing.T) {
	t.Parallel()
	s, app := originSite(t, "")
	run := func(cmd *exec.Cmd) {
		t.Helper()
		cmd.Env = append(append(cmd.Environ(), s.Env...), "POGOD_SOCKET="+s.Socket())
		if out, err := cmd.CombinedOutput(); err != nil || len(out) > 0 {
			t.Fatalf("%v: %s", err, out)
		}
	}

	s.page(t, "/orders/%C3%A9?payload=page&token=secret")
	s.wantOrigin(t, "page", "page GET /orders/%C3%A9")
	s.page(t, "/"+strings.Repeat("x", 2000)+"?payload=long")
	s.wantOrigin(t, "long", "page GET /"+strings.Repeat("x", 251))

	id := s.Done("push", "parents", "worker", "--name", "Parent")
	s.wantOrigin(t, "worker", "job Parent parents "+id)

	id = s.Done("push", "own", "loop")
	run(s.php(t, s.Socket(), filepath.Join(app, "loop.php")))
	s.wantOrigin(t, "loop", "job own "+id)
	s.wantOrigin(t, "after the loop", "command loop.php")

	withoutExtension := []string{"-n", filepath.Join(app, "public/index.php"), "http"}
	run(exec.CommandContext(t.Context(), phpConfig(t, "--php-binary"), withoutExtension...))
	s.wantOrigin(t, "http", "command index.php")
}

func TestE2EOriginsInWorkerMode(t *testing.T) {
	t.Parallel()
	s, _ := originSite(t, "worker = 'pages.php'\n")
	for _, name := range []string{"first", "second"} {
		s.page(t, fmt.Sprintf("/%s?payload=%[1]s", name))
		s.wantOrigin(t, name, "page GET /"+name)
	}
}
