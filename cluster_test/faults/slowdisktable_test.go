package faults_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

// slowPlaces say whose disks are slow. 0 is the leader, and 1 and 2 are its followers.
var slowPlaces = []struct {
	name  string
	roles []int
}{
	{"leader", []int{0}},
	{"follower", []int{1}},
	{"followers", []int{1, 2}},
	{"two", []int{0, 1}},
	{"all", []int{0, 1, 2}},
}

// A disk in the column "stalls" stands still twice, with a rest between.
const (
	stallLasts = 8 * time.Second
	stallRest  = 2 * time.Second
)

// slowWays have the time of a sync, or 0 for stalls.
var slowWays = []struct {
	name  string
	delay time.Duration
}{
	{"50ms", 50 * time.Millisecond},
	{"150ms", 150 * time.Millisecond},
	{"500ms", 500 * time.Millisecond},
	{"stalls", 0},
}

var slowEvents = []struct {
	name    string
	happens func(s *slowCluster)
}{
	{"nothing", func(*slowCluster) {}},
	{"kill", func(s *slowCluster) { s.killNode(s.first) }},
	{"restart", (*slowCluster).restartLeader},
	{"reboot", (*slowCluster).rebootAll},
	{"transfer", (*slowCluster).transfer},
}

// TestSlowDisks crosses which disks are slow, how, and what happens meanwhile. While they are still slow, a leader must
// accept a push in time, and jobs must run. Nothing may be lost. The sample has each of the three lists whole.
func TestSlowDisks(t *testing.T) {
	t.Parallel()
	ways := harness.NewSample(t, len(slowPlaces), len(slowWays))
	events := harness.NewSample(t, len(slowPlaces), len(slowEvents))
	for p, place := range slowPlaces {
		for w, way := range slowWays {
			for e, event := range slowEvents {
				if ways.Has(p, w) && events.Has(p, e) {
					t.Run(place.name+"-"+way.name+"/"+event.name, func(t *testing.T) {
						t.Parallel()
						runSlowCell(t, place.roles, way.delay, event.happens)
					})
				}
			}
		}
	}
}

func runSlowCell(t *testing.T, roles []int, delay time.Duration, happens func(*slowCluster)) {
	s := newSlowCluster(t)
	var lastStall time.Time
	if delay > 0 {
		s.throttle(delay, roles...)
	} else {
		lastStall = time.Now().Add(2*stallLasts + stallRest)
		s.stall(stallLasts, roles...)
		defer time.AfterFunc(stallLasts+stallRest, func() { s.strike(harness.Stall(stallLasts), roles) }).Stop()
	}

	harness.Pause(t.Context(), 1500*time.Millisecond) // the leader has not given way yet
	since := slices.MaxFunc([]time.Time{time.Now(), lastStall}, time.Time.Compare)
	happens(s)
	harness.Pause(t.Context(), time.Until(lastStall))

	leader := s.c.Leader()
	led := time.Since(since)
	harness.Eventually(t, "a push is accepted", func() bool { return s.probe(leader) < harness.PushTimeout })
	accepted := time.Since(since)
	s.awaitJobs(leader)
	t.Logf("a leader after %.1f s, a push after %.1f s, jobs after %.1f s; %d elections",
		led.Seconds(), accepted.Seconds(), time.Since(since).Seconds(), s.elections())
	if led > harness.AcceptedWithin || accepted > harness.AcceptedWithin+harness.PushTimeout {
		harness.Errorf(t, "there was no leader for %s, and no push for %s", led, accepted)
	}
	s.judge()
}

// slowCluster is three nodes under a light load, on disks that a test slows down.
type slowCluster struct {
	siege
	first int    // the node that led at the beginning
	term  uint64 // of that time
}

func newSlowCluster(t *testing.T) *slowCluster {
	t.Helper()
	s := &slowCluster{}
	s.c, s.disks = onFaultyDisks(t)
	t.Cleanup(func() { s.strike(harness.DiskFault{}, []int{0, 1, 2}) })
	s.l = s.c.StartLoad(harness.LoadSpec{
		Seed: harness.NewSeed(t), Producers: 30, Consumers: 60, Plain: true, Long: 3, Rate: 30,
	})
	s.first, s.term = s.c.Leader(), s.c.Term()
	return s
}

// node returns the number of the node that had a role at the beginning. See slowPlaces.
func (s *slowCluster) node(role int) int { return (s.first + role) % voters }

func (s *slowCluster) elections() uint64 { return s.c.Term() - s.term }

func (s *slowCluster) throttle(delay time.Duration, roles ...int) {
	kind := harness.FaultSlow // which is no excuse for a lost session
	if delay >= 500*time.Millisecond {
		kind = harness.FaultThrottle
	}
	s.record(kind, roles...)
	s.strike(harness.DiskFault{Delay: delay}, roles)
}

func (s *slowCluster) stall(lasts time.Duration, roles ...int) {
	s.record(harness.FaultStall, roles...)
	s.strike(harness.Stall(lasts), roles)
}

func (s *slowCluster) strike(f harness.DiskFault, roles []int) {
	for _, role := range roles {
		s.disks[s.node(role)].Strike(f)
	}
}

func (s *slowCluster) record(kind string, roles ...int) {
	for _, role := range roles {
		if _, err := s.note(kind, fmt.Sprint(s.node(role))); err != nil {
			s.c.T.Fatal(err)
		}
	}
}

func (s *slowCluster) killNode(node int) {
	if _, err := s.kill(node); err != nil {
		s.c.T.Fatal(err)
	}
}

func (s *slowCluster) restartLeader() {
	s.record(harness.FaultLeave, 0)
	s.c.Nodes[s.first].Stop()
	s.killNode(s.first) // for the record
	s.c.Nodes[s.first].Start()
}

func (s *slowCluster) rebootAll() {
	for i := range s.c.Nodes {
		s.killNode(i)
	}
	for _, n := range s.c.Nodes {
		n.Start()
	}
}

// transfer may outlast the command's patience. Only what becomes of the cluster counts.
func (s *slowCluster) transfer() {
	said, _ := s.c.Nodes[s.node(2)].Try("cluster", "transfer")
	s.c.T.Log(said)
}

// probe returns how long a node takes to commit a push, or at least PushTimeout if it fails.
func (s *slowCluster) probe(node int) time.Duration {
	k := s.c.Nodes[node].Caller(link.RoleTool, "test")
	defer k.C.Close()
	a := k.Push(harness.NoQueue, "x") // refused by the state machine, so the load's record need not have it
	if a.Code != 6 {
		return max(a.Took, harness.PushTimeout)
	}
	return a.Took
}

// awaitJobs waits until a node has seen more acks than the load's consumers can have held jobs.
func (s *slowCluster) awaitJobs(node int) {
	first := -1
	harness.Eventually(s.c.T, "jobs run", func() bool {
		harness.Pause(s.c.T.Context(), 200*time.Millisecond)
		doc, err := s.c.Nodes[node].Document(s.c.T.Context(), "")
		if err != nil {
			return false
		}
		acked := doc.Queue(harness.QueueNow).Acked
		if first < 0 {
			first = acked
		}
		return acked > first+60
	})
}

// judge heals all, and checks what has become of each job.
func (s *slowCluster) judge() {
	for i, n := range s.c.Nodes {
		s.disks[i].Heal()
		if n.Cmd == nil {
			n.Start()
		}
	}
	r, err := s.c.Judge(s.l, nil)
	r.Sound(s.c.T, err)
}
