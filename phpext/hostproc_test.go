//go:build php

package phpext

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"

	"pogod/internal/link"
)

// hostProcess is a PHP host, a child of the test.
type hostProcess struct {
	cmd  *exec.Cmd
	done chan error
}

// startHost starts a host and waits until it is ready. ini are settings of its PHP.
func startHost(t testing.TB, n *node, spec link.HostSpec, ini map[string]string) *hostProcess {
	t.Helper()
	h := launch(t, n, spec, ini)
	t.Cleanup(func() {
		_ = h.cmd.Process.Kill()
		if err := <-h.done; err != nil {
			t.Log("the host:", err)
		}
		close(h.done)
	})
	receive(t, "the host to be ready", n.ready)
	return h
}

// startWaitingHost starts a host and waits until its script has asked for a job. A host that is let go
// before that ends without a word to its script.
func startWaitingHost(t testing.TB, n *node, spec link.HostSpec) *hostProcess {
	t.Helper()
	asked := make(chan struct{}, 1)
	n.onFrame(func(_ *link.Conn, op link.Op, _ *link.Fields) (bool, error) {
		if op == link.Next {
			n.onFrame(nil)
			asked <- struct{}{}
		}
		return false, nil
	})

	h := startHost(t, n, spec, nil)
	receive(t, "the script to ask for a job", asked)
	return h
}

func launch(t testing.TB, n *node, spec link.HostSpec, ini map[string]string) *hostProcess {
	t.Helper()
	if spec.App == "" {
		spec.App = n.app
	}
	spec.Name, spec.Socket = "worker/w", n.path
	b, err := json.Marshal(spec)
	if err != nil {
		t.Fatal(err)
	}
	h := &hostProcess{cmd: exec.Command(os.Args[0]), done: make(chan error, 1)}
	h.cmd.Env = append(os.Environ(), link.HostSpecEnv+"="+string(b), "PHPRC=/nonexistent", "PHP_INI_SCAN_DIR=")
	h.cmd.Env = append(h.cmd.Env, link.StartPHP("host", ini)...)
	h.cmd.Stderr = os.Stderr
	h.cmd.Stdout = os.Stderr
	if err := h.cmd.Start(); err != nil {
		t.Fatal(err)
	}
	go func() { h.done <- h.cmd.Wait() }() // ended with the child
	return h
}

// keepHosts keeps so many hosts running until the test ends, as a node does.
func keepHosts(t testing.TB, n *node, spec link.HostSpec, count int) {
	t.Helper()
	var running sync.WaitGroup
	for range count {
		running.Go(func() { // ended by the drain below
			for !n.isDraining() {
				if err := <-launch(t, n, spec, nil).done; err != nil && !n.isDraining() {
					t.Log("a host:", err)
				}
			}
		})
	}
	t.Cleanup(func() {
		n.drain()
		running.Wait()
	})
	for range count {
		receive(t, "a host to be ready", n.ready)
	}
}

// wait waits for the host's end.
func (h *hostProcess) wait(t testing.TB) error {
	t.Helper()
	err := receive(t, "the host's end", h.done)
	h.done <- err
	return err
}

// worker is a host of a script in testdata.
func worker(t testing.TB, script string, env ...string) link.HostSpec {
	t.Helper()
	path, err := filepath.Abs(filepath.Join("testdata", script))
	if err != nil {
		t.Fatal(err)
	}
	w := link.WorkerSpec{Name: "w", Script: path, Env: map[string]string{}}
	for i := 0; i+1 < len(env); i += 2 {
		w.Env[env[i]] = env[i+1]
	}
	return link.HostSpec{Job: &w}
}

func ExampleErrNodeGone() {
	fmt.Println(ErrNodeGone)
	// Output: phpext: the node has gone
}
