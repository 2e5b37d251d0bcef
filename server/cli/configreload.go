package cli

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

func configReloadCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "reload",
		Short: "Make a running node read its configuration again",
		Long: `reload makes the node read its configuration file again. The environment and the flags
stay as they were at its start. If the new configuration is invalid, the node keeps the
old one and the command exits with 1.

Otherwise it prints which changes were applied, and which need a restart. The node's
status lists the latter until you restart it. A reload always starts new PHP hosts, as
"pogod php reload" does. Running requests and jobs finish in the old hosts. Sending
SIGHUP to the node does the same.

Access that the file withdraws ends at once, even if the reload then fails: a removed or
changed token, a lowered role, a name in [cluster] revoked. That needs only a file whose
keys and values are each valid. New access needs a reload that succeeds.

In a cluster, reload affects only the node that you ask, except for the queues, which
all nodes share. For queues it applies only what has changed in this node's file since
the node last read it. Settings from other nodes' files stay. With --queues, this node's
file defines all queues, and queues that it does not list are no longer declared.

A file needs a queue if a worker, a schedule, failed_to or a webhook names it, and always
needs "default". In a cluster a need creates a missing queue, which follows [queue]. It
never changes a queue that another file declares, and its end removes no queue.

A queue that PHP uses while the new hosts start is created at once, and stays even if the
reload fails. If it was removed earlier, it keeps all its failed and completed jobs until
a file that names it loads.

A change of queues or schedules is refused without a majority. If the majority is lost
just as the change is sent, the new hosts take over, a note says so, and the node completes
the change later. It never undoes later reloads for that: in doubt it reports what differs.

A node runs one reload at a time. If another waits, hosts that are not ready after 3
seconds are given up, so they do not delay a roll-back. Tasks that wait for a removed
pool fail. A node that started without a file reads none.

If two nodes change the same queue, each sets only the values that changed in its file.
For the same value, the later reload wins. A schedule changes as a whole. A queue that
was added to one file stays when a node without it reloads. One that was removed from
one file is not brought back by files that still have it. After a join or a restore, the
file only adds the queues and queue tables that the cluster lacks.`,
		Example: `  pogod config check && pogod config reload
  pogod config reload --config /etc/pogod/pogod.toml
  pogod config reload --json | jq -e '.restart == []'`,
	}

	var queues bool
	cmd.Flags().BoolVar(&queues, "queues", false, "define all queues of the cluster from this node's file")

	return ask.Command(con, cmd, nil, func(ctx context.Context, q *ask.Question, _ []string) error {
		c := remote.To(api.ReloadConfig).WithFlag("queues", queues).Expecting("applied")
		return ask.Show(ctx, q, c, func(r *api.Reconfigured) error {
			for _, note := range r.Notes {
				con.Warn(terminal.Line(note))
			}
			if len(r.Applied)+len(r.Restart) == 0 {
				return con.Printf("nothing has changed; the PHP hosts were reloaded\n")
			}

			for _, key := range r.Applied {
				fmt.Fprintln(con.Stdout, "applied      ", terminal.Line(key))
			}
			for _, key := range r.Restart {
				fmt.Fprintln(con.Stdout, con.Colours().In(view.Yellow, "needs restart"), terminal.Line(key))
			}
			return nil
		})
	})
}
