package cli

import (
	"errors"
	"fmt"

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
own group, configuration, data, socket and ports. In the application's directory, PHP and
the commands of pogod reach only that node.`,
		Example: "  sudo pogod instance add shop /srv/shop",
	}, instanceAddCommand(con))
}

func instanceAddCommand(con *console.Console) *cobra.Command {
	var user string
	var start bool
	cmd := &cobra.Command{
		Use:   "add NAME DIR",
		Short: "Set up an instance for the application in a directory",
		Long: `add makes the group pogod-NAME, the configuration /etc/pogod/instances/NAME.toml with free
ports and a daily backup, and the link NAME.app beside it. It needs root.

With --user, the node runs as that user, such as the one of your php-fpm and workers. The
configuration then includes the application's pogod.toml, if there is one. Without
--user, add makes the user pogod-NAME, and includes nothing.

DIR is the directory that has all releases of the application. If it has a link
"current", the node serves that. DIR also gets an empty directory .pogod, which keeps a
copy of the application from using the machine's node.

NAME has at most 26 lower-case letters, digits and hyphens, and begins with a letter.

Two instances of one user are not protected from each other, and that user's primary
group can read the configuration. Set variables and a umask with "systemctl edit
pogod@NAME". An instance refuses the ports 8080 to 8083. "config check", and commands
that need a stopped node, need --config with the instance's file.

In DIR, calls fail if pogo.socket, POGOD_SOCKET or POGOD_ADMIN names another node, but
--config, --data and --admin can choose one. A script outside all instances reaches the
instance of its working directory, or else that of its user pogod-NAME, or else the
machine's node.`,
		Example: `  sudo pogod instance add shop /srv/shop --user www-data --start
  sudo pogod instance add staging /srv/staging`,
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
			if cmd.Flags().Changed("user") {
				if err := plan.RunAs(user); err != nil {
					return err
				}
			}
			if start && !instance.HasSystemd() {
				return errors.New("systemd does not run on this machine, so nothing was changed: leave out --start")
			}

			if err := plan.CarryOut(cmd.Context()); err != nil {
				return err
			}
			con.Warn(plan.Warnings...)
			if err := con.Printf("%s\n", describeInstance(plan)); err != nil {
				return err
			}

			if !start {
				return con.Printf("Next:\n  sudo systemctl enable --now %s\n", plan.Name.Unit())
			}
			if err := instance.Start(cmd.Context(), plan.Name); err != nil {
				return err
			}
			return con.Printf("%s is running, and starts at boot.\n", plan.Name.Unit())
		},
	}

	cmd.Flags().StringVar(&user, "user", "", "run the node as this existing `user` (default a new one, pogod-NAME)")
	cmd.Flags().BoolVar(&start, "start", false, "start the node, now and at each boot")
	return cmd
}

func describeInstance(plan *instance.Plan) string {
	workers := "none yet: set [node] include in the configuration, or add them there"
	if plan.Includes {
		workers = "from " + terminal.Line(plan.AppFile())
	}

	text := fmt.Sprintf(`%s now belongs to the instance %s.
  user           %s
  configuration  %s
  workers        %s
`, terminal.Line(plan.Dir), plan.Name, plan.User(), plan.Name.File(), workers)
	if plan.ServesPages {
		text += "  pages          http://" + plan.Listen.Web + "\n"
	}
	return text
}
