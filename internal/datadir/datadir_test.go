package datadir

import (
	"errors"
	"os"
	"strconv"
	"strings"
	"testing"
)

func TestIdentityAndLock(t *testing.T) {
	t.Parallel()
	path := t.TempDir() + "/a/b"
	d, err := Open(path)
	if err != nil {
		t.Fatal(err)
	}
	id := d.NodeID()
	first, err := d.NextOpening()
	if err != nil || len(id) != 16 {
		t.Fatal(id, err)
	}
	_, err = Open(path)
	if !errors.Is(err, ErrInUse) || !strings.Contains(err.Error(), strconv.Itoa(os.Getpid())) {
		t.Error("a second Open:", err)
	}
	if err := d.Close(); err != nil {
		t.Fatal(err)
	}
	d, err = Open(path)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = d.Close() }()
	if n, err := d.NextOpening(); d.NodeID() != id || n <= first || err != nil {
		t.Error("after reopening:", d.NodeID(), n, err)
	}
	if st, _ := os.Stat(path); st.Mode().Perm() != 0o700 {
		t.Error("mode", st.Mode())
	}
}

// Sessions and starts do not raise what a node announces. An earlier pogod announces "openings",
// and drops the other number: neither may go back when they take turns.
func TestTheAnnouncedOpening(t *testing.T) {
	t.Parallel()
	path := t.TempDir()
	d, err := Open(path)
	if err != nil {
		t.Fatal(err)
	}
	wants := func(announce func() (uint64, error), want uint64) {
		t.Helper()
		if n, err := announce(); n != want || err != nil {
			t.Errorf("%d, want %d: %v", n, want, err)
		}
	}
	startsAlone := func(announces uint64) {
		t.Helper()
		for range 3 {
			d = reopened(t, d, path)
			opened(t, d)
			wants(d.Announce, announces)
		}
	}

	startsAlone(1)
	wants(d.AnnounceNext, 2)
	startsAlone(2)

	if err := os.WriteFile(d.File(nodeFile), []byte(`{"id":"000000000000000a","openings":40}`), 0o600); err != nil {
		t.Fatal(err)
	}
	startsAlone(40)
	for want := uint64(41); want <= 50; want++ {
		wants(d.AnnounceNext, want)
	}
	wants(d.NextOpening, 51)
}

func TestDamagedIdentityIsRefused(t *testing.T) {
	t.Parallel()
	path := t.TempDir()
	if err := os.WriteFile(path+"/node.json", []byte("{"), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := Open(path); err == nil || !strings.Contains(err.Error(), "node.json") {
		t.Error(err)
	}
}
