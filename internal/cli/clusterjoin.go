package cli

import (
	"context"
	"errors"
	"fmt"
	"net"
	"strings"

	"github.com/spf13/cobra"

	"pogod/internal/cluster"
	"pogod/internal/cluster/identity"
	"pogod/internal/config"
	"pogod/internal/datadir"
)

const clusterPort = "8083" // of an address that says none

func (p *program) clusterJoin() *cobra.Command {
	l := &offline{program: p}
	cmd := &cobra.Command{
		Use:   "join ADDRESS TOKEN",
		Short: "Bring this node into a cluster",
		Long: `join makes this node a member of the cluster that the node at ADDRESS, its
[cluster] advertise, is part of. Without a port it is asked at 8083. TOKEN is what
"pogod cluster token" printed there: it proves to each of both that the other is
the right one, and is good once, for 15 minutes.

It works on the data directory, which must not have jobs. If it fails, nothing of
the cluster is left there, and it can be run again.

A node whose log was lost or is damaged comes back this way, too: end it, give it
another data directory, and join with the same address. Keep the old one until the
others are seen to have all jobs. It is a new node then; the one
that was at the address is removed, and the jobs come from the others.`,
		Example: `  pogod cluster join node1 TOKEN
  pogod cluster join --config /etc/pogod/pogod.toml 10.0.0.1:8083 TOKEN
  pogod cluster join node1:8083 TOKEN --advertise node2.example:8083`,
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) != 2 {
				return usage(`%s takes an address and a token, as "%[1]s node1:8083 TOKEN": `+
					`"pogod cluster token" prints one on a member`, cmd.CommandPath())
			}
			if err := config.CheckAddress(withPort(args[0])); err != nil {
				return usage("ADDRESS %v", err)
			}
			return nil
		},
		ValidArgsFunction: cobra.NoFileCompletions,
	}

	locally(l, cmd, func(args []string) (*membership, error) {
		ctx, stop := interruptible(cmd.Context())
		defer stop()
		return l.join(ctx, withPort(args[0]), args[1])
	}, l.joined)

	cmd.Flags().StringVar(&l.options.Advertise, "advertise", "",
		"`address` at which the other nodes reach this one, over [cluster] advertise")
	completeFlag(cmd, "advertise")
	return cmd
}

func (l *offline) joined(m *membership) error {
	as := "node"
	if m.Worker {
		as = "worker node"
	}
	err := l.printf("joined cluster %s as %s %s; start it with \"%s\"\n", m.Cluster, as, m.Node, l.serveCommand())
	if err == nil && len(m.Replaces) > 0 {
		err = l.printf("it takes the place of node %s, which was at %s and is removed from the cluster\n",
			strings.Join(m.Replaces, ", "), m.Address)
	}
	return err
}

func (l *offline) join(ctx context.Context, address, token string) (*membership, error) {
	if err := config.CheckAddress(l.cfg.Cluster.Advertise); err != nil { // port 0 of [cluster] listen
		return nil, fmt.Errorf("[cluster] advertise %w: set it, or give --advertise", err)
	}

	dir, err := datadir.Open(l.cfg.Node.DataDir)
	if err != nil {
		return nil, err
	}
	defer func() { _ = dir.Close() }() // the lock ends with the process at the latest

	if l.screen(l.Stderr) {
		fmt.Fprintf(l.Stderr, "asking %s to let node %s in, which is at %s\n",
			address, dir.NodeID(), l.cfg.Cluster.Advertise)
	}
	id, members, err := identity.Join(ctx, dir, address, token, l.cfg.Cluster.Advertise)
	switch {
	case err == nil:
		// Should it fail, the members that know this node now will find it.
		if err := cluster.WritePeers(dir, members); err != nil {
			fmt.Fprintf(l.Stderr, "pogod: %v; the node is a member all the same\n", err)
		}
	case ctx.Err() != nil:
		return nil, errors.New(
			"interrupted: this node has not joined; run it again, with a new token if this one is refused")
	case errors.Is(err, identity.ErrExists):
		return nil, fmt.Errorf("%w; a node is in one cluster: name another directory with --data to make a new node",
			err)
	case dialFailed(err):
		return nil, noNode("no node is reached at %s (%s): "+
			"start it there with \"pogod serve\", and see that its [cluster] listen is reachable from here",
			address, clean(err.Error()))
	default:
		return nil, &fault{clean(err.Error()), err} // it may have words of the other side
	}

	if l.options.Advertise != "" {
		l.remind()
	}

	m := &membership{
		Cluster: id.Cluster, Node: id.Node, Address: l.cfg.Cluster.Advertise, DataDir: dir.Path,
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

// remind warns when the configuration has another address than --advertise, a flag that serve lacks.
func (l *offline) remind() {
	without := l.options
	without.Advertise = ""
	if own, err := loadPart(without); err != nil || own.Cluster.Advertise != l.options.Advertise {
		fmt.Fprintf(l.Stderr, "pogod: before it is started, set [cluster] advertise = %q in its configuration, "+
			"or POGOD_CLUSTER_ADVERTISE: it tells the other nodes where it is at each start\n", l.options.Advertise)
	}
}

// withPort adds the port that an address leaves out.
func withPort(address string) string {
	if _, _, err := net.SplitHostPort(address); err == nil {
		return address
	}
	return net.JoinHostPort(strings.Trim(address, "[]"), clusterPort)
}
