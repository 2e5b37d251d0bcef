package api

import (
	"time"

	"pogod/server/cluster/compare"
)

// The operations on the members of a cluster.
var (
	ListMembers = get[Members](v1+"/cluster/members", Readers, Route{
		ID: "listMembers", Tag: "cluster", Summary: "List the members",
		Problems: []int{409},
	})
	CreateJoinToken = post[Empty, Token](v1+"/cluster/tokens", Admins, Route{
		ID: "createJoinToken", Tag: "cluster", Summary: "Make a token that lets one node join",
		Query:   []Parameter{flag("worker", "The node never votes.").orElse(false)},
		Timeout: ReadTimeout, Problems: []int{400, 409},
	})
	TransferLeadership = post[Empty, Transferred](v1+"/cluster/transfer", Admins, Route{
		ID: "transferLeadership", Tag: "cluster", Summary: "Make another member the leader",
		Query:   []Parameter{text("node", "Its id. By default the best follower.")},
		Timeout: transferTimeout, Problems: []int{409},
	})
	CompareStates = post[Empty, Comparison](v1+"/cluster/compare", Admins, Route{
		ID: "compareStates", Tag: "cluster", Summary: "Compare the states of the members",
		Description: "It answers when all members that are up have hashed their states. One that differs from a " +
			"majority of the voters then repairs itself.",
		Success: "The status is 200 also if the states differ.",
		Query: []Parameter{
			text("trust", "The id or the name of the voter whose state is right if no majority agrees."),
		},
		Timeout: compareTimeout, Problems: []int{409},
	})
	LeaveCluster = post[Empty, Left](v1+"/cluster/leave", Admins, Route{
		ID: "leaveCluster", Tag: "cluster", Summary: "Remove this node, or a dead one",
		Description: "It always refuses to remove the last voter, or a voter without which no majority of the " +
			"remaining ones is up.",
		Query: []Parameter{
			text("node", "The id of a dead member. By default the node that answers, which then exits."),
			flag("force", "Also remove a member that is up. Also let a voter remove itself while another is down, "+
				"although one more failure would then stop the cluster.").orElse(false),
		},
		Timeout: leaveTimeout, Problems: []int{400, 409},
	})
)

const (
	transferTimeout = 10 * time.Second // Raft itself gives up after an election time-out
	compareTimeout  = 65 * time.Minute // the members hash their data files, which may be large
	leaveTimeout    = 30 * time.Minute // the jobs of a leaving node must end first
)

// Token is the answer of CreateJoinToken.
type Token struct {
	Token     string    `json:"token"` // lets one node join, once
	ExpiresAt time.Time `json:"expires_at"`
}

// Members is the answer of ListMembers.
type Members struct {
	Members []Member `json:"members"` // sorted by id
}

// Transferred is the answer of TransferLeadership.
type Transferred struct {
	Leader string `json:"leader"` // the id of the node that leads now
}

// Left is the answer of LeaveCluster.
type Left struct {
	Left string `json:"left"` // the id that was asked for; "" for the node that answers
}

// Comparison is the answer of CompareStates, and a part of the status.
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
