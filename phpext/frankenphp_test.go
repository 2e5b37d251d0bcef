//go:build php

package phpext

import (
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"
)

// These tests are about what FrankenPHP does for its own server, and a host must undo.

func TestChildrenGetAlarms(t *testing.T) {
	n := newNode(t)
	startHost(t, n, worker(t, "ways.php"), nil)
	file := filepath.Join(t.TempDir(), "mask")
	n.push("q", "mask "+file)
	n.event(t, "ack")

	line, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	mask, err := strconv.ParseUint(strings.TrimSpace(strings.TrimPrefix(string(line), "SigBlk:")), 16, 64)
	if err != nil {
		t.Fatal(err)
	}
	for _, signal := range []syscall.Signal{syscall.SIGALRM, syscall.SIGUSR1, syscall.SIGUSR2, syscall.SIGURG} {
		if mask&(1<<(signal-1)) != 0 {
			t.Errorf("a child begins with %q blocked", signal)
		}
	}

	n.push("q", "alarm") // the host has no handler, and goes on
	n.event(t, "ack")
}

func TestChildOutlivesItsHost(t *testing.T) {
	n := newNode(t)
	h := startHost(t, n, worker(t, "ways.php"), nil)
	path := filepath.Join(t.TempDir(), "pipe")
	if err := syscall.Mkfifo(path, 0o600); err != nil {
		t.Fatal(err)
	}
	n.push("q", "leave "+path)
	n.event(t, "ack")

	var pipe *os.File
	poll(t, "the child reads", func() bool {
		pipe, _ = os.OpenFile(path, os.O_WRONLY|syscall.O_NONBLOCK, 0)
		return pipe != nil
	})
	defer pipe.Close() // it ends the child
	if err := h.cmd.Process.Kill(); err != nil {
		t.Fatal(err)
	}
	_ = h.wait(t) // it was killed

	if _, err := pipe.WriteString("alive"); err != nil {
		t.Fatal("the child has ended with its host:", err)
	}
	poll(t, "the child copies", func() bool {
		text, _ := os.ReadFile(path + ".copy")
		return string(text) == "alive"
	})
}

func poll(t *testing.T, what string, ok func() bool) {
	t.Helper()
	for begin := time.Now(); !ok(); time.Sleep(5 * time.Millisecond) {
		if time.Since(begin) > 30*time.Second {
			t.Fatal("not within 30 s: " + what)
		}
	}
}

func TestOpcacheResetIsOpcachesOwn(t *testing.T) {
	n := newNode(t)
	startHost(t, n, worker(t, "ways.php"), map[string]string{"zend_extension": "opcache"})
	n.push("q", "reset")
	n.event(t, "ack")
	n.printed(t, 1, "true\n")
}

func TestChildrenOfAJobSeeItsPutenv(t *testing.T) {
	n := newNode(t)
	startHost(t, n, worker(t, "ways.php", "COLOUR", "blue"), nil)
	n.push("q", "putenv")
	n.printed(t, 1, `["red",false,"red,"]`)
}

func TestScriptMayHaveAnyName(t *testing.T) {
	for _, name := range []string{"plain.php", "my.php.worker", "groß"} {
		n, dir, spec := newNode(t), t.TempDir(), worker(t, "ways.php")
		script := filepath.Join(dir, name)
		if err := os.Symlink(spec.Job.Script, script); err != nil {
			t.Fatal(err)
		}
		spec.Job.Script = script
		startHost(t, n, spec, nil)
		n.push("q", "names")
		n.printed(t, 1, strings.Repeat("/"+name+"|", 3)+"|"+script+"|"+dir+"[]\n")
	}
}

// A start that fails waits for PHP's thread, so that must not wait for the exit of the process.
func TestWorkerThatNeverAskedFreesItsThread(t *testing.T) {
	leave, returned := make(chan struct{}), make(chan struct{})
	close(leave)
	p := &pages{worker: newWebWorker(""), deadline: &deadline{}, leave: leave, left: make(chan struct{})}
	go func() { // ended by itself
		p.WorkerEnded()
		close(returned)
	}()
	receive(t, "the thread to go on", returned)
}

// Frameworks pass getenv() and $_ENV to child processes, which are no workers.
func TestMarksOfAWorkerAreNotInItsEnvironment(t *testing.T) {
	n := newNode(t)
	startHost(t, n, worker(t, "ways.php"), map[string]string{"variables_order": "EGPCS"})
	n.push("q", "marks")
	n.printed(t, 1, "[false,false,false]")
}
