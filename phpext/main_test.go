//go:build php

package phpext

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"pogod/internal/link"
)

// The test binary is a PHP host when it is given what one does. A crash of PHP ends that
// child alone.
func TestMain(m *testing.M) {
	if raw := os.Getenv(link.HostSpecEnv); raw != "" {
		err := beHost(raw)
		if err != nil {
			fmt.Fprintln(os.Stderr, "host:", err)
		}
		switch {
		case errors.Is(err, ErrNodeGone):
			os.Exit(3)
		case err != nil:
			os.Exit(1)
		}
		os.Exit(0)
	}
	code := m.Run()
	if built.dir != "" {
		_ = os.RemoveAll(built.dir)
	}
	os.Exit(code)
}

func beHost(raw string) error {
	var spec link.HostSpec
	if err := json.Unmarshal([]byte(raw), &spec); err != nil {
		return err
	}
	log := slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelWarn}))
	return RunHost(context.Background(), spec, nil, log)
}

// phpConfig answers php-config's question.
func phpConfig(t testing.TB, question string) string {
	t.Helper()
	name := "php-config"
	for _, env := range []string{"POGOD_PHP_CONFIG", "PHP_CONFIG"} {
		if v := os.Getenv(env); v != "" {
			name = v
			break
		}
	}
	out, err := exec.Command(name, question).Output()
	if err != nil {
		t.Fatalf("%s %s: %v (run the tests through scripts/env.sh --php)", name, question, err)
	}
	return strings.TrimSpace(string(out))
}

// sharedSources returns the names of the C files of pogo.so, as config.m4 lists them.
func sharedSources(t testing.TB) []string {
	t.Helper()
	_, list, _ := strings.Cut(readExt(t, "config.m4"), "PHP_NEW_EXTENSION([pogo], [")
	list, _, _ = strings.Cut(list, "]")
	return strings.Fields(list)
}

// readExt returns a file of the extension.
func readExt(t testing.TB, name string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("ext", name))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// pogo.so, built once from the same files, with every warning an error.
var built struct {
	once sync.Once
	dir  string
	err  error
}

func pogoSO(t testing.TB) string {
	t.Helper()
	sources := sharedSources(t)
	built.once.Do(func() {
		built.dir, built.err = os.MkdirTemp("", "pogo-so")
		if built.err != nil {
			return
		}
		args := []string{"-shared", "-fPIC", "-g", "-O2", "-Wall", "-Wextra", "-Wno-unused-parameter", "-Werror"}
		args = append(args, strings.Fields(phpConfig(t, "--includes")+" "+os.Getenv("POGOD_SO_CFLAGS"))...)
		args = append(args, fmt.Sprintf("-DPOGO_MACHINE_SOCKET=%q", filepath.Join(built.dir, "machine.sock")),
			fmt.Sprintf("-DPOGO_INSTANCES=%q", filepath.Join(built.dir, "instances")),
			fmt.Sprintf("-DPOGO_RUN=%q", built.dir))
		args = append(args, "-o", filepath.Join(built.dir, "pogo.so"))
		for _, f := range sources {
			args = append(args, filepath.Join("ext", f))
		}
		if out, err := exec.Command("cc", args...).CombinedOutput(); err != nil {
			built.err = fmt.Errorf("%w\n%s", err, out)
		}
	})
	if built.err != nil {
		t.Fatal("build pogo.so:", built.err)
	}
	return filepath.Join(built.dir, "pogo.so")
}

// machineSocket is where that pogo.so looks for the machine's node.
func machineSocket(t testing.TB) string {
	return filepath.Join(filepath.Dir(pogoSO(t)), "machine.sock")
}

// php returns the php command line with pogo.so, connected to socket ("" for none).
func php(t testing.TB, socket string, args ...string) *exec.Cmd {
	t.Helper()
	args = append([]string{"-n", "-d", "extension=" + pogoSO(t)}, args...)
	cmd := exec.Command(phpConfig(t, "--php-binary"), args...)
	cmd.Env = append(os.Environ(), "POGOD_SOCKET="+socket)
	cmd.Dir = t.TempDir()
	return cmd
}

// run returns what a command printed, and fails the test when the command failed.
func run(t testing.TB, cmd *exec.Cmd) string {
	t.Helper()
	var stderr strings.Builder
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%v: %v\n%s%s", cmd.Args, err, out, stderr.String())
	}
	if stderr.Len() > 0 {
		t.Log(stderr.String())
	}
	return string(out)
}
