package storage

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// A damaged pointer may lead to an earlier version of its page, which is whole and has right
// sums. Only the list of free pages tells: this is why each commit writes it.
func TestVerifyFindsAPointerToAnOlderPage(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "f")
	s := open1(t, path)
	for _, state := range []string{"waiting", "settled"} {
		put(t, s, "job", state)
		for i := range 100 {
			put(t, s, fmt.Sprint("other", i), strings.Repeat("x", 100))
		}
		if err := s.Commit(); err != nil {
			t.Fatal(err)
		}
	}
	raw, err := os.ReadFile(path)
	if err = errors.Join(err, s.Close()); err != nil {
		t.Fatal(err)
	}

	size := os.Getpagesize()
	older := uint64(bytes.Index(raw, []byte("waiting")) / size)
	for at := 2 * size; at < len(raw); at += size {
		if flags(raw[at:]) == branchFlag {
			binary.LittleEndian.PutUint64(raw[at+pageHeader+8:], older) // its first child
		}
	}
	if err := os.WriteFile(path, raw, 0o600); err != nil {
		t.Fatal(err)
	}

	if err := VerifyFile(path); !errors.Is(err, ErrCorrupt) {
		t.Error("the damage was not found:", err)
	}
	if got, err := get(t, open1(t, path), "job"); got != "waiting" {
		t.Errorf("the pointer does not lead to the older page: %q, %v", got, err)
	}
}
