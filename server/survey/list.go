package survey

import (
	"context"
	"time"

	"github.com/hashicorp/raft"

	"pogod/internal/lists"
	"pogod/server/api"
	"pogod/server/cluster"
)

// Members shows the members of the group, as this node sees them.
type Members struct {
	ID      string
	Name    func() string // what people call this node
	Cluster Cluster       // nil on a single node
	Raft    Raft
	Applied func() uint64
	Leading func() bool
}

// List returns the members, sorted by id.
func (ms *Members) List() []api.Member {
	if ms.Cluster == nil {
		return []api.Member{{
			ID: ms.ID, Name: ms.Name(), Voter: true, Leader: ms.Leading(), Self: true, Up: true,
			AppliedIndex: ms.Applied(),
		}}
	}

	known := ms.Cluster.Members()
	var head uint64
	for _, m := range known {
		head = max(head, m.Applied)
	}
	return lists.Map(known, func(m cluster.Member) api.Member {
		return api.Member{
			ID: m.ID, Name: m.Name, Address: m.Address, Voter: m.Voter, Worker: m.Worker, Leader: m.Leader,
			Credential: m.Credential, Self: m.Self, Up: m.Up, LastHeardAt: api.TimeOrNil(m.LastHeard),
			AppliedIndex: m.Applied, Lag: head - m.Applied, RoundTripMS: api.Milliseconds(m.RoundTrip),
		}
	})
}

// KnowsLeader reports whether the node knows who leads.
func (ms *Members) KnowsLeader() bool {
	_, id := ms.Raft.LeaderWithID()
	return id != ""
}

// Raft is the part of *raft.Raft that the status shows.
type Raft interface {
	State() raft.RaftState
	LeaderWithID() (raft.ServerAddress, raft.ServerID)
	CurrentTerm() uint64
	CommitIndex() uint64
}

// Cluster is the other members. The parts of a cluster.Cluster implement it together.
type Cluster interface {
	Members() []cluster.Member
	SlowDisks() map[string]time.Duration
	MajorityLost() error
	Split() error
	Certificate() (expires time.Time, err error)
	Unwanted(ctx context.Context, node string, queues []string) (unwanted []string, err error)
}
