package progress

import (
	"maps"
	"os"
	"testing"
	"time"

	"pogod/workers/tray/traytest"
)

func TestAStartReadsTheTrays(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	n := newNode(t, dir)
	notes, err := n.NewTray()
	if err != nil {
		t.Fatal(err)
	}
	defer notes.Close()

	at, _ := notes.Lay([]string{"1-1:1", "1-2:2", "1-3:3", "1-4:4"}, time.Now())
	script := traytest.Process{Notes: notes.File(), At: at}
	script.Run(1)
	script.Begin()
	_ = n.Begun(4) // it was taken back, and another script has got it

	for range 2 { // also if that process is killed before it has settled
		n.start(thisBoot)
		if script.Done() {
			t.Error("a script that has outlived its node goes on")
		}
		want := map[uint64]string{1: "acked", 2: "interrupted", 3: "given back", 4: "interrupted"}
		if got := n.fates(7, 1, 2, 3, 4); !maps.Equal(got, want) {
			t.Error(got)
		}
	}

	n.Follow(8, nil)
	if left, _ := os.ReadDir(dir); len(left) != 1 {
		t.Error(left)
	}
	n.Close()
}

func TestAStartReadsTheRecordOfVersion1(t *testing.T) {
	t.Parallel()
	n := newNode(t, t.TempDir())
	_ = n.Begun(1)
	n.Done(2)
	content := n.read()
	content[0] = 1
	seal(content[:headSize-4])
	n.put(content)

	n.start(thisBoot)
	if got := n.fates(7, 1, 2, 3); !maps.Equal(got, map[uint64]string{1: "interrupted", 2: "acked", 3: "given back"}) {
		t.Error(got)
	}
	n.Close()
}
