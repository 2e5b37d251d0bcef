package cli

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"pogod/internal/admin"
)

func (p *program) clusterToken() *cobra.Command {
	var worker bool
	cmd := &cobra.Command{
		Use:   "token",
		Short: "Make a token with which one more node may join",
		Long: `token asks a running node for a token and prints it, alone. One node can join with
it, at the node that made it, within 15 minutes and until that node restarts. It
opens the whole cluster: give it to nobody else.

With --worker it lets in a worker: a node that pushes and runs jobs as the others do,
has a copy of the data, and never votes nor leads. The others go on when it is gone.`,
		Example: `  pogod cluster token
  pogod cluster token --worker
  pogod cluster token --config /etc/pogod/pogod.toml
  pogod cluster token --json`,
	}

	cmd.Flags().BoolVar(&worker, "worker", false, "for a node that never has a vote")

	return p.asking(cmd, nil, func(ctx context.Context, q *question, _ []string) error {
		c := posting(admin.TokensPath).withFlag("worker", worker).within(askTimeout).expecting("token", anyValue)
		return show(ctx, q, c, func(t *admin.Token) error {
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
	if m, err := fetch[admin.Members](ctx, u, reading(admin.MembersPath)); err == nil {
		for _, k := range m.Members {
			if k.Self && k.Address != "" {
				return clean(k.Address)
			}
		}
	}
	return "ADDRESS" // whoever reads it knows the machine
}
