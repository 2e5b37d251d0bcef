package cli

import (
	"context"
	"errors"
	"os/signal"
	"syscall"

	"github.com/spf13/cobra"

	"pogod/server/cli/local"
	"pogod/server/config"
	"pogod/server/node/systemd"
)

func (p *program) serve() *cobra.Command {
	var o config.Options
	cmd := &cobra.Command{
		Use:   "serve",
		Short: "Serve the application, its queue and its workers",
		Long: `serve runs the node: the queue, the PHP application and its workers. It serves pages on
[web] listen (default 127.0.0.1:8080), and its status on [admin] listen (default
127.0.0.1:8082). If there is a [[websocket.app]], it accepts WebSockets on [web] listen
and on [websocket] listen (default 127.0.0.1:8081). In a cluster (see "pogod cluster"),
the other nodes reach it on [cluster] listen (default 127.0.0.1:8083).

On SIGTERM, SIGINT or SIGQUIT it gives running jobs [node] shutdown_timeout to finish,
and exits. On SIGHUP it reads its configuration again and starts new PHP hosts, as
"pogod config reload" does.

The configuration is the file named by --config, or pogod.toml in the working directory
if it exists. Without a file, pogod runs as a single node. It then runs the
application's queue-worker.php, if there is one, for the queue "default". While you
develop, set POGOD_MODE=development: pages then show errors, and changed code is reloaded.
Environment variables such as POGOD_DATA_DIR and POGOD_WEB_LISTEN override the file, and
flags override both. "pogod config docs" lists the variables.

A start fails if "pogod config check" would, if an address is in use, or if data_dir
belongs to a running node or was written by a newer pogod. serve then says why, exits
with 1, and changes no stored data.`,
		Example: `  pogod serve
  pogod serve --app ~/shop --data /tmp/shop-data
  pogod serve --config /etc/pogod/pogod.toml`,
		RunE: func(cmd *cobra.Command, _ []string) error {
			supervisor := systemd.Peek()
			err := p.runNode(cmd.Context(), local.OrDefault(o))
			if err != nil {
				_ = supervisor.Failed(err) // the error is printed too
			}
			return err
		},
	}

	local.DataFlags(cmd, &o)
	local.AppFlag(cmd, &o)
	local.InsecureFlag(cmd, &o)
	return cmd
}

// runNode reads the configuration, and serves until a signal to stop comes.
func (p *program) runNode(ctx context.Context, o config.Options) error {
	o, err := o.Anchored()
	if err != nil {
		return err
	}
	c, err := p.check(o)
	if err == nil && p.rescueData(c) {
		c, err = p.check(o)
	}
	if err != nil {
		return local.AdviseOnMissingFile(err)
	}
	if here := local.InstanceHere(); here != "" && local.InstanceOfFile(c.File) != here {
		p.Warn("this application has the node " + here.Unit() + ": a second one runs its schedules twice")
	}
	p.Warn(warningsOf(c)...)

	if p.deps.Serve == nil {
		return errors.New("this binary has no server in it: build pogod from its main package")
	}
	// Containers inherit SIGQUIT as their stop signal from nginx and php-fpm.
	ctx, stop := signal.NotifyContext(ctx, syscall.SIGINT, syscall.SIGTERM, syscall.SIGQUIT)
	defer stop()
	return p.deps.Serve(ctx, c, func() (*config.Config, error) { return p.check(o) })
}

// webHost is the command that the node starts as its HTTP server.
func (p *program) webHost() *cobra.Command {
	return &cobra.Command{
		Use:    "web-host",
		Short:  "The web server for pages; the node starts it",
		Hidden: true,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if p.deps.WebHost == nil {
				return errors.New("this binary has no server")
			}
			return p.deps.WebHost(cmd.Context())
		},
	}
}
