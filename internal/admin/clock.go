package admin

import (
	"errors"
	"fmt"
	"time"

	"github.com/valyala/fasthttp"

	"pogod/raftfsm/leader"
)

// The paths of cluster time; a node that is part of no cluster has one, too.
const (
	ClockPath      = "/api/v1/cluster/clock"       // GET
	ClockResetPath = "/api/v1/cluster/clock/reset" // POST
)

// ClockOff is the distance from the median at which a clock counts as wrong.
const ClockOff = time.Second

// Clock is cluster time, which stamps what is done, and the clocks that it comes from, as
// the node that answers knows and measures them.
// While time is ahead of the median, it runs at half speed.
type Clock struct {
	Time    *time.Time  `json:"time"`     // cluster time; null: there is none yet
	Median  *time.Time  `json:"median"`   // of the voters' clocks; null: no majority was measured lately
	AheadMS int64       `json:"ahead_ms"` // how far time is ahead of the median
	Nodes   []NodeClock `json:"nodes"`    // sorted by id
}

// NodeClock is the clock of one node.
type NodeClock struct {
	Node     string   `json:"node"`
	Self     bool     `json:"self"`      // it is the node that answers
	Voter    bool     `json:"voter"`     // the clocks of the others do not count
	OffsetMS *float64 `json:"offset_ms"` // from the median, above 0: ahead; null: not known
	ErrorMS  float64  `json:"error_ms"`  // of offset_ms, at most, either way
	AgeMS    *int64   `json:"age_ms"`    // since it was measured; null: not lately
}

// ClockReset is the answer of ClockResetPath.
type ClockReset struct {
	BackMS int64     `json:"back_ms"` // by so much time was set back
	Time   time.Time `json:"time"`    // what it is now
}

// Definitions are whose queues are in force: a configuration's, by its hash.
type Definitions struct {
	Hash   string `json:"hash"`   // in force in the cluster; "" before any are
	Own    string `json:"own"`    // of this node's configuration
	Differ bool   `json:"differ"` // the two are different
}

func (s *Server) clock(*call) (any, error) {
	clock := s.service.Clock()
	clock.Nodes = list(clock.Nodes)
	return clock, nil
}

func (s *Server) resetClock(c *call) (any, error) {
	r, err := s.service.ResetClock(c.ctx)
	if errors.Is(err, leader.ErrNotReset) {
		return nil, fail(fasthttp.StatusConflict, "%v", err)
	}
	if err != nil {
		return nil, fmt.Errorf("cluster time was perhaps not set back: %w", err)
	}

	s.log.Info("cluster time was set back, as the admin endpoint was asked", "by", r.Back)
	return ClockReset{r.Back.Milliseconds(), r.To.UTC()}, nil
}
