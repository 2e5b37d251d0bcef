package history

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"runtime"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/internal/datadir"
	"pogod/queue"
)

func openDir(t *testing.T) *datadir.Dir {
	t.Helper()
	dir, err := datadir.Open(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = dir.Close() })
	return dir
}

func (n *node) save(t *testing.T, dir *datadir.Dir) int {
	t.Helper()
	size, err := n.Save(dir)
	if err != nil {
		t.Fatal(err)
	}
	return size
}

// restart reads the file, and a data file that has a log's entries up to applied.
func (n *node) restart(t *testing.T, dir *datadir.Dir, log string, applied uint64) {
	t.Helper()
	var err error
	if n.History, err = Load(dir, n.clock); err != nil {
		t.Fatal(err)
	}
	n.Loaded(log, applied, max(applied, n.applied))
	n.applied = applied
}

func TestNoEntryIsCountedTwice(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		log           string
		applied, want uint64
	}{
		"the data file is behind":  {"log", 1, 3 + 2},
		"the data file is ahead":   {"log", 9, 3 + 4},
		"restored, or recovered":   {"new", 0, 3 + 4},
		"after a stop":             {"log", 3, 3 + 4},
		"rebuilt from another one": {"log", 0, 3 + 1},
	} {
		n, dir := newNode(), openDir(t)
		for range 3 {
			n.jobs(1, "mail", "Send")
		}
		n.Mark(Reload)
		n.save(t, dir)

		n.restart(t, dir, c.log, c.applied)
		for range 4 {
			n.jobs(1, "mail", "Send")
		}
		n.Collect()
		for r := range ranges {
			if p := n.plot(Query{Range: Range(r), Name: "Send"}); *tail(p.Done, 1)[0] != c.want || len(p.Marks) != 1 {
				t.Errorf("%s: %d are done, not %d; marks: %v", name, *tail(p.Done, 1)[0], c.want, p.Marks)
			}
		}
	}
}

func TestAnOldCopyOfTheLogDoesNotFreezeIt(t *testing.T) {
	t.Parallel()
	n, dir := newNode(), openDir(t)
	n.applied = 1000
	n.jobs(1, "mail", "")
	n.save(t, dir)

	n.applied = 5
	n.restart(t, dir, "log", 5)
	n.jobs(1, "mail", "")
	n.Collect()
	equalJSON(t, tail(n.plot(Query{}).Done, 1), `[2]`)
}

func TestWhenAJobBecameReadyIsKept(t *testing.T) {
	t.Parallel()
	for applied, want := range map[uint64]string{1: "3", 5: "null"} { // after a gap it is unknown
		n, dir := newNode(), openDir(t)
		n.entry(func() {})
		n.save(t, dir)

		n.clock.Advance(3 * time.Second)
		n.restart(t, dir, "log", applied)
		n.entry(func() { n.Started(queue.Observed{Queue: "mail"}, 60_000, 1) })
		n.Collect()
		equalJSON(t, n.table(ofQueue, Hour, 1).Total.WaitP50, want)
	}
}

func TestABadFileGivesAnEmptyHistory(t *testing.T) {
	t.Parallel()
	n, dir := newNode(), openDir(t)
	n.jobs(1, "mail", "Send")
	n.save(t, dir)
	good, _ := os.ReadFile(dir.File(historyFile))

	load := func(content []byte, want error) {
		t.Helper()
		if err := os.WriteFile(dir.File(historyFile), content, 0o600); err != nil {
			t.Fatal(err)
		}
		if h, err := Load(dir, n.clock); !errors.Is(err, want) || h.index != 0 || h.table(ofName, Hour, 1).Seconds > 0 {
			t.Fatalf("%q: %v", content, err)
		}
	}
	for i := range good {
		load(good[:i], ErrDamaged)

		changed, want := bytes.Clone(good), ErrDamaged
		if changed[i] ^= 0x10; i == len(fileMagic) {
			want = ErrNewer
		}
		load(changed, want)
	}
}

// fullNode has every place, step and bucket filled, with the longest names and a million jobs a second for each.
func fullNode() *node {
	n := newNode()
	for i := range maxPlaces + candidateSlots {
		n.jobs(1, fmt.Sprintf("%0255d", i), fmt.Sprintf("%0*d", command.MaxName, i))
	}
	for range 2 * maxMarks {
		n.Mark(Reload)
	}
	n.Collect()

	const many = 3600e6
	full := figures{pushed: many, done: many, failed: many, released: many, waiting: many}
	for i := range buckets {
		full.wait.add(int64(bucketStart(i)))
		full.wait.counts[i] = many / buckets
	}
	full.wait.add(1 << 40)
	full.run = full.wait

	for i := range n.rings {
		r := &n.rings[i]
		r.moveTo(noon.Unix(), n.roster)
		for id := range uint64(firstID + 2*maxPlaces) {
			*r.sums.of(id) = full
		}
		r.pack()

		last := r.at(r.open.number)
		for back := range ranges[i].steps {
			s := *last
			s.number, s.cells = s.number-back, bytes.Clone(s.cells)
			_ = s.index()
			*r.place(s.number) = &s
		}
	}
	return n
}

// It is not parallel, because it measures the heap.
func TestAFullHistoryTakesAtMost64MiB(t *testing.T) {
	heap := func() int {
		var m runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&m)
		return int(m.HeapAlloc)
	}

	before, dir := heap(), openDir(t)
	n := fullNode()
	for i := range maxAnswers {
		n.Plot(Query{Name: fmt.Sprintf("%0*d", command.MaxName, i)})
	}
	memory, file := heap()-before, n.save(t, dir)
	t.Logf("%d MiB of memory, and a file of %d MiB", memory>>20, file>>20)
	if memory > 64<<20 || file > 64<<20 || file < 32<<20 {
		t.Error("too large, or not full")
	}
	n.restart(t, dir, "log", 0)

	small := newNode()
	for range 360 {
		small.jobs(3, "mail", "Send")
		small.pass()
	}
	if size := small.save(t, dir); size > 32<<10 {
		t.Errorf("an hour of one queue has %d bytes", size)
	}
}
