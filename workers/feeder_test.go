package workers

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/queue"
	"pogod/workers/ahead"
	"pogod/workers/tray"
	"pogod/workers/tray/traytest"
)

// laid is a batch as its script has it.
type laid struct {
	traytest.Process
	leases []uint64
}

// fill is for the only script that has a tray.
func (k *caller) fill(queues string) (batch laid) {
	k.b.t.Helper()
	code, body, err := k.c.Call(link.Request(nil, link.Fill).String(queues))
	if code != 1 || err != nil {
		k.b.t.Fatal(code, err)
	}
	if len(body) == 0 {
		return batch
	}

	f := link.NewFields(body)
	of, at, within := f.String(), f.Int(), f.Int()
	for batch.At = at; f.More(); {
		lease, message, _ := link.ParseDelivery(f.Bytes())
		if batch.leases = append(batch.leases, lease); !strings.HasSuffix(string(message), `"ahead":true}`) {
			k.b.t.Errorf("%s", message)
		}
	}
	if of != queues || within != 100 {
		k.b.t.Errorf("a batch of %q, for %d ms", of, within)
	}

	rs := k.b.runners
	rs.mu.Lock()
	defer rs.mu.Unlock()
	for _, f := range rs.feeders {
		batch.Notes = f.tray.File()
	}
	return batch
}

func (b *bench) reserveMany(count int, d queue.Delivery) (leases []uint64) {
	b.state.apply(func() {
		for range count {
			leases = append(leases, b.state.reserveLocked(d).Lease)
		}
	})
	b.reconciled()
	return leases
}

// withBatch has a script with the first four of ten jobs in its tray.
func withBatch(t *testing.T) (b *bench, k *caller, batch laid, leases []uint64) {
	t.Helper()
	b, k, running := aheadBench(t)
	short := job("mail", "q", "short")
	short.Name = pausedName
	leases = b.reserveMany(10, short)
	k.ackAsync(running.Lease).commit()

	if batch = k.fill(""); !slices.Equal(batch.leases, leases[:tray.FirstJobs]) {
		t.Fatalf("it has got %v of %v", batch.leases, leases)
	}
	b.reconciled()
	return b, k, batch, leases
}

// wantAcked waits for exactly these acks.
func (b *bench) wantAcked(leases ...uint64) {
	b.t.Helper()
	s := b.state
	s.await(b.t, "the acks", func() bool {
		return len(s.posted) == len(leases) && !slices.ContainsFunc(leases, func(l uint64) bool { return !s.settled[l] })
	})
}

func TestACallFollowsTheNotesOfItsScript(t *testing.T) {
	t.Parallel()
	b, k, batch, leases := withBatch(t)
	b.wantAhead(ahead.MaxJobs - 10)
	if status := b.runners.Status()[0]; status.Running != 1 {
		t.Errorf("%+v", status)
	}

	batch.Run(2)
	batch.Begin()
	if a := k.call(); a.lease != leases[3] {
		t.Errorf("the next job is %+v of %v", a, leases)
	}
	b.wantAcked(leases[:2]...)
	b.onlyEnd(leases[2], command.Unsettled, "the handler in worker mail ended without ack, release or fail")
	if _, isNamed := b.runners.Named(leases[0]); !isNamed {
		t.Error("late output would have no job")
	}
}

func TestABatchIsTakenBack(t *testing.T) {
	t.Parallel()
	for name, cause := range map[string]func(b *bench, leases []uint64){
		"its job is slow":  func(b *bench, _ []uint64) { b.clock.Advance(ahead.MaxWaitAhead) },
		"a pause":          func(b *bench, _ []uint64) { b.state.paused.Store(true) },
		"a paused name":    func(b *bench, _ []uint64) { b.state.pausesName.Store(true) },
		"a limit":          func(b *bench, _ []uint64) { b.state.gate.Store(&queue.Gate{}) },
		"a cancellation":   func(b *bench, _ []uint64) { b.state.change(func() { b.state.held[3].Stopping = true }) },
		"a lost lease":     func(b *bench, leases []uint64) { b.state.change(func() { b.state.dropLocked(leases[3]) }) },
		"a stale session":  func(b *bench, _ []uint64) { b.state.change(func() { b.state.needs = 1 << 20 }) },
		"a stop":           func(b *bench, _ []uint64) { b.runners.Dismiss() },
		"its host leaves":  func(b *bench, _ []uint64) { b.runners.Leave(b.runners.Activities()[0].PID) },
		"a job has output": func(b *bench, leases []uint64) { b.runners.CatchUpWith(leases[1]) },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b, _, batch, leases := withBatch(t)
			batch.Run(1)
			batch.Begin()
			cause(b, leases)
			b.reconciled()

			b.wantAcked(leases[0])
			b.state.await(t, "the second job is an attempt", func() bool { return b.state.running[leases[1]] })
			if batch.Done() {
				t.Error("the script goes on")
			}
		})
	}
}

func TestACancelledJobDoesNotBeginAfterItsBatch(t *testing.T) {
	t.Parallel()
	b, k, _, leases := withBatch(t)
	b.state.change(func() { b.state.held[0].Stopping = true })
	b.reconciled()

	k.next()
	b.state.await(t, "it goes back", func() bool {
		return slices.ContainsFunc(b.state.gaveBack, func(d queue.Delivery) bool { return d.Lease == leases[0] })
	})
}

func TestTheTimeOutOfAJobInATrayRuns(t *testing.T) {
	t.Parallel()
	b, _, batch, leases := withBatch(t)
	batch.Begin()
	b.runners.CatchUpWith(leases[0])

	b.clock.Advance(job("", "", "").Timeout)
	b.state.await(t, "the interrupt", func() bool { return len(b.state.interrupts) > 0 })
	if got := b.state.seen().interrupts[0].lease; got != leases[0] {
		t.Error(got)
	}
}

func TestAScriptThatDiesAtABatchCostsOnlyItsOwnJob(t *testing.T) {
	t.Parallel()
	b, k, batch, leases := withBatch(t)
	batch.Run(1)
	batch.Begin()
	k.c.Close()

	b.onlyEnd(leases[1], command.Interrupted, queue.ReasonWorkerLost)
	b.wantAcked(leases[0])
	if a := b.runner("mail").call(); a.lease != leases[2] {
		t.Errorf("the next job is %+v of %v", a, leases)
	}
}

func TestAStopWaitsForTheJobOfATray(t *testing.T) {
	t.Parallel()
	b, _, batch, _ := withBatch(t)
	batch.Begin()
	if doing := b.runners.Activities(); len(doing) != 1 || doing[0].Delivery == nil {
		t.Errorf("%+v", doing)
	}
	if b.runners.Dismiss(); len(b.runners.Unfinished(false)) != 1 {
		t.Error("no job is unfinished")
	}

	soon, cancel := context.WithTimeout(t.Context(), 20*time.Millisecond)
	defer cancel()
	if b.runners.Drain(soon) {
		t.Error("idle while a job runs")
	}
}

func TestSomeJobsGetIntoNoTray(t *testing.T) {
	t.Parallel()
	for _, change := range []func(*queue.Delivery){
		func(d *queue.Delivery) { d.Group = "g" },
		func(d *queue.Delivery) { d.AtMostOnce = true },
		func(d *queue.Delivery) { d.IsChild = true },
		func(d *queue.Delivery) { d.Shelved = 1 << 20 },
		func(d *queue.Delivery) { d.Payload = make([]byte, batchBytes/2) }, // six times that as JSON
	} {
		b, k, running := aheadBench(t)
		d := job("mail", "q", "x")
		change(&d)
		leases := b.reserveMany(4, d)
		k.ackAsync(running.Lease).commit()

		if batch, a := k.fill(""), k.call(); len(batch.leases) > 0 || a.lease != leases[0] {
			t.Errorf("its tray has %v of %v, and its next job is %d", batch.leases, leases, a.lease)
		}
	}
}

func TestATrayKeepsMaxJobs(t *testing.T) {
	t.Parallel()
	b, k, running := aheadBench(t)
	b.runners.Configure([]Worker{{Name: "mail", Queues: []string{"q"}, WorkAhead: true, MaxJobs: 53}}, killGrace)
	b.reserveMany(10, job("mail", "q", "short"))
	k.ackAsync(running.Lease).commit()

	batch := k.fill("")
	if done, more := batch.Run(len(batch.leases)), k.fill(""); done != 2 || len(more.leases) > 0 || k.call().code != 0 {
		t.Errorf("after 51 jobs, it has got %v and %v", batch.leases, more.leases)
	}
}

// takesAhead lets a script that works ahead take a job, and ack it without a wait.
func (b *bench) takesAhead(k *caller, inCluster int64) (mayLag bool) {
	b.t.Helper()
	b.state.change(func() { b.state.ready["q"] = 1 })
	answered := make(chan answer, 1)
	go func() { // ended by the answer
		_, body, _ := k.c.Call(link.Request(nil, link.ReserveAhead).String("q").Int(inCluster))
		answered <- answer{msg: string(body)}
	}()
	b.state.await(b.t, "a credit", func() bool { return b.state.free("reserve/q") == 1 })
	d := b.state.reserve(job("reserve/q", "q", "x"))

	if mayLag = strings.HasSuffix(get(b.t, answered).msg, `"ahead":true}`); mayLag {
		b.reconciled()
		b.beginSettling(d.Lease)
		k.ackAsync(d.Lease).commit()
	}
	return mayLag
}

func TestAReserverWorksAheadInAClusterOnlyIfItSaysSo(t *testing.T) {
	t.Parallel()
	for inCluster, want := range []bool{false, true} {
		if b := newBench(t); b.takesAhead(b.runner(""), int64(inCluster)) != want {
			t.Errorf("with %d: want %t", inCluster, want)
		}
	}
}

// reserverWithBatch is withBatch for a script with its own loop.
func reserverWithBatch(t *testing.T) (b *bench, k *caller, batch laid) {
	t.Helper()
	b = newSingleBench(t)
	k = b.runner("")
	for range 30 {
		b.takesAhead(k, 0)
	}
	b.reconciled()
	if asked := b.state.seen().credits.Workers[1]; asked.Ahead != 29 {
		t.Fatalf("after 29 quick returns, the node asks for %+v", asked)
	}

	b.reserveMany(10, job("reserve/q", "q", "short"))
	other := k.fill("other")
	if batch = k.fill("q"); len(other.leases) > 0 || len(batch.leases) != tray.FirstJobs {
		t.Fatalf("it has got %v for another queue, and %v", other.leases, batch.leases)
	}
	b.reconciled()
	return b, k, batch
}

func TestAReserversBatchYieldsToAMoreUrgentJob(t *testing.T) {
	t.Parallel()
	b, _, batch := reserverWithBatch(t)
	batch.Run(1)
	b.state.overtaken.Store(true)
	b.reconciled()
	b.state.await(t, "the others go back", func() bool { return len(b.state.gaveBack) == 9 })
}

func TestAClearFindsTheJobsOfATrayInTheirQueue(t *testing.T) {
	t.Parallel()
	b, _, batch := reserverWithBatch(t)
	batch.Begin()
	b.runners.ReturnAhead(t.Context(), "q")
	if back := len(b.state.seen().gaveBack); back != 9 {
		t.Error(back, "jobs are back")
	}
}
