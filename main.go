// pogod is one server for a PHP application: it serves the pages, keeps a durable job queue and
// runs the workers. This file connects the commands (server/cli) and the node (server/node).
// PHP itself runs in a separate program, pogod-host (phpext/pogod-host). See docs/architecture.md.
package main

import (
	"context"
	"embed"
	"os"

	"pogod/internal/timerslack"
	"pogod/server/cli"
	"pogod/server/config"
	"pogod/server/node"
	"pogod/server/node/programs"
	"pogod/server/web/front"
)

// version is set by the build: scripts/version.sh.
var version = "dev"

// phpBinary is set by the build. It is the php command of the PHP that pogod-host is linked with.
var phpBinary string

// manual is what "pogod help" prints pages from. A node that is one static file has no other copy.
//
//go:embed docs/*.md docs/details/*.md docs/reference/*.md
var manual embed.FS

func main() {
	programs.RestoreName()
	own, held := programs.Inherited()
	if !held {
		own = cli.Installed(phpBinary)
	}

	deps := cli.Deps{
		Version: version,
		Serve: func(ctx context.Context, c *config.Config, again func() (*config.Config, error)) error {
			if !held {
				if err := own.Hold(); err != nil {
					return err
				}
			}
			timerslack.Widen()
			return node.Serve(ctx, node.Build{Version: version, PHPHost: own.Host.Path, Programs: own}, c, again)
		},
		Manual:  manual,
		WebHost: front.Command,
		HasPHP:  own.Host.Path != "",
		PHP:     func() (cli.CommandLine, error) { return cli.FindCommandLine(phpBinary) },
	}
	os.Exit(cli.Execute(cli.WithGivenPHP(deps, os.Args[1:])))
}
