package certificate

import (
	"os"
	"strings"
	"testing"

	"pogod/internal/certificate/certtest"
	"pogod/internal/textfile"
)

// One file holds a key, its certificate and a chain, joined from files that were saved on Windows.
func TestJoinedFilesFromWindows(t *testing.T) {
	t.Parallel()
	cert, key := pemFiles(t.TempDir())
	chain, chainKey := pemFiles(t.TempDir())
	certtest.Issue(t, 1, cert, key)
	certtest.Issue(t, 2, chain, chainKey)

	joined := ""
	for _, file := range []string{key, cert, chain} {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		joined += textfile.Mark + strings.ReplaceAll(string(text)+"\n", "\n", "\r\n")
	}
	if err := os.WriteFile(cert, []byte(joined), 0o600); err != nil {
		t.Fatal(err)
	}

	if pair, err := Pair(cert, cert); err != nil || len(pair.Certificate) != 2 {
		t.Errorf("%d certificates, %v", len(pair.Certificate), err)
	}
	if first, err := First(cert); err != nil || first.SerialNumber.Int64() != 1 {
		t.Errorf("not the first certificate: %v", err)
	}
	if _, err := Authorities(cert); err != nil {
		t.Error(err)
	}
	if _, err := First(key); err == nil || !strings.HasPrefix(err.Error(), "there is no certificate in "+key) {
		t.Error(err)
	}
}
