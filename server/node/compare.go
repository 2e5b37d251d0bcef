package node

import (
	"context"
	"strings"
	"time"

	"pogod/server/admin"
	"pogod/server/cluster"
	"pogod/server/compare"
	"pogod/server/notices"
)

// newComparer connects package compare to a member of a cluster.
func newComparer(n *node) *compare.Comparer {
	return compare.New(compare.Config{
		Node: n.dir.NodeID(), Version: n.build.Version, State: n.group.FSM, Leader: n.leader, Peers: n.cluster,
		File: n.group, Log: n.log,
		Every: func() time.Duration { return n.current.Load().Cluster.CompareEvery },
		Members: func() []compare.Peer {
			return mapped(n.cluster.Members(), func(m cluster.Member) compare.Peer {
				return compare.Peer{ID: m.ID, Name: m.Name, Voter: m.Voter, Up: m.Up}
			})
		},
	})
}

// lastComparison returns nil before the first, and on a single node, whose comparer is nil.
func lastComparison(c *compare.Comparer) *admin.Comparison {
	if c == nil {
		return nil
	}
	return admin.NewComparison(c.Last())
}

// comparisonNotes tell which states differ, and who keeps a data file that has differed. kept are this node's own.
func comparisonNotes(c *admin.Comparison, node string, kept []string) (notes []string) {
	const lookInto = `it may have accepted jobs that the cluster lacks. See "pogod cluster compare --help", and then delete `
	if c != nil && c.Problem != "" {
		notes = append(notes, c.Note())
	}
	if len(kept) > 0 {
		notes = append(notes, "this node keeps a data file that differed: "+lookInto+strings.Join(kept, " and "))
	}
	if c != nil && c.Keepers(node) != "" {
		notes = append(notes, "a data file that differed is kept on "+c.Keepers(node)+": "+lookInto+"it there")
	}
	return notes
}

// differences returns the members whose states have differed, for notices.
func differences(c *admin.Comparison) (all []notices.Difference) {
	if c == nil {
		return nil
	}
	for _, m := range c.Members {
		if m.DifferedAt == nil {
			continue
		}
		d := notices.Difference{Node: c.Title(m), At: *m.DifferedAt}
		if m.IsOpen() {
			d.Problem, d.Advice = c.Problem, c.Advice
		}
		all = append(all, d)
	}
	return all
}

// restartToRepair ends the work of a node whose data file is marked as differing, and starts it again. Running jobs may
// end, because the leader decides what their acks do. The node stays a member, also if it is disposable.
func (n *node) restartToRepair(ctx context.Context) error {
	const why = "this node's state differs from the others: it restarts, and fetches another data file"
	n.log.Error(why)
	n.notified(n.manager.Status("not ready: " + why))

	limited, cancel := context.WithTimeout(context.Background(), n.current.Load().Node.ShutdownTimeout)
	defer cancel()
	n.stopWork(limited)
	n.closeGroup(limited)
	return n.reexec(ctx)
}
