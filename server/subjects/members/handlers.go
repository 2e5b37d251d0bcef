package members

import (
	"context"
	"time"

	"github.com/valyala/fasthttp"

	"pogod/internal/lists"
	"pogod/server/api"
	"pogod/server/call"
	"pogod/server/cluster/compare"
)

// Cluster is what the endpoint needs from the node's cluster. Its methods are called from many
// goroutines at once.
type Cluster interface {
	// NewToken makes a token that lets one more node join until it expires. The node joins as a
	// voter, or as a worker, which never votes.
	NewToken(worker bool) (token string, expires time.Time, err error)
	// Members returns the members, sorted by id. It returns an error when its context ends.
	Members(ctx context.Context) ([]api.Member, error)
	// Leave removes the dead member with that id from the cluster. If node is "", it removes this
	// node, which then exits. It returns when that is done. cluster.ErrDeclined means that
	// nothing was started.
	Leave(ctx context.Context, node string, force bool) error
	// Transfer makes the member with that id the leader, or the best follower if node is "". It
	// returns the new leader. ErrDeclined means that this is not possible, and nothing was changed.
	Transfer(ctx context.Context, node string) (leads string, err error)
	// Compare has the members' states compared, and returns the result: see compare.Comparer.Compare.
	Compare(ctx context.Context, trusted string) (*compare.Result, error)
}

func (s *subject) handlers() []call.Handler {
	return []call.Handler{
		s.inCluster(call.Answer(api.ListMembers, s.members), call.ErrNoCluster),
		s.inCluster(call.Answer(api.CreateJoinToken, s.newToken), call.ErrNoCluster),
		s.inCluster(call.Answer(api.TransferLeadership, s.transfer), call.ErrNoCluster),
		s.inCluster(call.Answer(api.LeaveCluster, s.leave), call.ErrNoCluster),
		s.inCluster(call.Answer(api.CompareStates, s.compare), errNothingToCompare),
		call.Answer(api.GetClock, s.clock),
		call.Answer(api.ResetClock, s.resetClock),
		call.Encoded(api.ListNodes, s.nodeList),
		call.Answer(api.GetMembership, s.membership),
	}
}

var errNothingToCompare = call.Fail(fasthttp.StatusConflict,
	`this node is part of no cluster, so there is no other state to compare its own with: `+
		`"pogod doctor" checks this node`)

// inCluster makes a single node answer with that error.
func (s *subject) inCluster(handler call.Handler, alone error) call.Handler {
	if s.Cluster == nil {
		handler.Serve = func(*call.Call) error { return alone }
	}
	return handler
}

func (s *subject) members(c *call.Call) (api.Members, error) {
	all, err := s.Cluster.Members(c.Ctx)
	return api.Members{Members: lists.OrEmpty(all)}, err
}

func (s *subject) newToken(c *call.Call) (api.Token, error) {
	var worker bool
	if err := c.ReadBool("worker", &worker); err != nil {
		return api.Token{}, err
	}
	token, expires, err := s.Cluster.NewToken(worker)
	return api.Token{Token: token, ExpiresAt: expires.UTC()}, err
}

func (s *subject) transfer(c *call.Call) (api.Transferred, error) {
	leader, err := s.Cluster.Transfer(c.Ctx, c.Query("node"))
	return api.Transferred{Leader: leader}, call.Declined(err)
}

func (s *subject) leave(c *call.Call) (api.Left, error) {
	var force bool
	if err := c.ReadBool("force", &force); err != nil {
		return api.Left{}, err
	}

	ctx, node := c.Ctx, c.Query("node")
	if node != "" { // a dead node has no jobs to wait for
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, api.TransferLeadership.Timeout)
		defer cancel()
	}
	return api.Left{Left: node}, call.Declined(s.Cluster.Leave(ctx, node, force))
}

func (s *subject) compare(c *call.Call) (api.Comparison, error) {
	var trusted string
	named := func(text string) (string, bool) { return text, text != "" }
	if err := call.ReadOnce(c, "trust", "the id or the name of a voter", &trusted, named); err != nil {
		return api.Comparison{}, err
	}

	r, err := s.Cluster.Compare(c.Ctx, trusted)
	if err != nil {
		return api.Comparison{}, call.ConflictIf(err, compare.ErrRefused)
	}
	return *api.NewComparison(r), nil
}
