//go:build php

package node_test

import (
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
)

func phpConfig(t *testing.T, question string) string {
	t.Helper()
	out, err := exec.CommandContext(t.Context(), os.Getenv("POGOD_PHP_CONFIG"), question).Output()
	if err != nil {
		t.Fatalf("php-config %s: %v: run the tests by scripts/env.sh --php", question, err)
	}
	return strings.TrimSpace(string(out))
}

// plainPHP is the system's php with an extension, running a script of the application.
func (s *site) plainPHP(t *testing.T, extension, script string, env ...string) *exec.Cmd {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), phpConfig(t, "--php-binary"), "-n", "-d", "extension="+extension,
		"-d", "pogo.socket="+s.Socket(), inApp(t, script))
	cmd.Env = append(cmd.Environ(), append(env, "E2E_RECORD="+s.record)...)
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	return cmd
}

// startPHP starts a process that ends with the test.
func startPHP(t *testing.T, cmd *exec.Cmd) {
	t.Helper()
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = cmd.Wait() }) // its context has killed it
}
