package clustercmd

import (
	"errors"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"pogod/server/cli/console"
	"pogod/server/cli/local"
	"pogod/server/cluster/forming"
	"pogod/server/config"
)

// madeCredential is the JSON of credential.
type madeCredential struct {
	Name       string `json:"name"`
	Credential string `json:"credential"`
}

func credentialCommand(con *console.Console) *cobra.Command {
	l := &local.Node{Console: con, Options: config.Options{ClusterSecret: true}}
	cmd := &cobra.Command{
		Use:   "credential NAME",
		Short: "Make a credential with which worker nodes join by themselves",
		Long: `credential prints a line for [cluster] credential. Any number of worker nodes can join
with it. They get a copy of all data, but neither the secret nor the key of the cluster's
authority, and cannot vote or change the members.

It is derived from [cluster] secret and NAME, so no node has to run, and the same name
gives the same line. To revoke it, add NAME to [cluster] revoked on all voters, and run
"pogod config reload" on each.`,
		Example: `  pogod cluster credential workers-1
  pogod cluster credential workers-1 --config /etc/pogod/pogod.toml --json`,
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) != 1 {
				return console.Usage(`%s takes a name, as in "%[1]s workers-1"`, cmd.CommandPath())
			}
			if err := forming.CheckName(args[0]); err != nil {
				return console.Usage("NAME %v", err)
			}
			return nil
		},
		ValidArgsFunction: cobra.NoFileCompletions,
	}

	local.Command(l, cmd, makeCredential, func(l *local.Node, c *madeCredential) error {
		return l.Printf("%s\n", c.Credential)
	})
	return cmd
}

func makeCredential(l *local.Node, args []string) (*madeCredential, error) {
	name, c := args[0], l.Config.Cluster
	if c.Secret == "" {
		return nil, errors.New("there is no [cluster] secret: use a voter's configuration, or set POGOD_CLUSTER_SECRET")
	}
	if slices.Contains(c.Revoked, name) {
		return nil, fmt.Errorf("the name %q is in [cluster] revoked: choose another", name)
	}

	key, err := forming.NewKey(c.Secret)
	if err != nil {
		return nil, err
	}
	return &madeCredential{name, key.Credential(name)}, nil
}
