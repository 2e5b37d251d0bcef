package clustercmd

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"pogod/internal/terminal"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
	"pogod/server/cli/remote"
	"pogod/server/cli/view"
)

func tokenCommand(con *console.Console) *cobra.Command {
	var worker bool
	cmd := &cobra.Command{
		Use:   "token",
		Short: "Make a token that lets one more node join",
		Long: `token gets a token from a running node, and prints only the token. It lets one node
join, through the node that made it. It expires after 15 minutes, or when that node
restarts. It gives access to the whole cluster, so keep it secret.

With --worker the token admits a worker node. Such a node pushes and runs jobs like the
others and has a copy of the data, but never votes or leads. The cluster keeps working
without it. It gets the key of the cluster's authority, unlike one that joins with
"pogod cluster credential".`,
		Example: `  pogod cluster token
  pogod cluster token --worker
  pogod cluster token --config /etc/pogod/pogod.toml
  pogod cluster token --json`,
	}

	cmd.Flags().BoolVar(&worker, "worker", false, "for a node that never votes")

	return ask.Command(con, cmd, nil, func(ctx context.Context, q *ask.Question, _ []string) error {
		c := remote.To(api.CreateJoinToken).WithFlag("worker", worker).Expecting("token")
		return ask.Show(ctx, q, c, func(t *api.Token) error {
			if err := con.Printf("%s\n", terminal.Line(t.Token)); err != nil {
				return err
			}

			// A token that goes into a pipe is not shown on the terminal.
			if now := con.Now(); con.IsTerminal(con.Stdout) && con.IsTerminal(con.Stderr) {
				fmt.Fprintf(con.Stderr, "\non the new node, within %s:\n  pogod cluster join %s %s\n",
					view.Age(t.ExpiresAt, &now), advertised(ctx, q.Node), terminal.Line(t.Token))
			}
			return nil
		})
	})
}

// advertised returns the cluster address of a node.
func advertised(ctx context.Context, u *remote.Target) string {
	if m, err := remote.Fetch(ctx, u, remote.To(api.ListMembers)); err == nil {
		for _, k := range m.Members {
			if k.Self && k.Address != "" {
				return terminal.Line(k.Address)
			}
		}
	}
	return "ADDRESS" // the user knows the machine
}
