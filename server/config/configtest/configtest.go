// Package configtest gives tests a configuration.
package configtest

import (
	"os"
	"path/filepath"
	"testing"

	"pogod/server/config"
)

// Load writes text to pogod.toml in dir, and reads it. Environment variables do not count.
func Load(t *testing.T, dir, text string) *config.Config {
	t.Helper()
	path := filepath.Join(dir, "pogod.toml")
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	c, err := config.Load(config.Options{File: path, Env: func(string) (string, bool) { return "", false }})
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	return c
}
