package cli

import (
	"os"
	"path/filepath"
	"testing"

	"pogod/server/cli/remote"
)

func TestTokenFileHoweverSaved(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "token")
	for _, saved := range []string{"aB", "\uFEFFaB \r\n\r\n", "\xFF\xFEa\x00B\x00\r\x00\n\x00"} {
		if err := os.WriteFile(file, []byte(saved), 0o600); err != nil {
			t.Fatal(err)
		}
		if got, err := remote.TokenOf(file, "--token-file"); err != nil || got != "aB" {
			t.Errorf("%q: %q, %v", saved, got, err)
		}
	}
}
