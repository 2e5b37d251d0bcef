package election

import (
	"errors"
	"log/slog"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"pogod/internal/bubble"
	"pogod/raftfsm/transport"
)

// voter refuses or fails its first calls, and grants the others.
type voter struct {
	transport.Member
	bad, calls int
	takes      time.Duration
}

func (v *voter) grants() bool {
	time.Sleep(v.takes)
	v.calls++
	return v.calls > v.bad
}

func (v *voter) RequestPreVote(
	_ raft.ServerID, _ raft.ServerAddress, _ *raft.RequestPreVoteRequest, resp *raft.RequestPreVoteResponse,
) error {
	resp.Granted = v.grants()
	return nil
}

func (v *voter) RequestVote(
	_ raft.ServerID, _ raft.ServerAddress, _ *raft.RequestVoteRequest, resp *raft.RequestVoteResponse,
) error {
	if resp.Granted = v.grants(); !resp.Granted {
		return errors.New("timeout")
	}
	return nil
}

func (v *voter) TimeoutNow(raft.ServerID, raft.ServerAddress, *raft.TimeoutNowRequest, *raft.TimeoutNowResponse) error {
	return nil
}

// candidate stands in for raft.
type candidate struct {
	*Campaign
	term   atomic.Uint64
	set    time.Duration
	barred error
}

func newCandidate(v *voter) *candidate {
	c := &candidate{set: Timeout}
	c.Campaign = NewCampaign(v, Config{
		Clock: bubble.Clock{}, Term: c.term.Load, Barred: func() error { return c.barred },
		SetTimeout: func(d time.Duration) { c.set = d },
	})
	c.Observe(raft.Candidate)
	return c
}

func (c *candidate) preVote() bool {
	var resp raft.RequestPreVoteResponse
	return c.RequestPreVote("v", "v", &raft.RequestPreVoteRequest{Term: c.term.Load() + 1}, &resp) == nil && resp.Granted
}

func (c *candidate) vote() bool {
	var resp raft.RequestVoteResponse
	return c.RequestVote("v", "v", &raft.RequestVoteRequest{Term: c.term.Load()}, &resp) == nil && resp.Granted
}

func TestTheTimeoutFollowsFailedElectionsAndDisks(t *testing.T) {
	t.Parallel()
	c := newCandidate(&voter{})
	want := func(d time.Duration, when string) {
		t.Helper()
		if c.set != d {
			t.Errorf("%s: %s, want %s", when, c.set, d)
		}
	}

	c.preVote()
	want(Timeout, "after a pre-vote")
	for _, seconds := range []time.Duration{1, 2, 4, 8, 16, 16} {
		c.term.Add(1)
		c.vote()
		c.vote() // of the other voter
		c.Observe(raft.LeaderObservation{})
		want(seconds*time.Second, "after an election")
	}
	c.Observe(raft.LeaderObservation{LeaderID: "v"})
	want(Timeout, "with a leader")

	c.Expect(2*time.Millisecond, 5*time.Millisecond)
	want(Timeout, "on healthy disks")
	c.Expect(500*time.Millisecond, 2*time.Second)
	want(10500*time.Millisecond, "on slow disks")
	c.Observe(raft.Leader)
	want(longestTransfer, "as the leader")
}

func TestACandidateAsksAgain(t *testing.T) {
	t.Parallel()
	for _, ask := range []func(*candidate) bool{(*candidate).preVote, (*candidate).vote} {
		synctest.Test(t, func(t *testing.T) {
			if !ask(newCandidate(&voter{bad: 3})) {
				t.Error("it has given up")
			}

			for name, ends := range map[string]func(*candidate){
				"a leader":     func(c *candidate) { c.Observe(raft.Follower) },
				"a later term": func(c *candidate) { c.term.Add(1) },
				"a new round":  func(c *candidate) { c.round.Store(new(raft.RequestPreVoteRequest)) },
			} {
				v := &voter{bad: 3}
				c := newCandidate(v)
				time.AfterFunc(repeatAfter*3/2, func() { ends(c) })
				if ask(c) || v.calls != 2 {
					t.Errorf("after %s, it has asked %d times", name, v.calls)
				}
			}

			v := &voter{}
			c := newCandidate(v)
			c.barred = errors.New("its disk stalls")
			time.AfterFunc(time.Second, func() { c.Observe(raft.Shutdown) })
			if ask(c) || v.calls > 0 {
				t.Error("a barred node has asked")
			}
		})
	}
}

func TestALatePreVoteLetsTheVotersRequestComeFirst(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		for takes, want := range map[time.Duration]time.Duration{0: 0, 2 * time.Second: longestDeferral} {
			began := time.Now()
			newCandidate(&voter{takes: takes}).preVote()
			if got := time.Since(began) - takes; got != want {
				t.Errorf("an answer after %s was deferred for %s", takes, got)
			}
		}
	})
}

func TestTheLogSaysOnceWhyATenureEnds(t *testing.T) {
	t.Parallel()
	var log strings.Builder
	term := uint64(0)
	tenure := NewTenure(&voter{}, func() uint64 { return term }, slog.New(slog.NewTextHandler(&log, nil)))

	for _, c := range []struct {
		want string
		ends func()
	}{
		{"it hangs", func() { tenure.Resign("it hangs"); tenure.Resign("it hangs") }},
		{"to take over", func() { _ = tenure.TimeoutNow("v", "v", nil, nil) }},
		{"lost contact", func() {}},
	} {
		log.Reset()
		term++
		tenure.Resign("a follower cannot")
		tenure.Observe(raft.Leader)
		c.ends()
		tenure.Observe(raft.Follower)
		tenure.Observe(raft.Candidate)
		if strings.Count(log.String(), "\n") != 1 || !strings.Contains(log.String(), c.want) {
			t.Errorf("want %q in %s", c.want, &log)
		}
		if tenure.HasResigned(term) != (term == 1) {
			t.Errorf("term %d", term)
		}
	}
}
