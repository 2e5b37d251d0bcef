package disk

import "testing"

// Looks are counted, not time, and only those in which nothing came back.
func TestWhatIsAHangingDisk(t *testing.T) {
	t.Parallel()
	var d Pending
	looks := func(n int) (hangs bool) {
		for range n {
			hangs = d.Hangs()
		}
		return hangs
	}
	if looks(100) {
		t.Error("nothing was given to the disk")
	}
	for range 20 { // slow, but alive
		d.given.Add(2)
		if looks(HangsAfter) {
			t.Error("it has hung for less than it may")
		}
		d.back.Add(1)
		if looks(HangsAfter) {
			t.Error("one came back")
		}
		d.back.Add(1)
		if looks(1) {
			t.Error("all came back")
		}
	}
	d.given.Add(1)
	if !looks(HangsAfter + 1) {
		t.Error("it hangs")
	}
}

func TestManyWritesHangOnlyWithoutProgress(t *testing.T) {
	t.Parallel()
	var d Pending
	var written int64
	_ = d.DoMany(func() error {
		for range 5 {
			written++
			for range 1 + HangsAfter {
				if d.Hangs() {
					t.Fatalf("write %d hangs too early", written)
				}
			}
		}
		if !d.Hangs() {
			t.Error("the last write does not hang")
		}
		return nil
	}, func() int64 { return written })
}
