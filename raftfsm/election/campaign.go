// Package election lets elections end on slow disks, and lets a leader resign. ../DESIGN.md gives the reasons.
//
// It only delays, repeats or drops raft's messages, as a network may. So Raft's safety does not depend on it.
package election

import (
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"pogod/internal/clock"
	"pogod/raftfsm/transport"
)

const (
	// Timeout is the election time-out on healthy disks. raft waits for one to two times as long.
	Timeout = 500 * time.Millisecond
	// syncsOfVote is how many syncs a node needs to store a new term and its vote.
	syncsOfVote = 4

	longestTimeout = 16 * time.Second
	// longestTransfer bounds the time-out of a leader. In a transfer, raft refuses entries for up to twice that time.
	longestTransfer = 5 * time.Second

	repeatAfter = Timeout / 2
	// longestDeferral is enough for a request that is already on its way. See RequestPreVote.
	longestDeferral = 100 * time.Millisecond
)

// Config is what a Campaign knows of its node. No function may wait for raft's main goroutine.
type Config struct {
	Clock      clock.Clock
	Term       func() uint64       // the node's current term
	Barred     func() error        // why the node must not lead now, or nil; it still gives its vote
	SetTimeout func(time.Duration) // of raft's next election
	Quit       <-chan struct{}
}

// Campaign is the transport by which a node asks for votes. It gives each election the time that the disks need.
type Campaign struct {
	transport.Member
	cfg   Config
	round atomic.Value // the last *raft.RequestPreVoteRequest; raft sends the same one to all voters

	mu       sync.Mutex // guards the rest; held across SetTimeout
	state    raft.RaftState
	expected time.Duration // the time-out that the measured syncs call for
	backoff  time.Duration // doubled by each election since a leader was known
	stoodIn  uint64        // the term of the last of these
	timeout  time.Duration // as raft has it
}

// NewCampaign wraps the transport of a follower. Pass it all that raft observes.
func NewCampaign(inner transport.Member, cfg Config) *Campaign {
	return &Campaign{Member: inner, cfg: cfg, backoff: Timeout, timeout: Timeout}
}

// Observe takes the data of a raft.Observation.
func (c *Campaign) Observe(event any) {
	c.mu.Lock()
	defer c.mu.Unlock()
	switch e := event.(type) {
	case raft.RaftState:
		c.state = e
	case raft.LeaderObservation:
		if e.LeaderID != "" {
			c.backoff = Timeout
		}
	}
	c.adjust()
}

// Expect says how long a sync takes here, and on the slowest voter that this node needs for a majority.
func (c *Campaign) Expect(own, voter time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.expected = Timeout + (syncsOfVote * (own + voter)).Truncate(Timeout/5)
	c.adjust()
}

// stand lengthens the election after that of a term. A pre-vote does not, or each partition would.
func (c *Campaign) stand(term uint64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.state == raft.Candidate && term > c.stoodIn {
		c.stoodIn = term
		c.backoff = min(2*c.backoff, longestTimeout)
		c.adjust()
	}
}

// adjust gives raft the time-out that is right now. mu is held.
func (c *Campaign) adjust() {
	timeout := min(max(c.expected, c.backoff), longestTimeout)
	if c.state == raft.Leader {
		timeout = min(timeout, longestTransfer)
	}
	if timeout != c.timeout {
		c.timeout = timeout
		c.cfg.SetTimeout(timeout)
	}
}

// RequestPreVote implements raft.WithPreVote. It asks again after a refusal, because a voter may notice the leader's
// loss a moment later. raft would ask only after the time-out, however long that has become.
func (c *Campaign) RequestPreVote(
	id raft.ServerID, to raft.ServerAddress, req *raft.RequestPreVoteRequest, resp *raft.RequestPreVoteResponse,
) error {
	c.round.Store(req)
	for {
		asked := c.cfg.Clock.Mono()
		err := c.cfg.Barred()
		if err == nil {
			err = c.Member.RequestPreVote(id, to, req, resp)
		}

		if err == nil && (resp.Granted || resp.Term > req.Term) {
			// A voter that answers late may have been storing its vote for itself. If its own request comes first, the
			// votes are not split.
			clock.Sleep(c.cfg.Clock, min((c.cfg.Clock.Mono()-asked)/4, longestDeferral), c.cfg.Quit)
			return nil
		}
		if !c.awaitRepeat(req.Term-1) || c.round.Load() != req {
			return err
		}
	}
}

// RequestVote implements raft.Transport. It asks again if there was no answer, because storing a vote may take longer
// than one call may.
func (c *Campaign) RequestVote(
	id raft.ServerID, to raft.ServerAddress, req *raft.RequestVoteRequest, resp *raft.RequestVoteResponse,
) error {
	c.stand(req.Term)
	round := c.round.Load()
	for {
		err := c.cfg.Barred()
		if err == nil {
			err = c.Member.RequestVote(id, to, req, resp)
		}
		if err == nil || !c.awaitRepeat(req.Term) || c.round.Load() != round {
			return err
		}
	}
}

// awaitRepeat pauses, and reports whether the node is still a candidate in that term.
func (c *Campaign) awaitRepeat(term uint64) bool {
	if !clock.Sleep(c.cfg.Clock, repeatAfter, c.cfg.Quit) {
		return false
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.state == raft.Candidate && c.cfg.Term() == term
}
