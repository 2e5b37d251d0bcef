package cli

import (
	"context"
	"net/url"
	"time"

	"github.com/spf13/cobra"

	"pogod/internal/admin"
)

// transferWait is longer than the node waits for a transfer.
const transferWait = 15 * time.Second

func (p *program) clusterTransfer() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "transfer [NODE]",
		Short: "Have another node lead",
		Long: `transfer hands leadership to the node with the id NODE, or to the follower that has
most of the log, and prints the id of the node that leads then. It can be asked of
any node. No call fails for it: what is under way goes to the new leader.`,
		Example: `  pogod cluster transfer
  pogod cluster transfer 5bfe60e1a2c34d7f
  pogod cluster transfer --json | jq -r .leader`,
	}

	p.asking(cmd, nil, func(ctx context.Context, q *question, args []string) error {
		c := posting(admin.TransferPath).with(ofNode(args)).within(transferWait).expecting("leader", anyValue)
		return show(ctx, q, c, func(t *admin.Transferred) error {
			return p.printf("%s\n", clean(t.Leader))
		})
	})

	cmd.Args = oneNode
	return cmd
}

// ofNode is the query that names the node of the arguments, if they name one.
func ofNode(args []string) string { return url.Values{"node": args}.Encode() }

// oneNode wants the id of a node, or nothing.
func oneNode(cmd *cobra.Command, args []string) error {
	if len(args) > 1 || len(args) == 1 && args[0] == "" {
		return usage(`%s takes the id of one node at most: "pogod cluster members" lists them`, cmd.CommandPath())
	}
	return nil
}
