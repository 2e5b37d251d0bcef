package memory

import (
	"errors"
	"io"
	"runtime"
	"sync/atomic"
	"testing"
	"testing/fstest"
	"testing/synctest"
	"time"
)

const (
	patience = 10 * time.Second
	largest  = 15 << 20
)

func smallBudget() *Budget { return NewBudget(256<<20, func() time.Duration { return patience }) }

func mustTake(t *testing.T, c Claim, size int) *Claim {
	t.Helper()
	if err := c.Take(t.Context(), size); err != nil {
		t.Error(err)
	}
	return &c
}

func TestOnlyItsLikeWaitsForALargeBody(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b, began := smallBudget(), time.Now()
		held := []*Claim{
			mustTake(t, b.For(Change), largest), mustTake(t, b.For(Answer), largest),
			mustTake(t, b.For(Change), Medium), mustTake(t, b.For(Change), Medium), mustTake(t, b.For(Change), Small),
		}

		grown := mustTake(t, b.For(Settle), Medium)
		held = append(held, mustTake(t, *grown, largest), mustTake(t, b.For(Local), largest))

		late := b.For(Change)
		if err := late.Take(t.Context(), Medium+1); !errors.Is(err, ErrBusy) || time.Since(began) != patience {
			t.Error(err, time.Since(began))
		}
		for _, c := range append(held, &late, held[0]) {
			c.Free()
		}
		if got := b.Stats(); got != (Stats{Limit: 256 << 20, Refused: 1}) {
			t.Errorf("%+v", got)
		}
	})
}

func TestSmallerCallsDoNotStarveTheLargest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b, order := smallBudget(), make(chan int, 2)
		first := mustTake(t, b.For(Change), 3<<20)
		for _, size := range []int{largest, 3 << 20} {
			go func() {
				defer mustTake(t, b.For(Change), size).Free()
				order <- size
			}()
			synctest.Wait()
		}

		first.Free()
		if got := [2]int{<-order, <-order}; got[0] != largest {
			t.Error(got)
		}
	})
}

func TestAStalledPeerIsCutOnlyWhenOthersWait(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := smallBudget()
		from, peer := io.Pipe()
		held := mustTake(t, b.For(Change), largest)
		go func() {
			transfer := held.Transfer(from, from)
			_, _ = io.Copy(io.Discard, transfer)
			transfer.End()
			held.Free()
		}()
		send := func(bytes int) error {
			_, err := peer.Write(make([]byte, bytes))
			time.Sleep(stalledAfter - time.Second)
			return err
		}

		time.Sleep(time.Hour)
		if err := send(leastProgress); err != nil {
			t.Fatal("it was cut while nobody waited:", err)
		}
		next := b.For(Change)
		go next.Await(largest)
		if err := errors.Join(send(leastProgress), send(leastProgress), send(1)); err != nil {
			t.Fatal("it was cut although it made progress:", err)
		}
		synctest.Wait()
		if send(1) == nil || !next.IsHeld() {
			t.Error("a trickle keeps the budget")
		}
	})
}

func TestLimitIsTheLeastOfAll(t *testing.T) {
	root := fstest.MapFS{}
	for _, c := range []struct {
		files map[string]string
		want  int64
	}{
		{map[string]string{"proc/meminfo": "MemTotal: 1000 kB\n", "proc/self/cgroup": "0::/a/b\n"}, 1000 << 10},
		{map[string]string{"sys/fs/cgroup/a/b/memory.max": "max\n", "sys/fs/cgroup/a/b/memory.current": "1\n"}, 1000 << 10},
		{map[string]string{"sys/fs/cgroup/a/memory.max": "9000\n", "sys/fs/cgroup/a/memory.current": "1\n"}, 9000},
		{map[string]string{"sys/fs/cgroup/a/b/memory.high": "8000\n"}, 8000},
		{map[string]string{
			"proc/self/cgroup": "4:memory:/\n", "sys/fs/cgroup/memory/memory.limit_in_bytes": "9223372036854771712\n",
			"sys/fs/cgroup/memory/memory.usage_in_bytes": "1\n",
			"sys/fs/cgroup/memory/memory.stat":           "rss 1\nhierarchical_memory_limit 7000\n",
		}, 7000},
	} {
		for name, text := range c.files {
			root[name] = &fstest.MapFile{Data: []byte(text)}
		}
		if got := (Machine{root}).Limit(); got != c.want {
			t.Errorf("with %v: %d", c.files, got)
		}
	}
}

func TestNothingThatLinuxCanFreeBringsAKillNearer(t *testing.T) {
	const group = "sys/fs/cgroup/a/"
	root := fstest.MapFS{}
	for _, c := range []struct {
		file, text string
		want       int64
	}{
		{"proc/meminfo", "MemTotal: 1000 kB\nMemAvailable: 100 kB\n", 100 << 10},
		{"proc/self/cgroup", "0::/a\n", 100 << 10},
		{group + "memory.current", "8000\n", 100 << 10},
		{group + "memory.high", "8000\n", 100 << 10},
		{group + "memory.max", "9000\n", 1000},
		{group + "memory.stat", "inactive_file 2000\nslab_reclaimable 500\n", 3500},
		{"proc/meminfo", "MemTotal: 1000 kB\nMemAvailable: 100 kB\nSwapFree: 1 kB\n", 4524},
		{group + "memory.swap.max", "700\n", 4200},
		{group + "memory.swap.current", "800\n", 3500},
		{"proc/meminfo", "MemTotal: 1000 kB\n", 3500},
	} {
		root[c.file] = &fstest.MapFile{Data: []byte(c.text)}
		if got := (Machine{root}).UntilKilled(); got != c.want {
			t.Errorf("with %+v: %d", c, got)
		}
	}
}

func TestALargeChangeWaitsForMemoryThatIsReallyFree(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var free atomic.Int64
		free.Store(60 << 20)
		h := NewHeadroom(free.Load)
		b, began := smallBudget().Within(h), time.Now()
		done := make(chan error)
		push := func() {
			c := b.For(Change)
			err := c.Take(t.Context(), largest)
			c.Free()
			done <- err
		}

		go push()
		synctest.Wait()
		mustTake(t, b.For(Change), 5<<20).Free()
		mustTake(t, b.For(Answer), largest).Free()
		mustTake(t, b.For(Settle), largest).Free()
		if waited := time.Since(began); waited > 0 {
			t.Error("the others have waited for", waited)
		}
		if err := <-done; !errors.Is(err, ErrBusy) || time.Since(began) != patience {
			t.Error(err, time.Since(began))
		}

		go push()
		var inKernel atomic.Int64
		inKernel.Store(3 << 20)
		h.Owe(func() Debt { return Debt{Burst: 1 << 19, InKernel: inKernel.Load()} })
		free.Store(100 << 20)
		time.Sleep(time.Second)
		select {
		case err := <-done:
			t.Fatal("it has taken what is owed to the hub:", err)
		default:
			inKernel.Store(0)
		}
		if err := <-done; err != nil || b.Stats() != (Stats{Limit: 256 << 20, Refused: 1}) {
			t.Errorf("%v, %+v", err, b.Stats())
		}
	})
}

func TestAMediumChangeWaitsOnlyIfSocketsHaveUsedUpTheMemory(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := NewHeadroom(func() int64 { return lastBytes + 8<<20 })
		b := smallBudget().Within(h)
		asked := 0
		owe := func(debt Debt) {
			h.Owe(func() Debt { asked++; return debt })
			time.Sleep(readEvery)
		}
		owe(Debt{Burst: mostOwed}) // a hub that only keeps a history
		mustTake(t, b.For(Change), Medium).Free()

		owe(Debt{Sockets: 1, Burst: mostOwed, InKernel: 2 << 20})
		for range 3 {
			mustTake(t, b.For(Change), 1<<20).Free()
		}
		if asked != 2 {
			t.Errorf("it has asked for the debt %d times", asked)
		}

		owe(Debt{Sockets: 1, InKernel: 8 << 20})
		chunked := mustTake(t, b.For(Change), modest)
		if err := chunked.TakeUpTo(t.Context(), 1<<20, Medium); err != nil {
			t.Error("a body has waited within its lane:", err)
		}
		chunked.Free()
		mustTake(t, b.For(Change), modest).Free()
		mustTake(t, b.For(Settle), Medium).Free()
		if c := b.For(Change); !errors.Is(c.Take(t.Context(), 1<<20), ErrBusy) {
			t.Error("it has taken what the kernel holds")
		}
	})
}

func TestOneReadingOfTheHeadroomIsHandedOutOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := NewHeadroom(func() int64 { return lastBytes + 1000 })
		for range 2 {
			if !h.Take(600) || h.Take(600) || !h.Take(400) {
				t.Error(h.left)
			}
			time.Sleep(readEvery)
		}
	})
}

func TestVersionOneLimitsMemoryAndSwapTogether(t *testing.T) {
	root := fstest.MapFS{}
	for name, text := range map[string]string{
		"proc/meminfo":     "MemTotal: 1000 kB\nMemAvailable: 100 kB\nSwapFree: 100 kB\n",
		"proc/self/cgroup": "4:memory:/\n",

		"sys/fs/cgroup/memory/memory.limit_in_bytes": "9000\n",
		"sys/fs/cgroup/memory/memory.usage_in_bytes": "8000\n",
		"sys/fs/cgroup/memory/memory.stat":           "hierarchical_memsw_limit 9500\ntotal_swap 200\n",
	} {
		root[name] = &fstest.MapFile{Data: []byte(text)}
	}
	if got := (Machine{root}).UntilKilled(); got != 1300 {
		t.Error(got)
	}

	root["sys/fs/cgroup/memory/memory.kmem.usage_in_bytes"] = &fstest.MapFile{Data: []byte("400\n")}
	if m := (Machine{root}); m.UntilKilled() != 1700 || m.KernelBytesInDoubt(500) != 400 {
		t.Error("with memory of the kernel:", m.UntilKilled(), m.KernelBytesInDoubt(500))
	}

	root["proc/self/cgroup"] = &fstest.MapFile{Data: []byte("4:memory:/own\n")}
	for name, text := range map[string]string{"limit": "9000", "usage": "100", "kmem.usage": "30"} {
		root["sys/fs/cgroup/memory/own/memory."+name+"_in_bytes"] = &fstest.MapFile{Data: []byte(text)}
	}
	if got := (Machine{root}).KernelBytesInDoubt(500); got != 30 {
		t.Error("within another group:", got)
	}
}

func TestTheKernelsBytesAreInDoubtOnlyNearAGroupsLimit(t *testing.T) {
	const group = "sys/fs/cgroup/memory/own/memory."
	root := fstest.MapFS{
		"proc/meminfo":                {Data: []byte("MemTotal: 1000 kB\nMemAvailable: 1 kB\n")},
		"proc/self/cgroup":            {Data: []byte("4:memory:/own\n")},
		group + "usage_in_bytes":      {Data: []byte("8000\n")},
		group + "kmem.usage_in_bytes": {Data: []byte("400\n")},
	}
	for limit, want := range map[string]int64{
		"9223372036854771712": 1024, // none
		"9000":                1024,
		"8700":                800,
		"8100":                200,
	} {
		root[group+"limit_in_bytes"] = &fstest.MapFile{Data: []byte(limit)}
		m := Machine{root}
		if got := m.UntilKilled() - m.KernelBytesInDoubt(300); got != want {
			t.Errorf("within %s: %d bytes are free", limit, got)
		}
	}
}

func TestABodyThatGrowsAsksOnlyForWhatItHasAndStaysInALane(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := smallBudget().Within(NewHeadroom(func() int64 { return 60 << 20 }))
		c := mustTake(t, b.For(Change), Medium)
		if err := c.Take(t.Context(), largest); !errors.Is(err, ErrBusy) || b.Stats().Used != Medium {
			t.Errorf("%v, %+v", err, b.Stats())
		}
		for i, want := range []error{nil, nil, ErrBusy} {
			began := time.Now()
			err := c.TakeUpTo(t.Context(), (i+1)*3<<20, largest)
			if !errors.Is(err, want) || b.Stats().Used != 4<<20 || time.Since(began) >= 2*time.Second {
				t.Errorf("%d: %v, %+v", i, err, b.Stats())
			}
		}
	})
}

func TestABodyThatGrowsWaitsForTheNextCollection(t *testing.T) {
	forced := func() uint32 {
		var m runtime.MemStats
		runtime.ReadMemStats(&m)
		return m.NumForcedGC
	}

	synctest.Test(t, func(t *testing.T) {
		var before uint32
		b := smallBudget().Within(NewHeadroom(func() int64 {
			if forced() == before { // garbage fills the node
				return 0
			}
			return 200 << 20
		}))
		c := b.For(Change)
		for _, known := range []int{Medium, 8 << 20, 16 << 20} {
			time.Sleep(readEvery)
			before = forced()
			if err := c.TakeUpTo(t.Context(), known, largest); err != nil {
				t.Errorf("at %d MiB: %v", known>>20, err)
			}
		}
	})
}

func TestARefusalHasTheGarbageCollected(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		h := NewHeadroom(func() int64 { return 0 })
		h.Take(1)
		h.Take(1)
		synctest.Wait()
		if runtime.ReadMemStats(&after); after.NumForcedGC != before.NumForcedGC+1 {
			t.Error(before.NumForcedGC, after.NumForcedGC)
		}
	})
}
