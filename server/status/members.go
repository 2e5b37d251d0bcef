package status

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"pogod/internal/command"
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
	State   State
	Leading func() bool
}

// List returns the members, sorted by id.
func (ms *Members) List() []api.Member {
	if ms.Cluster == nil {
		return []api.Member{{
			ID: ms.ID, Name: ms.Name(), Voter: true, Leader: ms.Leading(), Self: true, Up: true,
			AppliedIndex: ms.State.Applied(),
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
			Credential: m.Credential, Self: m.Self, Up: m.Up, LastHeardAt: timeOrNil(m.LastHeard),
			AppliedIndex: m.Applied, Lag: head - m.Applied, RoundTripMS: milliseconds(m.RoundTrip),
		}
	})
}

// KnowsLeader reports whether the node knows who leads.
func (ms *Members) KnowsLeader() bool {
	_, id := ms.Raft.LeaderWithID()
	return id != ""
}

func (ms *Members) whyLeaderless() error {
	return cmp.Or(ms.Cluster.MajorityLost(), errors.New(leaderless(ms.List())))
}

// leaderless says why no leader is known, and what to do.
func leaderless(members []api.Member) string {
	up := 0
	var gone []string
	for _, m := range members {
		if m.Voter && m.Up {
			up++
		} else if m.Voter {
			gone = append(gone, m.Title()+" at "+m.Address)
		}
	}

	voters := up + len(gone)
	if up > voters/2 {
		return "no leader is known: an election is running"
	}
	return fmt.Sprintf(`no leader is known: %d of %d voters can be reached, but %d are needed. `+
		`Start %s, or check the network between them. `+
		`If they have other addresses now, name one in [cluster] join; `+
		`if they are permanently lost, run "pogod cluster recover"`,
		up, voters, voters/2+1, strings.Join(gone, " and "))
}

func (ms *Members) raftDoc() api.Raft {
	r := ms.Raft
	_, leaderID := r.LeaderWithID()
	applied, committed := ms.State.Indexes()
	return api.Raft{
		State: r.State().String(), Leader: string(leaderID), Term: r.CurrentTerm(),
		CommitIndex: r.CommitIndex(), AppliedIndex: applied, CommittedIndex: committed,
		FeatureLevel: ms.State.Level(), KnownLevel: command.MaxLevel(), Members: ms.List(),
	}
}

// notes are those on the cluster as a whole, on the other members' disks, and on this node's certificate.
func (ms *Members) notes() (all []string) {
	if ms.Cluster == nil {
		return nil
	}

	if err := cmp.Or(ms.Cluster.MajorityLost(), ms.Cluster.Split()); err != nil {
		all = append(all, err.Error())
	}
	slow := ms.Cluster.SlowDisks()
	for _, name := range slices.Sorted(maps.Keys(slow)) {
		all = append(all, fmt.Sprintf("the disk of node %q is slow: a sync takes %s; check whether it is throttled or busy",
			name, slow[name].Round(time.Millisecond)))
	}
	if expires, err := ms.Cluster.Certificate(); err != nil {
		all = append(all, fmt.Sprintf("the certificate of this node, which expires at %s, "+
			"cannot be loaded from its files or renewed: %v", expires.UTC().Format(time.RFC3339), err))
	}
	return all
}
