//go:build php

package node_test

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

// reload of the configuration with another text in the place of one.
func (s *site) reconfigure(t *testing.T, from, to string) (string, error) {
	t.Helper()
	text := harness.ReadFile(t, s.config())
	if from != "" && !strings.Contains(string(text), from) {
		t.Fatalf("%s\nhas no %q", text, from)
	}
	s.rewrite(t, from, to)
	return s.cli(t, "config", "reload")
}

// TestE2EReconfigure changes workers, pools and the settings of PHP while pages are asked
// for and jobs run: no request fails, no job is lost, and each change is seen from PHP.
func TestE2EReconfigure(t *testing.T) {
	t.Parallel()
	first, second := worker(t, "first", "plan.php", 1), worker(t, "second", "plan.php", 1)
	s := startSite(t, first+pool(t, "default", 1, ""))
	ctx, stop := context.WithTimeout(t.Context(), harness.ReadyWithin)
	defer stop()
	v := &visitors{}
	v.visit(ctx, s, "GET, kept", true, "", time.Millisecond)
	v.visit(ctx, s, "GET, new", false, "", time.Millisecond)
	long := s.push(t, "first", always(step{"gate", "long"}, step{"ack"}))
	s.await(t, "first", long, "start", 1)

	testAddingAWorker(t, s, first, second)
	testAddingAPool(t, s)
	testFailedReloadChangesNothing(t, s)
	testRemovingAWorker(t, s)

	// What began before all of it has run to its end, once.
	s.open(t, "long")
	if n := s.await(t, "first", long, "ack", 1); n.Attempts != 1 || n.code() != "1" {
		t.Errorf("%+v", n)
	}
	harness.Eventually(t, "the hosts of today are left", func() bool { return s.document(t).settled() })

	stop()
	v.finish(t)
	t.Logf("%d requests, %d wrong", v.asked.Load(), len(v.wrong))
}

// All get another memory limit. Then a worker is added with its own queue, and gets one more.
func testAddingAWorker(t *testing.T, s *site, first, second string) {
	out, err := s.reconfigure(t, "memory_limit = \"64M\"\n", "memory_limit = \"66M\"\n")
	if want := "applied       [php] memory_limit\n"; err != nil || out != want {
		t.Fatalf("%v\n%swant %s", err, out, want)
	}
	out, err = s.reconfigure(t, first, first+second+"env = { FLAVOUR = \"salt\" }\n")
	if want := "applied       [queue.second]\napplied       [[worker]] \"second\"\n"; err != nil || out != want {
		t.Fatalf("%v\n%swant %s", err, out, want)
	}

	job := s.push(t, "second", always(step{"ini", "memory_limit"}, step{"ack"}))
	if n := s.await(t, "second", job, "ack", 1); n.Attempts != 1 ||
		!slices.Contains(s.document(t).host(t, "worker/second").pids(), n.PID) {
		t.Errorf("%+v", n)
	}
	if n := s.notes(t, "second", job, "ini"); len(n) != 1 || n[0].code() != `"66M"` {
		t.Errorf("%+v", n)
	}

	if out, err := s.reconfigure(t, `queues = ["second"]`, `queues = ["third", "second"]`); err != nil ||
		out != "applied       [queue.third]\napplied       [[worker]] \"second\" queues\n" {
		t.Error(out, err)
	}
	job = s.push(t, "third", always(step{"ack"}))
	s.await(t, "third", job, "ack", 1)
}

func testAddingAPool(t *testing.T, s *site) {
	if out, err := s.reconfigure(t, "\n[[pool]]\n", pool(t, "extra", 2, "")+"\n[[pool]]\n"); err != nil ||
		out != "applied       [[pool]] \"extra\"\n" {
		t.Error(out, err)
	}
	s.client.CloseIdleConnections() // an old host may answer once more on one that is kept
	s.evals(t, `return [pogo_pool_size('extra'), pogo_await(pogo_dispatch('Echo', ['x'], 'extra')), `+
		`pogo_await(pogo_dispatch('Echo', ['y']))];`, `[2,["x"],["y"]]`)
}

func testFailedReloadChangesNothing(t *testing.T, s *site) {
	// A host that cannot start leaves everything as it was.
	before := s.document(t)
	out, err := s.reconfigure(t, "processes = 2\n", "processes = 2\nenv = { BREAKS = \"1\" }\n")
	if err == nil || !strings.Contains(out, "the configuration was not reloaded, the old one stays in effect") ||
		!strings.Contains(out, "PHP host pool/extra exited before it was ready") {
		t.Errorf("%v %s", err, out)
	}
	if p := s.pool(t, "extra"); p.Processes != 2 {
		t.Errorf("%+v", p)
	}
	harness.Eventually(t, "hosts of the old configuration serve", func() bool {
		return s.document(t).host(t, "pool/extra").Ready == 2
	})
	s.client.CloseIdleConnections()
	s.evals(t, `return pogo_await(pogo_dispatch('Echo', ['x'], 'extra'));`, `["x"]`)
	if h := s.document(t).host(t, "worker/first"); h.Restarts != before.host(t, "worker/first").Restarts ||
		!slices.Equal(h.pids(), before.host(t, "worker/first").pids()) {
		t.Errorf("%+v", h)
	}

	// A script that is not there is refused before anything happens.
	if out, err := s.reconfigure(t, "processes = 2\nenv = { BREAKS = \"1\" }\n", "processes = 2\nmax_wait = \"7s\"\n"+
		"[[worker]]\nscript = \"nowhere.php\"\n"); err == nil ||
		!strings.Contains(out, "[[worker]] script must be a PHP file, but there is no") {
		t.Errorf("%v %s", err, out)
	}
	if out, err = s.reconfigure(t, "\n[[worker]]\nscript = \"nowhere.php\"\n", "\n"); err != nil ||
		out != "applied       [[pool]] \"extra\" max_wait\n" {
		t.Error(out, err)
	}
}

// A worker goes, with its processes; its queue takes no more pushes.
func testRemovingAWorker(t *testing.T, s *site) {
	text := harness.ReadFile(t, s.config())
	i := strings.Index(string(text), "\n[[worker]]\nname = \"second\"")
	j := strings.Index(string(text), "\n[[pool]]")
	if out, err := s.reconfigure(t, string(text)[i:j], ""); err != nil ||
		out != "applied       [[worker]] \"second\"\napplied       [queue.second]\napplied       [queue.third]\n" &&
			out != "applied       [queue.second]\napplied       [queue.third]\napplied       [[worker]] \"second\"\n" {
		t.Error(out, err)
	}
	if a := s.call(t, "pogo_queue_push", "second", "x").answer(t); *a.Code != 6 {
		t.Errorf("%+v", a)
	}
}

// TestE2EReconfigureLive has what counts without a new host: whether files are watched, and
// how long a stuck job is left alone.
func TestE2EReconfigureLive(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	deploy(t, dir, "dev")
	s := newSite(t, filepath.Join(dir, "dev"), stuckQueue(t, "hang", 1, ""), `mode = "development"`)
	s.rewrite(t, "[php]\n", "[php]\nwatch = false\nkill_grace = \"1h\"\n")
	s.serve(t)
	if out, err := s.reconfigure(t, "watch = false\nkill_grace = \"1h\"\n", "kill_grace = \"3s\"\n"); err != nil ||
		out != "applied       [php] kill_grace\napplied       [php] watch\n" {
		t.Fatal(out, err)
	}
	harness.Eventually(t, "files are watched", func() bool {
		deploy(t, dir, "dev")
		harness.Pause(t.Context(), time.Second) // a change counts when no other has come behind it for a moment
		return strings.Contains(s.log(t), "a file has changed")
	})
	job := s.pushByCommand(t, "hang", fmt.Sprintf(`{"*":[["curl", %d]]}`, silent(t)))
	old := s.await(t, "hang", job, "start", 1).PID
	harness.Eventually(t, "the stuck host is killed", func() bool { return !runs(old) })
	harness.Eventually(t, "its end is known", func() bool {
		return strings.Contains(s.document(t).host(t, "worker/hang").LastExit, "by the node: a job was stuck")
	})
}

// pushByCommand pushes a plan by the command line, for a site whose pages are its own.
func (s *site) pushByCommand(t *testing.T, queue, plan string) string {
	t.Helper()
	out, err := s.cli(t, "queue", "push", queue, plan)
	if err != nil {
		t.Fatal(out, err)
	}
	fields := strings.Fields(out)
	return fields[len(fields)-1]
}
