package cli

import (
	"github.com/spf13/cobra"

	"pogod/internal/cluster/identity"
)

func (p *program) cluster() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "cluster",
		Short: "Make a cluster of several nodes, and show it",
		Long: `A cluster is several nodes that hold the same jobs: any of them takes pushes and
runs workers, and none is lost with a machine. Three nodes go on without one of
them. They talk on [cluster] listen, TLS both ways; every node must be reachable
for the others at [cluster] advertise.`,
		Example: `  node1$ pogod cluster init                       a cluster of one node; its jobs are kept
  node1$ pogod serve
  node1$ pogod cluster token                      good for one node, for 15 minutes
  node2$ pogod cluster join node1:8083 TOKEN
  node2$ pogod serve
  node2$ pogod cluster members`,
	}

	return group(cmd, p.clusterInit(), p.clusterToken(), p.clusterJoin(), p.clusterMembers(), p.clusterClock(),
		p.clusterTransfer(), p.clusterLeave(), p.clusterMoved(), p.clusterRecover())
}

// membership is the JSON of init and join.
type membership struct {
	Cluster  string          `json:"cluster"`
	Node     string          `json:"node"`
	Address  string          `json:"address"`            // where the other nodes reach it
	DataDir  string          `json:"data_dir"`           // absolute path
	Members  []identity.Peer `json:"members"`            // the others
	Replaces []string        `json:"replaces,omitempty"` // nodes that were at the same address: they are removed
	Worker   bool            `json:"worker"`             // it never has a vote
	HasJobs  bool            `json:"has_jobs"`           // of the time when it was a node alone
}
