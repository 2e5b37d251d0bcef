package cluster_test

import (
	"bytes"
	"os"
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

// replaceInFile replaces the first occurrence of a text.
func replaceInFile(t *testing.T, path, from, to string) {
	t.Helper()
	writeFile(t, path, bytes.Replace(readFile(t, path), []byte(from), []byte(to), 1))
}
