package node_test

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

// TestSystemd has a node tell a service manager of its start, its reloads and its end.
func TestSystemd(t *testing.T) {
	t.Parallel()
	n := harness.NewNode(t, harness.Build(t, ""), "")
	m := harness.NewManager(t, n)
	n.Start()
	for _, early := range m.Await("READY=1", "STATUS=serving") {
		if !strings.HasPrefix(early, "EXTEND_TIMEOUT_USEC=30000000\nSTATUS=not ready: ") {
			t.Errorf("before it is ready it says %q", early)
		}
	}
	if _, err := n.Get(t.Context(), "/readyz"); err != nil {
		t.Error("it is not ready when it says so:", err)
	}
	hangup := func() {
		t.Helper()
		if err := n.Cmd.Process.Signal(syscall.SIGHUP); err != nil {
			t.Fatal(err)
		}
		m.Await("RELOADING=1", "MONOTONIC_USEC=[0-9]+", "STATUS=reading the configuration again")
	}
	hangup()
	m.Await("READY=1", "STATUS=serving")
	good := harness.ReadFile(t, n.Config())
	harness.WriteFile(t, n.Config(), append([]byte("[nodes]\n"), good...))
	hangup()
	m.Await("READY=1", "STATUS=serving; the configuration was not reloaded, the old one stays in effect: "+
		".*unknown section \"nodes\".*")
	n.Stop()
	m.Await("STOPPING=1", "EXTEND_TIMEOUT_USEC=67000000", "STATUS=shutting down: .*")
}

// TestWatchdog has the node's disk hang: while the log cannot be written the watchdog hears
// nothing, and the node is alive again with its disk.
func TestWatchdog(t *testing.T) {
	d := harness.NewDisk(t)
	n := harness.NewNode(t, harness.Build(t, ""), d.Data())
	d.Users = n.Kill
	m := harness.NewManager(t, n, "WATCHDOG_USEC=300000") // pings every 100 ms
	n.Start()
	m.Await("READY=1", "STATUS=serving")
	for range 3 {
		m.Await("WATCHDOG=1")
	}
	thaw := d.Freeze()
	ctx, cancel := context.WithCancel(t.Context())
	push := make(chan struct{})
	go func() { // ended by cancel, or the answer
		defer close(push)
		cmd := n.Command("queue", "push", harness.QueueNow, "x", "--admin", n.Own())
		cmd.Args = cmd.Args[:len(cmd.Args)-2] // without --config, which --admin goes over
		_ = exec.CommandContext(ctx, cmd.Path, cmd.Args[1:]...).Run()
	}()
	silence := time.After(harness.ReadyWithin)
	for quiet := false; !quiet; { // a message that was on its way may come
		select {
		case said := <-m.Said:
			if strings.HasPrefix(said, "STOPPING") {
				t.Fatal(said)
			}
		case <-time.After(3 * time.Second): // thirty pings
			quiet = true
		case <-silence:
			t.Fatal("a node whose log cannot be written says that it is alive")
		}
	}
	thaw()
	for range 3 {
		m.Await("WATCHDOG=1")
	}
	cancel()
	<-push
	n.Stop()
}

// TestUnitFile has systemd read the example.
func TestUnitFile(t *testing.T) {
	t.Parallel()
	tool, err := exec.LookPath("systemd-analyze")
	if err != nil {
		t.Skip("needs systemd-analyze (Debian: systemd): ", err)
	}
	text := harness.ReadFile(t, "../../examples/systemd/pogod.service")
	bin := harness.Build(t, "")
	// what is on this machine
	for from, to := range map[string]string{
		"/usr/local/bin/pogod": bin, "User=pogod": "User=root", "Group=pogod": "Group=root",
	} {
		if !strings.Contains(string(text), from) {
			t.Fatalf("it has no %s", from)
		}
		text = []byte(strings.ReplaceAll(string(text), from, to))
	}
	path := filepath.Join(t.TempDir(), "pogod.service")
	if err := os.WriteFile(path, text, 0o644); err != nil {
		t.Fatal(err)
	}
	if out, err := exec.CommandContext(t.Context(), tool, "verify", "--man=no", path).CombinedOutput(); err != nil ||
		len(out) > 0 {
		t.Errorf("%v\n%s", err, out)
	}
}
