package cli

import (
	"strings"

	"github.com/spf13/cobra"

	"pogod/internal/parse"
	"pogod/server/api"
	"pogod/server/cli/console"
	"pogod/server/config"
)

func adminCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "admin",
		Short: "Make tokens for the admin endpoint",
		Long: `Commands on the node's machine use its unix socket, [admin] socket, and need no token.
The node's user and the members of [admin] group may use that socket. For the members of
[node] group, commands use [node] socket instead, with the role "app".

At [admin] listen, a node without tokens shows its health, status and metrics. A node
with tokens requires one for everything except /healthz, /readyz and the dashboard's
sign-in page. If other machines can reach the address, the node requires tokens and TLS.`,
		Example: `  pogod admin token prometheus
  pogod admin token ada --role admin`,
	}

	return console.Group(cmd, adminTokenCommand(con))
}

// madeToken is the JSON of admin token.
type madeToken struct {
	Name  string `json:"name"`
	Role  string `json:"role"`
	Token string `json:"token"`
	Hash  string `json:"hash"`
}

func adminTokenCommand(con *console.Console) *cobra.Command {
	var role string
	var asJSON bool
	cmd := &cobra.Command{
		Use:   "token NAME",
		Short: "Make a token, and print the lines for the configuration",
		Long: `token makes a token and prints it once, with the lines to add to the configuration. NAME
identifies the token in the node's log. The lines hold only a hash, so the token cannot
be shown again. The command stores nothing and contacts no node. A node accepts the
token once it has loaded the lines.

There are four roles. "app" does what the PHP functions do: it broadcasts, and pushes,
runs and manages jobs. "read" sees everything, including the payloads of jobs. "operate"
includes both, and also reloads PHP. "admin" also changes the members of the cluster.

Commands read the token from --token-file, POGOD_TOKEN or --token. Other programs send
the header "Authorization: Bearer TOKEN".`,
		Example: `  pogod admin token prometheus
  pogod admin token shop --role app
  pogod admin token ada --role admin
  pogod admin token deploy --role operate --json | jq -r .token > /etc/pogod/deploy.token`,
		ValidArgsFunction: cobra.NoFileCompletions,
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) != 1 {
				return console.Usage(
					`%s takes a name, as in "pogod admin token prometheus": "%[1]s --help" has examples`,
					cmd.CommandPath())
			}
			if err := parse.CheckName(args[0]); err != nil {
				return console.Usage("the name of a token %v", err)
			}
			return nil
		},
		RunE: func(_ *cobra.Command, args []string) error {
			r, err := api.ParseRole(strings.ToLower(role))
			if err != nil {
				return console.Usage("--role: %v", err)
			}

			t := madeToken{Name: args[0], Role: r.String()}
			t.Token, t.Hash = api.NewToken()
			if asJSON {
				return con.PrintJSON(t)
			}
			return con.Printf(`The token, which is not shown again:

    %s

Add this to pogod.toml, then run "pogod config reload":

[[admin.tokens]]
name = %s
role = %s
hash = %s
`, t.Token, config.TOML(t.Name), config.TOML(t.Role), config.TOML(t.Hash))
		},
	}

	cmd.Flags().StringVar(&role, "role", api.RoleRead.String(), "`role` of the token: app, read, operate or admin")
	cmd.Flags().BoolVar(&asJSON, "json", false, "print a JSON document with name, role, token and hash")
	console.CompleteFlag(cmd, "role", "app", "read", "operate", "admin")
	return cmd
}
