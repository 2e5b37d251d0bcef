// pogod is one server for a PHP application: it serves the pages, keeps a durable job queue and
// runs the workers. This file connects the commands (internal/cli) and the node (internal/node).
// PHP itself runs in a separate program, pogod-host (phpext/pogod-host). See docs/architecture.md.
package main

import (
	"context"
	"os"

	"pogod/internal/cli"
	"pogod/internal/config"
	"pogod/internal/node"
	"pogod/internal/programs"
)

// version is set by the build: scripts/version.sh.
var version = "dev"

func main() {
	programs.RestoreName()
	own, held := programs.Inherited()
	if !held {
		own = installed()
	}

	deps := cli.Deps{
		Version: version,
		Serve: func(ctx context.Context, c *config.Config, again func() (*config.Config, error)) error {
			if !held {
				if err := own.Hold(); err != nil {
					return err
				}
			}
			return node.Serve(ctx, node.Build{Version: version, PHPHost: own.Host.Path, Programs: own}, c, again)
		},
		WebHost: webHost,
		HasPHP:  own.Host.Path != "",
		PHP:     commandLine,
	}
	os.Exit(cli.Execute(withGivenPHP(deps, os.Args[1:])))
}
