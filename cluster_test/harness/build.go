package harness

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"syscall"
	"testing"

	"pogod/cluster_test/controls"
)

// keptBuilds has the nodes that the last "go test" has built. Go links a program only if that file is out of date.
const keptBuilds = "../../bin/tests"

// builds are the binaries that this process has built, by variant.
var builds struct {
	mu   sync.Mutex // held while one is built
	dir  string
	path map[string]string
}

// buildRoot makes builds.dir if it is not there. The caller holds builds.mu.
func buildRoot() error {
	if builds.dir != "" {
		return nil
	}
	dir, err := os.MkdirTemp("", "pogod-build") // outlives the test: the next one uses it
	builds.dir, builds.path = dir, map[string]string{}
	return err
}

// BuildDir makes a directory for what is built once. It is removed after the last test.
func BuildDir(name string) (string, error) {
	builds.mu.Lock()
	defer builds.mu.Unlock()
	if err := buildRoot(); err != nil {
		return "", err
	}
	return os.MkdirTemp(builds.dir, name)
}

// Build returns the path of a node without PHP. The variant "seeded" has the patches of package controls; "" has none.
func Build(t *testing.T, variant string) string {
	t.Helper()
	builds.mu.Lock()
	defer builds.mu.Unlock()
	if path := builds.path[variant]; path != "" {
		return path
	}
	if err := buildRoot(); err != nil {
		t.Fatal(err)
	}

	path := filepath.Join(builds.dir, "pogod"+variant)
	if err := copyBuild(t.Context(), variant, path); err != nil {
		t.Fatal(err)
	}
	builds.path[variant] = path
	return path
}

// PHPBuild returns the path of the node that make build has made. The test is skipped without one.
func PHPBuild(t *testing.T) string {
	t.Helper()
	bin := os.Getenv("POGOD_BIN")
	if bin == "" {
		t.Skip("needs POGOD_BIN, a pogod with PHP: scripts/env.sh --php sets it")
	}
	return bin
}

// SeededWithPHP returns the node with the patches, beside the PHP host of PHPBuild.
func SeededWithPHP(t *testing.T) string {
	t.Helper()
	host, dir := filepath.Join(filepath.Dir(PHPBuild(t)), "pogod-host"), t.TempDir()
	bin := filepath.Join(dir, "pogod")
	if err := errors.Join(os.Link(Build(t, "seeded"), bin), os.Symlink(host, bin+"-host")); err != nil {
		t.Fatal(err)
	}
	return bin
}

// copyBuild brings the kept node up to date, and copies it to path, where no other "go test" replaces it.
func copyBuild(ctx context.Context, variant, path string) error {
	if err := os.MkdirAll(keptBuilds, 0o755); err != nil {
		return err
	}
	dir, err := os.Open(keptBuilds)
	if err != nil {
		return err
	}
	defer dir.Close() // which ends the lock
	if err := syscall.Flock(int(dir.Fd()), syscall.LOCK_EX); err != nil {
		return err
	}

	build := buildPlain
	if variant == "seeded" {
		build = controls.Build
	}
	kept := filepath.Join(keptBuilds, filepath.Base(path))
	if err := build(ctx, kept); err != nil {
		return err
	}

	// If this process wrote the copy, a child that it forks meanwhile would keep it open, and nobody could run it.
	if out, err := exec.CommandContext(ctx, "cp", kept, path).CombinedOutput(); err != nil {
		return fmt.Errorf("copy the node: %w\n%s", err, out)
	}
	return nil
}

// buildPlain has the tags of make build, so that what it has compiled is used.
func buildPlain(ctx context.Context, binary string) error {
	cmd := exec.CommandContext(ctx, "go", "build", "-tags", "netgo,osusergo", "-o", binary, "pogod")
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0")
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("build the node: %w\n%s", err, out)
	}
	return nil
}
