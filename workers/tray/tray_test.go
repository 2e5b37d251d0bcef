package tray

import (
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"testing"
	"time"

	"pogod/workers/tray/traytest"
)

func create(t *testing.T) (*Tray, string) {
	t.Helper()
	tray, err := Create(t.TempDir(), "notes-", "pod/7")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(tray.Close)
	return tray, tray.File().Name()
}

func lay(t *testing.T, tray *Tray, now time.Time, ids ...string) *traytest.Process {
	t.Helper()
	at, err := tray.Lay(ids, now)
	if err != nil {
		t.Fatal(err)
	}
	return &traytest.Process{Notes: tray.File(), At: at}
}

func TestBothSidesAgreeOnWhatHasBegun(t *testing.T) {
	t.Parallel()
	tray, _ := create(t)
	ids, cut := make([]string, MostJobs), 0
	for round := range 2000 {
		if round%100 == 0 && tray.Empty() != nil {
			t.Fatal("it was not emptied")
		}
		p, own := lay(t, tray, time.Now(), ids...), make(chan Taken)
		go func() {
			var taken Taken
			for taken.Begun < len(ids) && p.Begin() {
				if taken.Begun++; !p.Done() {
					break
				}
				taken.Done++
			}
			own <- taken
		}()

		for end := time.Now().Add(time.Duration(round%200) * time.Microsecond); time.Now().Before(end); {
			continue
		}
		taken, err := tray.TakeBack(tray.laidAt)
		if want := <-own; taken != want || err != nil {
			t.Fatalf("the feeder has %+v, %v, and the process %+v", taken, err, want)
		}
		if taken.Done < len(ids) {
			cut++
		}
	}
	if cut == 0 {
		t.Error("no batch was cut short")
	}
}

// PHP has no pread, and shares the position with its feeder.
func TestATakeBackDoesNotComeBetweenASeekAndItsRead(t *testing.T) {
	t.Parallel()
	tray, _ := create(t)
	p := lay(t, tray, time.Now(), "a")
	p.Begin()

	found := make([]byte, 2)
	_, _ = p.Notes.Seek(p.At-1, io.SeekStart)
	_, _ = tray.TakeBack(time.Now())
	if _, err := p.Notes.Read(found); string(found) != "BT" {
		t.Errorf("%q, %v", found, err)
	}
}

func TestASuccessorTakesTheLastBatchBack(t *testing.T) {
	t.Parallel()
	tray, path := create(t)
	p := lay(t, tray, time.Now(), "a", "b", "c")
	p.Run(1)
	fmt.Fprintln(tray.File(), "a child\nlogs here")
	if p.Begin() {
		t.Error("a note counts in another place")
	}
	p = lay(t, tray, time.Now(), "d", "e", "f")
	p.Run(1)
	p.Begin()

	notes, err := Seize(path)
	if p.Done() {
		t.Error("a note counts after the successor has read them")
	}
	want := map[string]bool{"a": true, "d": true, "e": false}
	if notes.Process != "pod/7" || !maps.Equal(notes.IsDone, want) {
		t.Errorf("%+v, %v", notes, err)
	}
}

func TestNotesAreBounded(t *testing.T) {
	t.Parallel()
	tray, path := create(t)
	for !tray.IsFull() {
		lay(t, tray, time.Now(), fmt.Sprintf("%0999d", 1)).Run(1)
	}
	if err := tray.Empty(); err != nil || tray.IsFull() {
		t.Fatal(err)
	}
	if lay(t, tray, time.Now(), "a").Run(1) != 1 {
		t.Error("no job begins afterwards")
	}
	if notes, err := Seize(path); !maps.Equal(notes.IsDone, map[string]bool{"a": true}) {
		t.Error(notes, err)
	}

	_ = os.Truncate(path, mostBytes)
	if _, err := Seize(path); err == nil {
		t.Error("notes that are cut off are trusted")
	}
	tray.Remove()
	if left, _ := os.ReadDir(filepath.Dir(path)); len(left) > 0 {
		t.Error(left)
	}
}

func TestABatchFollowsThePace(t *testing.T) {
	t.Parallel()
	tray, err := InMemory("")
	if err != nil {
		t.Fatal(err)
	}
	defer tray.Remove()

	for _, c := range []struct {
		laid, run int
		each      time.Duration
		room      int
	}{
		{4, 4, time.Microsecond, 8},
		{200, 200, time.Microsecond, MostJobs},
		{3, 3, time.Microsecond, MostJobs},
		{100, 100, time.Millisecond, 12},
		{12, 5, time.Microsecond, 10},
		{10, 0, 0, FirstJobs},
		{4, 2, time.Second, 1},
	} {
		now := time.Now()
		lay(t, tray, now, make([]string, c.laid)...).Run(c.run)
		if _, err := tray.Collect(now.Add(time.Duration(c.run) * c.each)); err != nil || tray.Room() != c.room {
			t.Errorf("%+v: room for %d, %v", c, tray.Room(), err)
		}
	}
}
