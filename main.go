// pogod is one server beside a PHP application: a durable job queue, the PHP that works on it,
// and the endpoints that show it. This file joins the commands (internal/cli) and the node
// (internal/node); PHP itself runs in the program pogod-host beside this one
// (phpext/pogod-host). docs/architecture.md draws them.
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
			php, _ := commandLine() // a node can do without
			return node.Serve(ctx, node.Build{Version: version, PHPHost: host, PHPBinary: php.Name}, c, again)
		},
		WebHost: webHost,
		HasPHP:  host != "",
		PHP:     commandLine,
	}, os.Args[1:]))
}
