// pogod is one server for a PHP application: it serves the pages, keeps a durable job queue and
// runs the workers. This file connects the commands (internal/cli) and the node (internal/node).
// PHP itself runs in a separate program, pogod-host (phpext/pogod-host). See docs/architecture.md.
package main

import (
	"context"
	"os"

	"pogod/internal/cli"
	"pogod/internal/config"
	"pogod/internal/link"
	"pogod/internal/node"
)

// version is set by the build: git describe.
var version = "dev"

func main() {
	host := link.HostProgram()
	os.Exit(cli.Execute(cli.Deps{
		Version: version,
		Serve: func(ctx context.Context, c *config.Config, again func() (*config.Config, error)) error {
			php, _ := commandLine() // a node also works without it
			return node.Serve(ctx, node.Build{Version: version, PHPHost: host, PHPBinary: php.Name}, c, again)
		},
		WebHost: webHost,
		HasPHP:  host != "",
		PHP:     commandLine,
	}, os.Args[1:]))
}
