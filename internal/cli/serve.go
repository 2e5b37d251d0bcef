package cli

import (
	"errors"

	"github.com/spf13/cobra"

	"pogod/internal/config"
)

func (p *program) serve() *cobra.Command {
	var o config.Options
	cmd := &cobra.Command{
		Use:   "serve",
		Short: "Serve the application, its queue and its workers",
		Long: `serve runs the node: the queue, the PHP application on [web] listen (default
127.0.0.1:8080), its workers, sockets of browsers there and on [websocket] listen
(default 127.0.0.1:8081) if there is a [[websocket.app]], and status on [admin] listen
(default 127.0.0.1:8082). In a cluster, which "pogod cluster" makes, the other nodes
reach it on [cluster] listen (default 127.0.0.1:8083). It ends on SIGTERM or an
interrupt, when running jobs have had [node] shutdown_timeout to finish. SIGHUP
has it read its configuration again and start new PHP hosts, as "pogod config
reload" does.

The configuration is the file named by --config, or pogod.toml in the working
directory if there is one. Without a file pogod runs as a single node in
development mode; if the application has a queue-worker.php, it is run for the
queue "default". Variables of the environment such as POGOD_DATA_DIR and
POGOD_WEB_LISTEN, which "pogod config docs" lists, go over the file, flags over
both.`,
		Example: `  pogod serve
  pogod serve --app ~/shop --data /tmp/shop-data
  pogod serve --config /etc/pogod/pogod.toml`,
		RunE: func(cmd *cobra.Command, _ []string) error {
			o := orDefault(o)
			c, err := load(o)
			if err != nil {
				return err
			}
			p.warn(c.Inert...)

			if p.Serve == nil {
				return errors.New("this binary has no server in it: build pogod from its main package")
			}
			ctx, stop := interruptible(cmd.Context())
			defer stop()
			return p.Serve(ctx, c, func() (*config.Config, error) {
				if !p.HasPHP { // it needs no application
					return config.Load(o)
				}
				return config.Check(o)
			})
		},
	}

	dataFlags(cmd, &o)
	appFlag(cmd, &o)
	insecureFlag(cmd, &o)
	return cmd
}

// webHost is the command that the server starts to speak HTTP.
func (p *program) webHost() *cobra.Command {
	return &cobra.Command{
		Use:    "web-host",
		Short:  "The web server of pages; the server starts it",
		Hidden: true,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if p.WebHost == nil {
				return errors.New("this binary has no server")
			}
			return p.WebHost(cmd.Context())
		},
	}
}
