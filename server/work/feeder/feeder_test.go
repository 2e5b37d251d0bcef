package feeder

import (
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"go.uber.org/goleak"

	"pogod/workers/tray"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func later() time.Time { return time.Now().Add(DoubtFor) }

// Calls fail before and after their effect, beats come late, and processes close, dawdle and die at any point.
func TestEachJobRunsOnce(t *testing.T) {
	t.Parallel()
	const jobs = 1500
	n, r, faults := newNode(jobs), rand.New(rand.NewPCG(1, 1)), rand.New(rand.NewPCG(1, 2))
	n.fault = func() (bool, bool) { return faults.IntN(40) > 0, faults.IntN(40) > 0 }

	dir, ran := t.TempDir(), map[string]bool{}
	p := attach(t, dir, n.refill)
	all := []*process{p}
	settleOwn := func(id string) { // as the process does over HTTP, or its supervisor after its death
		eventually(t, "its own job is settled", func() bool {
			_, err := n.refill(Refill{Acks: []Name{{ID: id}}})
			return err == nil
		})
	}
	awaitStrays := func() {
		eventually(t, "all jobs are back", func() bool { p.Saw(n.shown(), later()); return n.holdsOnly() })
	}

	for len(n.done()) < jobs {
		own, dies, oldBeat := "", false, n.shown()
		for isOpen := p.ask("open {}") == "jobs"; isOpen && own == "" && !dies; {
			id := p.next()
			if id == "" {
				break
			}

			job, _, _ := strings.Cut(id, ":")
			if ran[job] {
				t.Fatalf("job %s runs twice", job)
			}
			ran[job] = true

			luck := r.IntN(300)
			switch luck {
			case 0:
				time.Sleep(tray.TakeBackAfter + 10*time.Millisecond)
			case 5, 6, 7, 8, 9:
				p.Saw(slices.Concat(oldBeat, n.shown()), time.Now())
				time.Sleep(time.Millisecond)
			}
			if dies = luck == 4 || luck == 10; luck >= 1 && luck <= 4 || !p.Done() {
				own = id
			}
		}

		if dies {
			p.End()
		} else {
			p.shut()
		}
		if running := p.Running(); running != own {
			t.Fatalf("it runs %q, and its tray says %q", own, running)
		}
		p.Saw(n.shown(), time.Now())
		settleOwn(own)
		awaitStrays()
		if dies {
			p = attach(t, dir, n.refill)
			all = append(all, p)
		}
	}

	if done := n.done(); len(ran) != jobs || len(slices.Compact(done)) != jobs {
		t.Errorf("%d jobs have run, and %d are acked", len(ran), len(done))
	}
	p.End()
	eventually(t, "all notes are removed", func() bool {
		for _, p := range all {
			p.Saw(nil, later())
		}
		left, _ := os.ReadDir(dir)
		return len(left) == 0
	})
}

func TestASlowJobKeepsNoOther(t *testing.T) {
	t.Parallel()
	n := newNode(10)
	p := attach(t, t.TempDir(), n.refill)
	id := p.open()

	eventually(t, "the others are back", func() bool { return n.holdsOnly(id) })
	if p.Running() != id || p.Done() {
		t.Error("the process need not ack its job itself")
	}
}

func TestAJobIsAckedWithoutAFurtherRequest(t *testing.T) {
	t.Parallel()
	n := newNode(10)
	p := attach(t, t.TempDir(), n.refill)
	if p.open(); p.Done() {
		eventually(t, "it is acked", func() bool { return len(n.done()) == 1 && n.holdsOnly() })
	}
}

func TestAStoppedTrayGetsNoJob(t *testing.T) {
	t.Parallel()
	n := newNode(10)
	p := attach(t, t.TempDir(), n.refill)
	p.Stop()

	if word := p.ask("open {}"); word != "dry" || p.HasJobs() || !n.holdsOnly() {
		t.Errorf("it says %q, and has %v", word, n.shown())
	}
}

func TestAJobThatAProcessCannotReadGoesBack(t *testing.T) {
	t.Parallel()
	n := newNode(2)
	n.payload = strings.Repeat("x", mostJSON)
	p := attach(t, t.TempDir(), n.refill)

	if word := p.ask("open {}"); word != "dry" {
		t.Errorf("it says %q", word)
	}
	if p.shut(); !n.holdsOnly() {
		t.Errorf("it has %v", n.shown())
	}
}

func TestADeadlineCountsFromTheCall(t *testing.T) {
	t.Parallel()
	s, sentAt := &state{phase: isOpen}, time.Now()
	s.refilled(&Refill{Count: 1}, []Job{{}}, nil, sentAt, sentAt.Add(80*time.Millisecond))
	if j := s.waiting[0]; j.deadline.Sub(sentAt) != 100*time.Millisecond || j.takeBackAt.After(j.deadline) {
		t.Errorf("%v after the call: %+v", j.deadline.Sub(sentAt), j)
	}
}

func TestNotesOutliveTheirFeeder(t *testing.T) {
	t.Parallel()
	n, dir := newNode(10), t.TempDir()
	var isCutOff atomic.Bool
	n.fault = func() (bool, bool) { return !isCutOff.Load(), true }
	p := attach(t, dir, n.refill)

	first := p.open()
	isCutOff.Store(true)
	want := map[string]bool{first: p.Done()}
	if want[first] && len(p.batch) > 0 {
		want[p.next()] = false
		delete(want, "")
	}
	if found := FindAbandoned(dir, nil); len(found) > 0 {
		t.Fatalf("while its feeder lives: %+v", found)
	}

	p.do(func() { p.doubt.failedAt = time.Now() })
	p.Close()
	FindAbandoned(dir, nil)[0].RemoveIfOf("other")
	found := FindAbandoned(dir, nil)
	if len(found) != 1 || found[0].Process != "pod/7" || !maps.Equal(found[0].IsDone, want) {
		t.Fatalf("%+v, want %v", found, want)
	}
	if again := FindAbandoned(dir, map[string]bool{found[0].Path: true}); len(again) > 0 {
		t.Errorf("settled notes are read again: %+v", again)
	}

	long := time.Now().Add(-keptFor)
	_ = os.Chtimes(found[0].Path, long, long)
	FindAbandoned(dir, nil)
	if left, _ := os.ReadDir(dir); len(left) > 0 {
		t.Errorf("after a day: %v", left)
	}
}

func TestNotesStayWhileALostAnswerMayHaveHadJobs(t *testing.T) {
	t.Parallel()
	n, dir := newNode(10), t.TempDir()
	n.fault = func() (bool, bool) { return true, false }
	p := attach(t, dir, n.refill)

	if word := p.ask("open {}"); word != "dry" || len(n.shown()) == 0 {
		t.Fatalf("it says %q, and has %v", word, n.shown())
	}
	if p.Close(); len(FindAbandoned(dir, nil)) != 1 {
		t.Error("the notes are gone")
	}
}

// A proxy may repeat a call whose answer it has lost.
func TestJobsOfAnAnswerThatNobodyMissesGoBack(t *testing.T) {
	t.Parallel()
	n := newNode(10)
	p := attach(t, t.TempDir(), n.refill)
	_, _ = n.refill(Refill{Count: 3})

	eventually(t, "they are back", func() bool { p.Saw(n.shown(), time.Now()); return n.holdsOnly() })
}

func TestNotesOutlastTheirProcessUntilItsJobIsBack(t *testing.T) {
	t.Parallel()
	n, dir := newNode(10), t.TempDir()
	p := attach(t, dir, n.refill)
	id := p.open()

	p.End()
	eventually(t, "the others are back", func() bool { return n.holdsOnly(id) && !p.HasJobs() })
	p.do(func() { p.step(time.Now()) })
	if left, _ := os.ReadDir(dir); len(left) != 1 {
		t.Error("a successor would not know of the process")
	}
}

func TestAProcessThatHangsBeforeItsBatchLosesIt(t *testing.T) {
	t.Parallel()
	n := newNode(10)
	p := attach(t, t.TempDir(), n.refill)
	p.ask("open {}")

	eventually(t, "all jobs are back", func() bool { return n.holdsOnly() })
	if p.Begin() {
		t.Error("one begins all the same")
	}
}
