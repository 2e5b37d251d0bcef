package cli

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"pogod/internal/admin"
)

func (p *program) configReload() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "reload",
		Short: "Have a running node take its configuration anew",
		Long: `reload has the node read the configuration that it was started with again: file,
environment and flags, of which only the file can have changed. It is checked first;
if it is wrong the node goes on as it was, and the command ends with 1. Otherwise it
prints what has changed and counts now, and what counts when the node is started
again, which its status shows until then. New PHP hosts are started in any case, as
by "pogod php reload": requests and jobs that run end in the old ones. SIGHUP to the
node does the same.

In a cluster it concerns the node that is asked, but for the queues, which all nodes
have in common. Of these it changes what has changed in this node's file since the node
last read it: what other nodes' files have beyond that stays. With --queues all queues
become what this node's file says, and those that it does not have are withdrawn.`,
		Example: `  pogod config check && pogod config reload
  pogod config reload --config /etc/pogod/pogod.toml
  pogod config reload --json | jq -e '.restart == []'`,
	}

	var queues bool
	cmd.Flags().BoolVar(&queues, "queues", false, "make all queues of the cluster what this node's file says")

	return p.asking(cmd, nil, func(ctx context.Context, q *question, _ []string) error {
		c := posting(admin.ConfigReloadPath).withFlag("queues", queues).expecting("applied", anyValue)
		return show(ctx, q, c, func(r *admin.Reconfigured) error {
			for _, note := range r.Notes {
				p.warn(clean(note))
			}
			if len(r.Applied)+len(r.Restart) == 0 {
				return p.printf("nothing has changed; the PHP hosts were reloaded\n")
			}

			for _, key := range r.Applied {
				fmt.Fprintln(p.Stdout, "applied      ", clean(key))
			}
			for _, key := range r.Restart {
				fmt.Fprintln(p.Stdout, p.colours().the(yellow, "needs restart"), clean(key))
			}
			return nil
		})
	})
}
