package harness

import (
	"bytes"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
)

// ReadFile returns what a file holds, or ends the test.
func ReadFile(t *testing.T, path string) []byte {
	t.Helper()
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return data
}

// WriteFile writes a file that only its owner may read, or ends the test.
func WriteFile(t *testing.T, path string, data []byte) {
	t.Helper()
	if err := os.WriteFile(path, data, 0o600); err != nil {
		t.Fatal(err)
	}
}

// WriteProgram writes a file that every user may run. A child that another test forked meanwhile would hold it open for
// writing, and keep it from being started (golang/go#22315).
func WriteProgram(path string, content []byte) error {
	syscall.ForkLock.RLock()
	defer syscall.ForkLock.RUnlock()
	return errors.Join(os.WriteFile(path, content, 0o700), os.Chmod(path, 0o755))
}

// ReplaceInFile replaces the first occurrence of a text.
func ReplaceInFile(t *testing.T, path, from, to string) {
	t.Helper()
	WriteFile(t, path, bytes.Replace(ReadFile(t, path), []byte(from), []byte(to), 1))
}

// Must returns b, and panics if there is an error.
func Must(b []byte, err error) []byte {
	if err != nil {
		return []byte(err.Error())
	}
	return b
}

// Contents is all that is in a directory, each file with its content but for those that
// are left out.
func Contents(t *testing.T, dir string, leftOut ...string) map[string]string {
	t.Helper()
	all := map[string]string{}
	if err := filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		name := strings.TrimPrefix(path, dir)
		if slices.Contains(leftOut, name) {
			return nil
		}
		all[name] = d.Type().String()
		if d.Type().IsRegular() {
			b, err := os.ReadFile(path)
			all[name] += " " + string(b)
			return err
		}
		return nil
	}); err != nil {
		t.Fatal(err)
	}
	return all
}

// Unchanged compares what contents returned.
func Unchanged(t *testing.T, before, after map[string]string) {
	t.Helper()
	for name, was := range before {
		if is, ok := after[name]; !ok || is != was {
			t.Errorf("%s was changed or removed", name)
		}
	}
	for name := range after {
		if _, ok := before[name]; !ok && filepath.Base(name) != "ended" { // which says why, for pogod doctor
			t.Errorf("%s was made", name)
		}
	}
}
