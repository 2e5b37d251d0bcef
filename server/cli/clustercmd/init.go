package clustercmd

import (
	"errors"
	"fmt"
	"net"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"pogod/server/cli/console"
	"pogod/server/cli/local"
	"pogod/server/cli/view"
	"pogod/server/cluster/identity"
)

func initCommand(con *console.Console) *cobra.Command {
	l := &local.Node{Console: con}
	cmd := &cobra.Command{
		Use:   "init",
		Short: "Make this node the first one of a new cluster",
		Long: `init makes a cluster with this node as its only member. It writes a certificate
authority, the cluster's id and this node's certificate to data_dir/cluster. It works on
the data directory, so the node must be stopped. The node keeps its jobs.

The directory data_dir/cluster holds the keys of the cluster. Anyone who can read it can
pretend to be any of its nodes. Protect it like a password.

A node's certificate is valid for three years, and the node renews it when one is left.
To replace it yourself, write node.pem and node-key.pem there: issued for this node, signed
by ca.pem, with an ECDSA, RSA or Ed25519 key. The node loads them within seconds. If they
are unusable, it keeps the old pair and says why.

The authority's certificate is valid for 20 years, and cannot be renewed or changed. To
revoke a stolen key, create a new cluster.`,
		Example: `  pogod cluster init
  pogod cluster init --config /etc/pogod/pogod.toml
  pogod cluster init --data /srv/pogod --json`,
	}

	local.Command(l, cmd, initiate, printInitiated)
	cmd.Flags().Lookup("json").Usage = "print a JSON document instead of the next steps"
	return cmd
}

func initiate(l *local.Node, _ []string) (*Membership, error) {
	dir, err := l.OpenOrCreate()
	if err != nil {
		return nil, err
	}
	defer func() { _ = dir.Close() }() // the lock ends with the process at the latest

	id, err := identity.Init(dir)
	if errors.Is(err, identity.ErrExists) {
		return nil, fmt.Errorf(`%w; "pogod serve" starts it, "pogod cluster token" lets one more node join`, err)
	}
	if err == nil {
		err = dir.Accept() // no peer can have seen a newer copy yet
	}
	if err != nil {
		return nil, err
	}

	return &Membership{
		Cluster: id.Cluster, Node: id.Node, Address: l.Config.Cluster.Advertise, DataDir: dir.Path,
		Members: []identity.Peer{},
		HasJobs: local.Exists(dir.File("state.db")), // as raftfsm names it
	}, nil
}

// printInitiated says what was made, and what comes next.
func printInitiated(l *local.Node, m *Membership) error {
	var b strings.Builder
	fmt.Fprintf(&b, "made cluster %s with this node, %s, in %s\n",
		m.Cluster, m.Node, filepath.Join(m.DataDir, "cluster"))
	if m.HasJobs {
		fmt.Fprintln(&b, "the jobs of this node are kept")
	}
	if host, _, _ := net.SplitHostPort(m.Address); host == "localhost" || net.ParseIP(host).IsLoopback() {
		fmt.Fprintf(&b,
			"only this machine can reach %s: for other machines, set [cluster] listen before you start the node\n",
			m.Address)
	}

	file := view.AsFlag("config", l.Options.File)
	fmt.Fprintf(&b, "\nnext:\n  %s\n", l.ServeCommand())
	if c := &l.Config.Cluster; c.Secret != "" || c.BootstrapExpect > 0 && len(c.Join) > 0 {
		return l.Printf("%sempty nodes with the same [cluster] secret then join by themselves\n", b.String())
	}
	fmt.Fprintf(&b, "  pogod cluster token%s   # while it runs: prints a TOKEN for one more node\n", file)
	fmt.Fprintf(&b, "  pogod cluster join %s TOKEN   # on that node\n", m.Address)
	return l.Printf("%s", b.String())
}
