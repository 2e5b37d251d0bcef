package tray

import (
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"go.uber.org/goleak"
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
		p.ask("open {}")
		own, dies, oldBeat := "", false, n.shown()
		for own == "" && !dies {
			id, isInTime := p.receive()
			if dies = r.IntN(600) == 0; !isInTime || dies {
				break
			}

			job, _, _ := strings.Cut(id, ":")
			if ran[job] {
				t.Fatalf("job %s runs twice", job)
			}
			ran[job] = true
			p.note(noteBegun, id)

			switch r.IntN(300) {
			case 0:
				time.Sleep(takeBackAfter + 2*lookEvery)
			case 1, 2, 3:
				own = id
				continue
			case 4:
				own, dies = id, true
				continue
			case 5, 6, 7, 8, 9:
				p.Saw(slices.Concat(oldBeat, n.shown()), time.Now())
				time.Sleep(time.Millisecond)
			case 10, 11, 12, 13:
				p.ask("more")
			}
			p.note(noteDone, id)
		}

		if dies {
			p.End()
		} else {
			p.close()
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
	id := p.take()
	p.note(noteBegun, id)

	eventually(t, "the others are back", func() bool { return n.holdsOnly(id) })
	p.note(noteDone, id)
	eventually(t, "it is acked without a further request", func() bool { return len(n.done()) == 1 })
}

func TestAStoppedTrayGetsNoJob(t *testing.T) {
	t.Parallel()
	n := newNode(10)
	p := attach(t, t.TempDir(), n.refill)
	p.Stop()

	p.ask("open {}")
	if word, _ := p.receive(); word != "dry" || p.HasJobs() || !n.holdsOnly() {
		t.Errorf("it says %q, and has %v", word, n.shown())
	}
}

func TestAJobThatAProcessCannotReadGoesBack(t *testing.T) {
	t.Parallel()
	n := newNode(2)
	n.payload = strings.Repeat("x", mostMessage)
	p := attach(t, t.TempDir(), n.refill)

	p.ask("open {}")
	if word, _ := p.receive(); word != "dry" {
		t.Errorf("it says %q", word)
	}
	if p.close(); !n.holdsOnly() {
		t.Errorf("it has %v", n.shown())
	}
}

func TestADeadlineCountsFromTheCall(t *testing.T) {
	t.Parallel()
	socket, err := newSocket()
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = socket.close() }()

	f, sentAt := &feeder{socket: socket, phase: isOpen}, time.Now()
	f.refilled(&Refill{Count: 1}, []Job{{}}, nil, sentAt, sentAt.Add(80*time.Millisecond))
	if j := f.waiting[0]; j.deadline.Sub(sentAt) != 100*time.Millisecond || j.takeBackAt.After(j.deadline) {
		t.Errorf("%v after the call: %+v", j.deadline.Sub(sentAt), j)
	}
}

func TestNotesOutliveTheirFeeder(t *testing.T) {
	t.Parallel()
	n, dir := newNode(10), t.TempDir()
	isFirst := true
	n.fault = func() (bool, bool) { defer func() { isFirst = false }(); return isFirst, true }
	p := attach(t, dir, n.refill)

	p.ask("open {}")
	eventually(t, "it has jobs", func() bool { return len(n.shown()) > 0 })
	p.note(noteBegun, "0:1")
	p.note(noteDone, "0:1")
	p.note(noteBegun, "1:2")
	_, _ = p.notes.WriteString("D 1:2") // the disk was full
	if found := FindAbandoned(dir); len(found) > 0 {
		t.Fatalf("while its feeder lives: %+v", found)
	}

	p.Close()
	FindAbandoned(dir)[0].RemoveIfOf("other")
	found := FindAbandoned(dir)
	if len(found) != 1 || found[0].Process != "pod/7" ||
		!found[0].Done["0:1"] || found[0].Done["1:2"] || !found[0].Begun["1:2"] || found[0].Begun["2:3"] {
		t.Fatalf("%+v", found)
	}

	long := time.Now().Add(-keptFor)
	_ = os.Chtimes(found[0].path, long, long)
	FindAbandoned(dir)
	if left, _ := os.ReadDir(dir); len(left) > 0 {
		t.Errorf("after a day: %v", left)
	}
}

func TestNotesStayWhileALostAnswerMayHaveHadJobs(t *testing.T) {
	t.Parallel()
	n, dir := newNode(10), t.TempDir()
	n.fault = func() (bool, bool) { return true, false }
	p := attach(t, dir, n.refill)

	p.ask("open {}")
	if word, _ := p.receive(); word != "dry" || len(n.shown()) == 0 {
		t.Fatalf("it says %q, and has %v", word, n.shown())
	}
	if p.Close(); len(FindAbandoned(dir)) != 1 {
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
	id := p.take()
	p.note(noteBegun, id)

	p.End()
	eventually(t, "the others are back", func() bool { return n.holdsOnly(id) && !p.HasJobs() })
	p.do(func() { p.step(time.Now()) })
	if left, _ := os.ReadDir(dir); len(left) != 1 {
		t.Error("a successor would not know of the process")
	}
}

func TestAProcessThatKeepsAJobWithoutBeginningIsStuck(t *testing.T) {
	t.Parallel()
	n := newNode(10)
	p := attach(t, t.TempDir(), n.refill)
	id := p.take()

	eventually(t, "it is stuck", func() bool { p.Saw([]Name{{ID: id}}, time.Now()); return p.IsStuck() })
	p.End()
	eventually(t, "all jobs are back", func() bool { return n.holdsOnly() })
}

func TestAWindowFollowsThePace(t *testing.T) {
	t.Parallel()
	var w window
	now := time.Now()
	w.restart(now)
	run := func(jobs int) (isShort bool) {
		now, w.begun = now.Add(horizon), jobs
		return w.measure(now)
	}

	if w.starved(); !run(0) || w.size != 2*firstJobs {
		t.Errorf("after it has waited for jobs: %+v", w)
	}
	if !run(10_000) || w.size != MostJobs || !run(20) || w.size != 20 || run(1) {
		t.Errorf("%+v", w)
	}
}
