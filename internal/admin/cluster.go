package admin

import (
	"context"
	"errors"
	"time"

	"github.com/valyala/fasthttp"
)

// Cluster is what the endpoint needs of the cluster that the node is part of. Its
// methods are called from many goroutines at once.
type Cluster interface {
	// NewToken makes a token with which one more node may join, until it expires; as a
	// worker, which never has a vote, or else for a vote.
	NewToken(worker bool) (token string, expires time.Time, err error)
	// Members returns the members, sorted by id. It ends with an error when its
	// context does.
	Members(ctx context.Context) ([]Member, error)
	// Leave removes a member from the cluster: the one with that id, which is dead, or
	// this node if it is "", which ends. It returns when that is done, and fails with
	// ErrDeclined when nothing was begun.
	Leave(ctx context.Context, node string, force bool) error
	// Transfer has the member with that id lead, or the best follower if it is "", and
	// returns who leads then. It fails with ErrDeclined when that cannot be, and nothing
	// was changed.
	Transfer(ctx context.Context, node string) (leads string, err error)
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

// transferTimeout bounds a hand-over; raft gives its own up after an election's time.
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

// ErrDeclined is what a Cluster's error wraps when the change was not begun, for the reason
// that it says.
var ErrDeclined = errors.New("declined")

var errNoCluster = fail(fasthttp.StatusConflict,
	`this node is part of no cluster: end it, make one with "pogod cluster init", and start it again`)

// inCluster returns h, or on a node without a cluster a handler that says so.
func (s *Server) inCluster(h handler) handler {
	if s.cluster == nil {
		return func(*call) (any, error) { return nil, errNoCluster }
	}
	return h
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
