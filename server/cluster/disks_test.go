package cluster

import (
	"cmp"
	"sync/atomic"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/raftfsm/disk"
)

// fakeGroup has the disk that a test gives it.
type fakeGroup struct {
	raft     *fakeRaft
	latency  atomic.Pointer[disk.Latency]
	expected atomic.Int64 // of the voter
	resigned atomic.Bool
}

func (g *fakeGroup) Transfer(to string) error {
	g.raft.added <- "leader " + to
	g.raft.mu.Lock()
	defer g.raft.mu.Unlock()
	return g.raft.keepErr
}

func (g *fakeGroup) Latency() disk.Latency              { return *cmp.Or(g.latency.Load(), &disk.Latency{}) }
func (g *fakeGroup) ExpectSyncs(_, voter time.Duration) { g.expected.Store(int64(voter)) }
func (g *fakeGroup) Resign(string)                      { g.resigned.Store(true) }

func newestVoters(t *testing.T) (a, b, c *node) {
	t.Helper()
	a, b, c = threeVoters(t)
	for _, n := range []*node{a, b, c} {
		n.level.Store(command.MaxLevel())
	}
	return a, b, c
}

func TestASlowLeaderHandsOverToTheQuickVoter(t *testing.T) {
	t.Parallel()
	a, b, c := newestVoters(t)
	slow := &disk.Latency{Sync: 400 * time.Millisecond, SlowMedian: time.Second}
	for _, n := range []*node{b, c, a} {
		n.group.latency.Store(slow)
	}
	eventually(t, "an election would wait for a slow vote", func() bool {
		return a.group.expected.Load() == int64(slow.Sync) && len(a.Roster.SlowDisks()) == 2
	})

	b.group.latency.Store(nil) // c has applied more
	if got := get(t, a.raft.added, "the hand-over"); got != "leader "+b.id {
		t.Error(got)
	}
	a.journal.await(t, 1, "level=WARN", "much slower", b.id)
	if got := a.Roster.SlowDisks(); len(got) != 1 || got["name-of-"+c.id] != time.Second {
		t.Error(got)
	}
}

func TestALeaderWhoseWriteHangsResigns(t *testing.T) {
	t.Parallel()
	a, _, _ := newestVoters(t)
	a.group.latency.Store(&disk.Latency{Pending: disk.StallsAfter})
	eventually(t, "it resigns", a.group.resigned.Load)
}

func TestWhenTheOthersDoBetterAlone(t *testing.T) {
	t.Parallel()
	quick, slow := disk.Latency{Sync: time.Millisecond}, disk.Latency{Sync: 500 * time.Millisecond}
	afterLarge := []disk.Latency{quick, {LargeAppend: 3 * time.Second}}
	if (voterDisks{afterLarge, 2}).doBetterAlone(disk.Latency{Pending: 4 * time.Second, Allowance: time.Minute}) {
		t.Error("the last leader was as slow with that job")
	}
	if !(voterDisks{afterLarge, 2}).doBetterAlone(disk.Latency{Pending: 2 * time.Second, Allowance: time.Second}) {
		t.Error("a follower's earlier stall excuses an append that is too small for it")
	}

	for name, c := range map[string]struct {
		others  []disk.Latency
		seconds time.Duration
		want    bool
	}{
		"a stall":                   {[]disk.Latency{quick, quick}, 2, true},
		"a short stall":             {[]disk.Latency{quick, quick}, 1, false},
		"a voter is down":           {[]disk.Latency{quick}, 9, false},
		"a voter stalls too":        {[]disk.Latency{quick, {Pending: 2 * time.Second}}, 3, false},
		"a stall after a large job": {afterLarge, 2, true},
		"a write of several syncs":  {[]disk.Latency{slow, slow}, 4, false},
		"a stall beside slow disks": {[]disk.Latency{slow, slow}, 5, true},
	} {
		if got := (voterDisks{c.others, 2}).doBetterAlone(disk.Latency{Pending: c.seconds * time.Second}); got != c.want {
			t.Error(name)
		}
	}
}

func TestTwoSlowWritesInARowMakeAStall(t *testing.T) {
	t.Parallel()
	const ms = time.Millisecond
	for name, c := range map[string]struct {
		inARow time.Duration
		voter  disk.Latency
		want   bool
	}{
		"two slow writes":                {2000 * ms, disk.Latency{Sync: ms}, true},
		"too short together":             {1900 * ms, disk.Latency{Sync: ms}, false},
		"minutes after a slow large job": {2000 * ms, disk.Latency{LargeAppend: 4000 * ms}, true},
		"all disks are slow":             {3000 * ms, disk.Latency{Sync: 500 * ms}, false},
		"all have just slowed down":      {3000 * ms, disk.Latency{Pending: 500 * ms}, false},
		"all stall again and again":      {3000 * ms, disk.Latency{LastLong: 1000 * ms}, false},
	} {
		others := voterDisks{[]disk.Latency{c.voter, c.voter}, 2}
		if others.doBetterAlone(disk.Latency{InARow: c.inARow, Pending: c.inARow / 2}) != c.want {
			t.Error(name)
		}
	}
}

func TestOnlyAMajorityExcusesTwoSlowWrites(t *testing.T) {
	t.Parallel()
	quick, long, large := disk.Latency{}, disk.Latency{LastLong: time.Second}, disk.Latency{LargeAppend: 4 * time.Second}
	for name, c := range map[string]struct {
		others  []disk.Latency
		resigns bool
	}{
		"one long write of one voter":          {[]disk.Latency{long, quick}, true},
		"one slow large append of one voter":   {[]disk.Latency{large, quick}, true},
		"a large job that is slow everywhere":  {[]disk.Latency{large, large}, false},
		"two of four others have long writes":  {[]disk.Latency{long, long, quick, quick}, true},
		"most of four others have long writes": {[]disk.Latency{long, long, long, quick}, false},
	} {
		others := voterDisks{c.others, (len(c.others)+1)/2 + 1}
		if others.doBetterAlone(disk.Latency{InARow: 3 * time.Second, WroteLarge: true}) != c.resigns {
			t.Error(name)
		}
	}
}

func TestEachHandOverForSpeedDelaysTheNext(t *testing.T) {
	t.Parallel()
	var s slowness
	now := time.Minute
	for _, c := range []struct{ after, want time.Duration }{
		{0, slowFor}, {time.Minute, 2 * slowFor}, {time.Minute, 4 * slowFor}, {calmFor, slowFor},
	} {
		now += c.after
		began := now
		for !s.lasts(now, disk.SlowSync) {
			now += checkEvery
		}
		s.yield(now)
		if now-began != c.want {
			t.Errorf("%s after the last: %s, want %s", c.after, now-began, c.want)
		}
	}
}

func TestSpaceAndSpeedSendLeadershipOnlyOneWay(t *testing.T) {
	t.Parallel()
	var all []fitness
	for _, sync := range []time.Duration{time.Millisecond, 300 * time.Millisecond, 2 * time.Second} {
		for _, lowSpace := range []bool{false, true} {
			all = append(all, fitness{lowSpace: lowSpace, disk: &disk.Latency{Sync: sync}})
		}
	}
	yields := func(from, to fitness) bool { return from.yieldsForSpace(to) || from.yieldsForSpeed(to) }
	for i, a := range all {
		for k, b := range all {
			if yields(a, b) && yields(b, a) {
				t.Errorf("%d and %d take turns", i, k)
			}
		}
	}

	if quick, slow := all[1], all[3]; !yields(slow, quick) {
		t.Error("a slow leader stays if all lack space")
	}
	if full, slow := all[1], all[4]; !yields(full, slow) {
		t.Error("a full leader stays")
	}
}
