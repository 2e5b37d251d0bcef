package cli

import (
	"context"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"pogod/internal/admin"
)

// leaveWait is longer than the node waits for its jobs.
const leaveWait = 31 * time.Minute

func (p *program) clusterLeave() *cobra.Command {
	var force, yes bool
	cmd := &cobra.Command{
		Use:   "leave [NODE]",
		Short: "Take this node, or a dead one, out of the cluster",
		Long: `leave takes the node that is asked out of its cluster: it hands leadership over,
lets its jobs end within [node] shutdown_timeout and gives the rest back, is removed,
and ends. Its data directory is kept, but "pogod serve" refuses it: "pogod cluster
join" with a new token makes a new node of it.

With NODE, the id of a node that is dead, that one is removed. When it comes back it
learns that, and ends.

It is declined when fewer than a majority of the voters that are left would be up. A
node that is up is to be asked itself, and a removal after which no other node may
fail is declined, both unless --force is given: --force may cost running jobs their
attempt, or the cluster its majority. On a terminal it asks first.`,
		Example: `  pogod cluster leave
  pogod cluster leave 5bfe60e1a2c34d7f
  pogod cluster leave --yes --json`,
	}

	p.asking(cmd, nil, func(ctx context.Context, q *question, args []string) error {
		node := strings.Join(args, "")
		what := "take the node at " + q.node.String() + " out of the cluster for good, and end it?"
		done := "this node has left the cluster"
		if node != "" {
			what = "remove node " + clean(node) + " from the cluster for good?"
			done = "node " + clean(node) + " was removed from the cluster"
		}

		if !yes && q.screen(q.Stderr) {
			if err := q.confirm(ctx, what, "nothing was changed"); err != nil {
				return err
			}
		}
		c := posting(admin.LeavePath).with(ofNode(args)).withFlag("force", force).within(leaveWait)
		return q.change(ctx, c, done)
	})

	cmd.Args = oneNode
	cmd.Flags().BoolVar(&force, "force", false, "even if the node is up, or no other one may fail afterwards")
	cmd.Flags().BoolVar(&yes, "yes", false, "do not ask")
	return cmd
}
