package admin

import (
	"errors"
	"fmt"
	"time"

	"github.com/valyala/fasthttp"

	"pogod/raftfsm/leader"
)

// The paths of cluster time. They also work on a single node.
const (
	ClockPath      = "/api/v1/cluster/clock"       // GET
	ClockResetPath = "/api/v1/cluster/clock/reset" // POST
)

// ClockOff is the distance from the median at which a clock counts as wrong.
const ClockOff = time.Second

// Clock is cluster time and the clocks that it comes from, as the answering node measures them.
// While cluster time is ahead of the median, it runs at half speed.
type Clock struct {
	Time    *time.Time  `json:"time"`     // cluster time; null: there is none yet
	Median  *time.Time  `json:"median"`   // of the voters' clocks; null: no majority was measured recently
	AheadMS int64       `json:"ahead_ms"` // how far time is ahead of the median
	Nodes   []NodeClock `json:"nodes"`    // sorted by id
}

// NodeClock is the clock of one node.
type NodeClock struct {
	Node     string   `json:"node"`
	Self     bool     `json:"self"`      // it is the node that answers
	Voter    bool     `json:"voter"`     // only the clocks of voters count
	OffsetMS *float64 `json:"offset_ms"` // from the median, above 0: ahead; null: not known
	ErrorMS  float64  `json:"error_ms"`  // the largest error of offset_ms, in either direction
	AgeMS    *int64   `json:"age_ms"`    // since it was measured; null: no recent measurement
}

// ClockReset is the answer of ClockResetPath.
type ClockReset struct {
	BackMS int64     `json:"back_ms"` // how far cluster time was set back
	Time   time.Time `json:"time"`    // cluster time now
}

// Definitions says which configuration defines the queues, by its hash.
type Definitions struct {
	Hash   string `json:"hash"`   // in effect in the cluster; "" before there is one
	Own    string `json:"own"`    // of this node's configuration
	Differ bool   `json:"differ"` // they differ in more than queues that a file only needs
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
		return nil, fmt.Errorf("cluster time may not have been set back: %w", err)
	}

	s.log.Info("cluster time was set back by a request to the admin endpoint", "by", r.Back)
	return ClockReset{r.Back.Milliseconds(), r.To.UTC()}, nil
}
