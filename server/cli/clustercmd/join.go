package clustercmd

import (
	"context"
	"errors"
	"fmt"
	"net"
	"strings"

	"github.com/spf13/cobra"

	"pogod/internal/parse"
	"pogod/internal/terminal"
	"pogod/server/cli/console"
	"pogod/server/cli/local"
	"pogod/server/cli/remote"
	"pogod/server/cluster"
	"pogod/server/cluster/identity"
	"pogod/server/config"
)

const clusterPort = "8083" // for an address without a port

func joinCommand(con *console.Console) *cobra.Command {
	l := &local.Node{Console: con}
	var member string
	cmd := &cobra.Command{
		Use:   "join ADDRESS TOKEN",
		Short: "Add this node to a cluster",
		Long: `join makes this node a member of a cluster. ADDRESS is the [cluster] advertise address
of a member. The default port is 8083. TOKEN is what "pogod cluster token" printed on
that member. The two nodes use it to authenticate each other. It is valid once, for 15
minutes.

join works on the data directory, which must not hold jobs. If it fails, it leaves
nothing of the cluster there, and you can run it again.

You also use join when a node's log is lost or damaged. Stop the node, give it a new
data directory, and join with the same address. It becomes a new node, which replaces
the old member at that address and gets the jobs from the others. Keep the old directory
until you have checked that the others have all jobs.`,
		Example: `  pogod cluster join node1 TOKEN
  pogod cluster join --config /etc/pogod/pogod.toml 10.0.0.1:8083 TOKEN
  pogod cluster join node1:8083 TOKEN --advertise node2.example:8083`,
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) != 2 {
				return console.Usage(`%s takes an address and a token, as in "%[1]s node1:8083 TOKEN": `+
					`"pogod cluster token" prints one on a member`, cmd.CommandPath())
			}
			var err error
			member, err = memberAddress(args[0])
			if err != nil {
				return console.Usage("ADDRESS %v", err)
			}
			return nil
		},
		ValidArgsFunction: cobra.NoFileCompletions,
	}

	local.Command(l, cmd, func(l *local.Node, args []string) (*Membership, error) {
		ctx, stop := console.Interruptible(cmd.Context())
		defer stop()
		return join(ctx, l, member, args[1])
	}, printJoined)

	cmd.Flags().StringVar(&l.Options.Advertise, "advertise", "",
		"this node's `address` for its peers; overrides [cluster] advertise")
	console.CompleteFlag(cmd, "advertise")
	return cmd
}

func printJoined(l *local.Node, m *Membership) error {
	as := "node"
	if m.Worker {
		as = "worker node"
	}
	err := l.Printf("joined cluster %s as %s %s; start it with \"%s\"\n", m.Cluster, as, m.Node, l.ServeCommand())
	if err == nil && len(m.Replaces) > 0 {
		err = l.Printf("it replaces node %s, which was at %s and is removed from the cluster\n",
			strings.Join(m.Replaces, ", "), m.Address)
	}
	return err
}

func join(ctx context.Context, l *local.Node, address, token string) (*Membership, error) {
	if err := config.CheckAddress(l.Config.Cluster.Advertise); err != nil { // port 0 of [cluster] listen
		return nil, fmt.Errorf("[cluster] advertise %w: set it, or give --advertise", err)
	}

	dir, err := l.OpenOrCreate()
	if err != nil {
		return nil, err
	}
	defer func() { _ = dir.Close() }() // the lock ends with the process at the latest

	if l.IsTerminal(l.Stderr) {
		fmt.Fprintf(l.Stderr, "asking %s to admit node %s, which is at %s\n",
			address, dir.NodeID(), l.Config.Cluster.Advertise)
	}
	id, members, err := identity.Join(ctx, dir, address, token, l.Config.Cluster.Advertise)
	switch {
	case err == nil:
		// If this fails, the members that now know this node will still find it.
		if err := cluster.WritePeers(dir, members); err != nil {
			fmt.Fprintf(l.Stderr, "pogod: %v; the node has joined anyway\n", err)
		}
	case ctx.Err() != nil:
		return nil, errors.New(
			"interrupted: this node has not joined; run it again, with a new token if this one is refused")
	case errors.Is(err, identity.ErrExists):
		return nil, fmt.Errorf("%w; a node has only one cluster: name another directory with --data for a new node",
			err)
	case remote.DialFailed(err):
		return nil, console.NoNode("no node answers at %s (%s): "+
			"start it there with \"pogod serve\", and check that its [cluster] listen is reachable from here",
			address, terminal.Line(err.Error()))
	default:
		return nil, console.Reworded(terminal.Line(err.Error()), err) // it may contain text from the other node
	}

	if l.Options.Advertise != "" {
		remindOfAdvertise(l)
	}

	m := &Membership{
		Cluster: id.Cluster, Node: id.Node, Address: l.Config.Cluster.Advertise, DataDir: dir.Path,
		Members: []identity.Peer{}, Worker: id.Worker,
	}
	for _, o := range members {
		switch {
		case o.ID == m.Node:
		case o.Address == m.Address:
			m.Replaces = append(m.Replaces, o.ID)
		default:
			m.Members = append(m.Members, o)
		}
	}
	return m, nil
}

// remindOfAdvertise warns when the configuration has another address than --advertise, a flag that serve lacks.
func remindOfAdvertise(l *local.Node) {
	without := l.Options
	without.Advertise = ""
	if own, err := local.LoadPart(without); err != nil || own.Cluster.Advertise != l.Config.Cluster.Advertise {
		fmt.Fprintf(l.Stderr, "pogod: before you start the node, set [cluster] advertise = %q in its configuration, "+
			"or POGOD_CLUSTER_ADVERTISE: the node announces that address at each start\n", l.Config.Cluster.Advertise)
	}
}

// memberAddress reads the address of another node, whose port may be left out.
func memberAddress(text string) (string, error) {
	one, err := parse.Address(text)
	if err != nil {
		return "", err
	}

	one = withPort(one)
	return one, config.CheckAddress(one)
}

// withPort adds the default port to an address that has none.
func withPort(address string) string {
	if _, _, err := net.SplitHostPort(address); err == nil {
		return address
	}
	return net.JoinHostPort(strings.Trim(address, "[]"), clusterPort)
}
