package cli

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"pogod/server/api"
)

func (p *program) clusterToken() *cobra.Command {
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

	return p.asking(cmd, nil, func(ctx context.Context, q *question, _ []string) error {
		c := To(api.CreateJoinToken).WithFlag("worker", worker).Expecting("token")
		return show(ctx, q, c, func(t *api.Token) error {
			if err := p.printf("%s\n", clean(t.Token)); err != nil {
				return err
			}

			// A token that goes into a pipe is not shown on the terminal.
			if now := p.now(); p.screen(p.Stdout) && p.screen(p.Stderr) {
				fmt.Fprintf(p.Stderr, "\non the new node, within %s:\n  pogod cluster join %s %s\n",
					age(t.ExpiresAt, &now), advertised(ctx, q.node), clean(t.Token))
			}
			return nil
		})
	})
}

// advertised returns the cluster address of a node.
func advertised(ctx context.Context, u *target) string {
	if m, err := fetch(ctx, u, To(api.ListMembers)); err == nil {
		for _, k := range m.Members {
			if k.Self && k.Address != "" {
				return clean(k.Address)
			}
		}
	}
	return "ADDRESS" // the user knows the machine
}
