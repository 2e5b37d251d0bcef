package admin

import (
	"context"
	"errors"
	"time"

	"github.com/valyala/fasthttp"

	"pogod/server/cluster/compare"
)

// Cluster is what the endpoint needs from the node's cluster. Its methods are called from many
// goroutines at once.
type Cluster interface {
	// NewToken makes a token that lets one more node join until it expires. The node joins as a
	// voter, or as a worker, which never votes.
	NewToken(worker bool) (token string, expires time.Time, err error)
	// Members returns the members, sorted by id. It returns an error when its context ends.
	Members(ctx context.Context) ([]Member, error)
	// Leave removes the dead member with that id from the cluster. If node is "", it removes this
	// node, which then exits. It returns when that is done. ErrDeclined means that nothing was
	// started.
	Leave(ctx context.Context, node string, force bool) error
	// Transfer makes the member with that id the leader, or the best follower if node is "". It
	// returns the new leader. ErrDeclined means that this is not possible, and nothing was changed.
	Transfer(ctx context.Context, node string) (leads string, err error)
	// Compare has the members' states compared, and returns the result: see compare.Comparer.Compare.
	Compare(ctx context.Context, trusted string) (*compare.Result, error)
}

// The paths of the cluster.
const (
	MembersPath  = "/api/v1/cluster/members"  // GET
	TokensPath   = "/api/v1/cluster/tokens"   // POST ?worker=
	TransferPath = "/api/v1/cluster/transfer" // POST ?node=
	LeavePath    = "/api/v1/cluster/leave"    // POST ?node=&force=
)

// Token is the answer of TokensPath.
type Token struct {
	Token     string    `json:"token"` // lets one node join, once
	ExpiresAt time.Time `json:"expires_at"`
}

// Members is the answer of MembersPath.
type Members struct {
	Members []Member `json:"members"` // sorted by id
}

// Transferred is the answer of TransferPath.
type Transferred struct {
	Leader string `json:"leader"` // the id of the node that leads now
}

// transferTimeout bounds a leadership transfer. Raft itself gives up after an election time-out.
const transferTimeout = 10 * time.Second

func (s *Server) transfer(c *call) (any, error) {
	leader, err := s.cluster.Transfer(c.ctx, c.query("node"))
	return Transferred{leader}, conflictIf(err, ErrDeclined)
}

// Left is the answer of LeavePath.
type Left struct {
	Left string `json:"left"` // the id that was asked for; "" for the node that answers
}

// leaveTimeout gives the jobs of a leaving node time to end.
const leaveTimeout = 30 * time.Minute

func (s *Server) leave(c *call) (any, error) {
	var force bool
	if err := c.readBool("force", &force); err != nil {
		return nil, err
	}

	ctx, node := c.ctx, c.query("node")
	if node != "" { // a dead node has no jobs to wait for
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, transferTimeout)
		defer cancel()
	}
	return Left{node}, conflictIf(s.cluster.Leave(ctx, node, force), ErrDeclined)
}

// ErrDeclined is wrapped by a Cluster's error when the change was not started. That error gives the
// reason.
var ErrDeclined = errors.New("declined")

var errNoCluster = fail(fasthttp.StatusConflict,
	`this node is part of no cluster: stop it, run "pogod cluster init", and start it again`)

// inCluster returns h, or on a node without a cluster a handler that says so.
func (s *Server) inCluster(h handler) handler { return s.inClusterOr(errNoCluster, h) }

// inClusterOr is inCluster with the answer of a single node.
func (s *Server) inClusterOr(alone error, h handler) handler {
	if s.cluster != nil {
		return h
	}
	return func(*call) (any, error) {
		if why := s.src.Ready(); why != nil && s.service == nil { // it starts, and may be looking for its cluster
			return nil, fail(fasthttp.StatusConflict, "%s", why)
		}
		return nil, alone
	}
}

func (s *Server) members(c *call) (any, error) {
	all, err := s.cluster.Members(c.ctx)
	return Members{list(all)}, err
}

func (s *Server) newToken(c *call) (any, error) {
	var worker bool
	if err := c.readBool("worker", &worker); err != nil {
		return nil, err
	}
	token, expires, err := s.cluster.NewToken(worker)
	return Token{token, expires.UTC()}, err
}
