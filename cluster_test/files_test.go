package cluster_test

import (
	"bytes"
	"errors"
	"os"
	"syscall"
	"testing"
)

func readFile(t *testing.T, path string) []byte {
	t.Helper()
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return data
}

func writeFile(t *testing.T, path string, data []byte) {
	t.Helper()
	if err := os.WriteFile(path, data, 0o600); err != nil {
		t.Fatal(err)
	}
}

// writeProgram writes a file that every user may run. A child that another test forked meanwhile would hold it open for
// writing, and keep it from being started (golang/go#22315).
func writeProgram(path string, content []byte) error {
	syscall.ForkLock.RLock()
	defer syscall.ForkLock.RUnlock()
	return errors.Join(os.WriteFile(path, content, 0o700), os.Chmod(path, 0o755))
}

// replaceInFile replaces the first occurrence of a text.
func replaceInFile(t *testing.T, path, from, to string) {
	t.Helper()
	writeFile(t, path, bytes.Replace(readFile(t, path), []byte(from), []byte(to), 1))
}
