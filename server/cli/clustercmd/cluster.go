// Package clustercmd has the commands below "pogod cluster".
package clustercmd

import (
	"github.com/spf13/cobra"

	"pogod/server/cli/console"
	"pogod/server/cluster/identity"
)

// Command returns "pogod cluster".
func Command(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "cluster",
		Short: "Make a cluster of several nodes, and manage it",
		Long: `A cluster is several nodes that hold the same jobs. Every node accepts pushes and runs
workers, and no job is lost when a machine fails. A cluster of three nodes keeps working
without one of them. The nodes talk on [cluster] listen, with mutual TLS. Each node must
be reachable by the others at its [cluster] advertise address.`,
		Example: `  node1$ pogod cluster init                       a cluster of one node; its jobs are kept
  node1$ pogod serve
  node1$ pogod cluster token                      valid for one node, for 15 minutes
  node2$ pogod cluster join node1:8083 TOKEN
  node2$ pogod serve
  node2$ pogod cluster members`,
	}

	return console.Group(cmd, initCommand(con), tokenCommand(con), joinCommand(con), credentialCommand(con),
		membersCommand(con),
		clockCommand(con), compareCommand(con), transferCommand(con), leaveCommand(con), movedCommand(con),
		recoverCommand(con))
}

// Membership is the JSON of init and join.
type Membership struct {
	Cluster  string          `json:"cluster"`
	Node     string          `json:"node"`
	Address  string          `json:"address"`            // where the other nodes reach it
	DataDir  string          `json:"data_dir"`           // absolute path
	Members  []identity.Peer `json:"members"`            // the others
	Replaces []string        `json:"replaces,omitempty"` // removed nodes that had the same address
	Worker   bool            `json:"worker"`             // it never votes
	HasJobs  bool            `json:"has_jobs"`           // from when it was a single node
}
