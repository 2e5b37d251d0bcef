package cli

import (
	"github.com/spf13/cobra"

	"pogod/internal/terminal"
	"pogod/server/cli/console"
	"pogod/server/cli/instance"
	"pogod/server/cli/local"
)

func instanceCommand(con *console.Console) *cobra.Command {
	return console.Group(&cobra.Command{
		Use:   "instance",
		Short: "Give an application its own node on this machine",
		Long: `An instance is a node that systemd runs for one application, as pogod@NAME. It has its
own user, configuration, data, socket and ports. In the application's directory, PHP and
the commands of pogod reach only that node.`,
		Example: "  sudo pogod instance add shop /srv/shop",
	}, instanceAddCommand(con))
}

func instanceAddCommand(con *console.Console) *cobra.Command {
	return &cobra.Command{
		Use:   "add NAME DIR",
		Short: "Set up an instance for the application in a directory",
		Long: `add makes the user pogod-NAME, the configuration /etc/pogod/instances/NAME.toml with free
ports and a daily backup, and the link NAME.app beside it. It needs root, and does not
start the node.

DIR is the directory that has all releases of the application. If it has a link
"current", the node serves that. DIR also gets an empty directory .pogod, which keeps a
copy of the application from using the machine's node.

NAME has at most 26 lower-case letters, digits and hyphens, and begins with a letter.`,
		Example: "  sudo pogod instance add shop /srv/shop && sudo systemctl enable --now pogod@shop",
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) != 2 || args[1] == "" {
				return console.Usage(`%s takes a name and a directory, but got %q: "%[1]s --help" has an example`,
					cmd.CommandPath(), args)
			}
			return nil
		},
		ValidArgsFunction: cobra.FixedCompletions(nil, cobra.ShellCompDirectiveFilterDirs),
		RunE: func(cmd *cobra.Command, args []string) error {
			plan, err := instance.NewPlan(local.Instance(args[0]), args[1], inUse)
			if err != nil {
				return err
			}
			if err := plan.CarryOut(cmd.Context()); err != nil {
				return err
			}

			con.Warn(plan.Warnings...)
			return con.Printf(`%s now belongs to the instance %s.
  user           %s
  configuration  %s
  pages          http://%s

Next:
  # add the application's queues and workers to the configuration
  sudo systemctl enable --now %s
`, terminal.Line(plan.Dir), plan.Name, plan.Name.User(), plan.Name.File(), plan.Listen.Web, plan.Name.Unit())
		},
	}
}
