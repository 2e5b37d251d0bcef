package node

import (
	"context"
	"fmt"
	"strings"
	"time"

	"pogod/raftfsm"
	"pogod/server/admin"
	"pogod/server/cluster"
	"pogod/server/compare"
	"pogod/server/notices"
)

// newComparer connects package compare to a member of a cluster.
func newComparer(n *node) *compare.Comparer {
	return compare.New(compare.Config{
		Node: n.dir.NodeID(), Version: n.build.Version, State: n.group.FSM, Leader: n.leader, Peers: n.cluster,
		Mark: n.group.MarkDiffering, Log: n.log,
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

// noteComparison says which states differ. It returns "" if none is known to.
func noteComparison(c *admin.Comparison) string {
	if c == nil || c.Problem == "" {
		return ""
	}
	return c.Note()
}

// noteKeptFiles tells of the data files that have differed. It returns "" if there is none.
func noteKeptFiles(dir string) string {
	kept := raftfsm.KeptFiles(dir)
	if len(kept) == 0 {
		return ""
	}
	return fmt.Sprintf(`this node has replaced a data file that differed from the others: it may have jobs that they `+
		`lack. See "pogod cluster compare --help", and then delete %s`, strings.Join(kept, " and "))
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
		d := notices.Difference{Node: m.Title(), At: *m.DifferedAt}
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
