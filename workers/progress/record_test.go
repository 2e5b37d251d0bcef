package progress

import (
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/queue"
)

var thisBoot = CacheID{1}

// node plays the processes of one node.
type node struct {
	*Record
	t     rapid.TB
	path  string
	clock *clock.Fake
	entry uint64 // the last of its log
}

func newNode(t rapid.TB, dir string) *node {
	n := &node{t: t, path: filepath.Join(dir, File), clock: clock.NewFake(time.Unix(1e9, 0))}
	n.start(thisBoot)
	n.Follow(7, func(uint64) bool { return true })
	return n
}

// start begins a process, which writes an entry when it is elected.
func (n *node) start(cache CacheID) {
	n.Close()
	record, err := Open(Config{Path: n.path, Cache: cache, Clock: n.clock, Log: slog.New(slog.DiscardHandler)})
	if err != nil {
		n.t.Fatal(err)
	}
	n.Record = record
	n.append()
}

func (n *node) append() {
	n.Appending(n.entry+1, n.entry+1)
	n.entry++
}

// fates returns what the start does with each lease.
func (n *node) fates(session uint64, leases ...uint64) map[uint64]string {
	fates := map[uint64]string{}
	var reserved []queue.Delivery
	for _, lease := range leases {
		fates[lease] = "interrupted"
		reserved = append(reserved, queue.Delivery{Queue: "q", Lease: lease})
	}

	for _, c := range n.Leftovers(session, reserved) {
		switch {
		case c.Op == command.Ack:
			fates[c.Lease] = "acked"
		case c.Cause == command.Unstarted:
			fates[c.Lease] = "given back"
		case c.Cause == command.Interrupted && c.Reason == queue.ReasonInDoubt:
			fates[c.Lease] = "in doubt"
		}
	}
	return fates
}

// breakFile lets the next write fail.
func (n *node) breakFile() {
	n.Close()
	n.file, _ = os.Open(n.path)
}

func (n *node) read() []byte {
	content, err := os.ReadFile(n.path)
	if err != nil {
		n.t.Fatal(err)
	}
	return content
}

func (n *node) put(content []byte) {
	if err := os.WriteFile(n.path, content, 0o600); err != nil {
		n.t.Fatal(err)
	}
}

func TestAStartSettlesAsTheJobsStood(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	rapid.Check(t, func(t *rapid.T) {
		n, want := newNode(t, dir), map[uint64]string{}
		defer func() { n.Close() }()
		newest := uint64(0)

		step := func(fate string, mark func(lease uint64)) func(*rapid.T) {
			return func(t *rapid.T) {
				if len(want) == 0 {
					t.Skip()
				}
				lease := rapid.SampledFrom(slices.Sorted(maps.Keys(want))).Draw(t, "lease")
				mark(lease)
				switch {
				case fate == "":
					delete(want, lease)
					n.Follow(7, func(lease uint64) bool { return want[lease] != "" })
				case want[lease] != "acked":
					want[lease] = fate
				}
			}
		}
		t.Repeat(map[string]func(*rapid.T){
			"reserve": func(*rapid.T) {
				n.append()
				newest++
				want[newest] = "given back"
			},
			"begin":     step("interrupted", func(lease uint64) { _ = n.Begun(lease) }),
			"take back": step("given back", n.Unstarted),
			"ack":       step("acked", n.Done),
			"a write fails, and the file is made anew": func(*rapid.T) {
				n.breakFile()
				n.append()
				n.clock.Advance(rewriteEvery)
				n.Follow(7, func(uint64) bool { return true })
			},
			"commit": step("", func(uint64) { n.append() }),
		})

		for range rapid.IntRange(1, 3).Draw(t, "starts") { // all but the last are killed before they settle
			n.start(thisBoot)
		}
		if got := n.fates(7, slices.Collect(maps.Keys(want))...); !maps.Equal(got, want) {
			t.Fatalf("got %v, want %v", got, want)
		}
	})
}

func TestARecordThatMayBeWrongSaysNothing(t *testing.T) {
	t.Parallel()
	flip := func(at int) func(*node) {
		return func(n *node) {
			content := n.read()
			content[at] ^= 1
			n.put(content)
			n.start(thisBoot)
		}
	}

	for name, restart := range map[string]func(*node){
		"another boot":    func(n *node) { n.start(CacheID{2}) },
		"an unknown boot": func(n *node) { n.start(CacheID{}) },
		"a torn head":     flip(49),
		"a torn slot":     flip(headSize + 8),
		"cut short":       func(n *node) { n.put(n.read()[:headSize]); n.start(thisBoot) },
		"empty":           func(n *node) { n.put(nil); n.start(thisBoot) },
		"missing":         func(n *node) { _ = os.Remove(n.path); n.start(thisBoot) },
		"another session": func(n *node) { n.Follow(8, nil); n.start(thisBoot) },
		"behind the log": func(n *node) {
			old := n.read()
			n.append()
			n.put(old)
			n.start(thisBoot)
		},
		"a tray that cannot be read": func(n *node) {
			_ = os.Mkdir(filepath.Join(filepath.Dir(n.path), trayPrefix+"1"), 0o700)
			n.start(thisBoot)
		},
		"not written": func(n *node) {
			n.breakFile()
			if err := n.Begun(2); err != nil {
				n.t.Error("a job may not begin, although the record is gone:", err)
			}
			n.start(thisBoot)
		},
	} {
		n := newNode(t, t.TempDir())
		_ = n.Begun(1)
		restart(n)
		for range 2 { // also if that process is killed before it has settled
			if got := n.fates(7, 1, 2); got[1] != "in doubt" || got[2] != "in doubt" {
				t.Errorf("%s: %v", name, got)
			}
			n.start(thisBoot)
		}
		n.Close()
	}
}

func TestNoJobBeginsWhileAWrongRecordStays(t *testing.T) {
	t.Parallel()
	n := newNode(t, t.TempDir())
	n.breakFile()
	defer n.Close()
	n.cfg.Path = filepath.Dir(n.path) // which is not empty, so it cannot be removed
	if n.Begun(1) == nil {
		t.Error("it may begin")
	}
}

func TestTheFileGrowsOnlyWithTheReservedJobs(t *testing.T) {
	t.Parallel()
	const many = 2 * leastSize / slotSize
	n := newNode(t, t.TempDir())
	defer func() { n.Close() }()
	for lease := range uint64(many) {
		n.Done(lease)
		n.Follow(7, func(uint64) bool { return false })
	}
	if size := len(n.read()); size != leastSize {
		t.Error("one job at a time takes", size)
	}

	for lease := range uint64(many) {
		n.Done(many + lease)
	}
	n.start(thisBoot)
	if got := n.fates(7, 2*many-1); got[2*many-1] != "acked" {
		t.Error(got)
	}
	n.Follow(8, nil)
	if size := len(n.read()); size != leastSize {
		t.Error("a new session begins with", size)
	}
}
