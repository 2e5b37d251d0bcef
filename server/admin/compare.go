package admin

import (
	"errors"
	"time"

	"github.com/valyala/fasthttp"

	"pogod/server/cluster/compare"
)

// ComparePath compares the states of the members.
const ComparePath = "/api/v1/cluster/compare" // POST ?trust=

// CompareTimeout gives the members time to hash the largest data files.
const CompareTimeout = 65 * time.Minute

// Comparison is the answer of ComparePath, and a part of the status.
type Comparison struct {
	compare.Result
	Problem string `json:"problem"` // for people: which states differ; "": none is known to
	Advice  string `json:"advice"`  // what to do about it
}

// NewComparison returns nil for nil.
func NewComparison(r *compare.Result) *Comparison {
	if r == nil {
		return nil
	}
	c := &Comparison{Result: *r}
	c.Problem, c.Advice = r.Problem()
	return c
}

// Note is the problem as the notes have it.
func (c *Comparison) Note() string { return c.Problem + ": " + c.Advice }

var errNothingToCompare = fail(fasthttp.StatusConflict,
	`this node is part of no cluster, so there is no other state to compare its own with: "pogod doctor" checks this node`)

func (s *Server) compare(c *call) (any, error) {
	var trusted string
	named := func(text string) (string, bool) { return text, text != "" }
	if err := readOnce(c, "trust", "the id or the name of a voter", &trusted, named); err != nil {
		return nil, err
	}

	r, err := s.cluster.Compare(c.ctx, trusted)
	if errors.Is(err, compare.ErrRefused) {
		return nil, fail(fasthttp.StatusConflict, "%v", err)
	}
	return NewComparison(r), err
}

var (
	statesDiffering = gauge("cluster_states_differing",
		"Members whose state differs from that of others. Absent until the states were compared, as is the next.")
	stateDifferences = counter("cluster_state_differences", "Comparisons of the members' states that found a difference.")
	statesCompared   = gauge("cluster_states_compared_timestamp_seconds",
		"When the states of all voters were last compared; absent until then.")
	keptFiles = gauge("data_files_kept", "Data files that this node has replaced because they differed, and keeps.")
)

// comparison skips nil.
func (s sink) comparison(c *Comparison) {
	if c == nil {
		return
	}
	s.put(statesDiffering, float64(len(c.With(compare.Differs))+len(c.With(compare.Undecided))))
	s.put(stateDifferences, float64(c.Differences))
	s.moment(statesCompared, c.CompleteAt, time.Millisecond)
}
