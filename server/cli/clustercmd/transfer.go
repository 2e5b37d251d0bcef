package clustercmd

import (
	"context"
	"net/url"

	"github.com/spf13/cobra"

	"pogod/internal/terminal"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
	"pogod/server/cli/remote"
)

func transferCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "transfer [NODE]",
		Short: "Make another node the leader",
		Long: `transfer hands leadership to the node with the id NODE, and prints the id of the new
leader. Without NODE it chooses the follower that has most of the log. You can ask any
node. No call fails because of a transfer: calls in progress go to the new leader.

It refuses a node that has no vote, is down or lags. A node that failed to take over is
asked again once it has applied a newer entry.`,
		Example: `  pogod cluster transfer
  pogod cluster transfer 5bfe60e1a2c34d7f
  pogod cluster transfer --json | jq -r .leader`,
	}

	ask.Command(con, cmd, nil, func(ctx context.Context, q *ask.Question, args []string) error {
		c := remote.To(api.TransferLeadership).With(ofNode(args)).Expecting("leader")
		return ask.Show(ctx, q, c, func(t *api.Transferred) error {
			return con.Printf("%s\n", terminal.Line(t.Leader))
		})
	})

	cmd.Args = oneNode
	return cmd
}

// ofNode returns the query that names the node in args, if there is one.
func ofNode(args []string) string { return url.Values{"node": args}.Encode() }

// oneNode accepts the id of one node, or no argument.
func oneNode(cmd *cobra.Command, args []string) error {
	if len(args) > 1 || len(args) == 1 && args[0] == "" {
		return console.Usage(`%s takes the id of one node at most: "pogod cluster members" lists them`,
			cmd.CommandPath())
	}
	return nil
}
