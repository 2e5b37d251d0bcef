package clustercmd

import (
	"context"
	"strings"

	"github.com/spf13/cobra"

	"pogod/internal/terminal"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
	"pogod/server/cli/remote"
)

func leaveCommand(con *console.Console) *cobra.Command {
	var force, yes bool
	cmd := &cobra.Command{
		Use:   "leave [NODE]",
		Short: "Remove this node, or a dead one, from the cluster",
		Long: `leave removes the node that you ask from its cluster. The node hands over leadership,
gives its jobs [node] shutdown_timeout to finish, and returns the rest to their queues.
Then it is removed, and exits. Its data directory is kept, but "pogod serve" refuses it.
To make it a new node, run "pogod cluster join" with a new token. That moves the old
data to the subdirectory left-ID.

With NODE, the id of a dead node, leave removes that node instead. If the node comes
back, it learns that it was removed, and exits.

leave is always refused for the last voter, and for any voter unless a majority of the
remaining ones is up. Without --force it is also refused in three cases:

- NODE is up. Ask that node itself, or its running jobs lose their attempt.
- A voter removes itself while another is down, and one more failure would then stop the
  cluster. Remove the dead voter first.
- The nodes' states differ, and the voter may be the only one with the right state.

A node that repairs its state can leave until it restarts. While it fetches a data file,
run leave with its id on another node.

One of three voters that are all up may leave without --force, although the other two
then cannot survive a failure. On a terminal, leave asks for confirmation.`,
		Example: `  pogod cluster leave
  pogod cluster leave 5bfe60e1a2c34d7f
  pogod cluster leave --yes --json`,
	}

	ask.Command(con, cmd, nil, func(ctx context.Context, q *ask.Question, args []string) error {
		node := strings.Join(args, "")
		what := "permanently remove the node at " + q.Node.String() + " from the cluster, and stop it?"
		done := "this node has left the cluster"
		if node != "" {
			what = "permanently remove node " + terminal.Line(node) + " from the cluster?"
			done = "node " + terminal.Line(node) + " was removed from the cluster"
		}

		if err := q.ConfirmUnless(ctx, yes, what, "nothing was changed"); err != nil {
			return err
		}
		c := remote.To(api.LeaveCluster).With(ofNode(args)).WithFlag("force", force)
		return ask.Change(ctx, q, c, done)
	})

	cmd.Args = oneNode
	cmd.Flags().BoolVar(&force, "force", false, "also in the three cases above")
	cmd.Flags().BoolVar(&yes, "yes", false, "do not ask for confirmation")
	return cmd
}
