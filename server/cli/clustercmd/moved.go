package clustercmd

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"pogod/internal/datadir"
	"pogod/server/cli/console"
	"pogod/server/cli/local"
	"pogod/server/cluster/identity"
)

// moved is the JSON of the command.
type moved struct {
	Node    string `json:"node"`
	DataDir string `json:"data_dir"` // absolute path
	Changed bool   `json:"changed"`  // false: the node already accepted the directory
}

func movedCommand(con *console.Console) *cobra.Command {
	l := &local.Node{Console: con}
	cmd := &cobra.Command{
		Use:   "moved",
		Short: "Accept a data directory that was moved here",
		Long: `Use moved after you have moved a member's data directory to another disk or machine.
"pogod serve" refuses such a directory, because it looks the same as an older copy, such
as one from a disk backup. A node that started from an older copy would have forgotten
jobs that it had accepted, and the cluster could lose them.

So run moved only if you know that this directory is the node's newest. It is refused if
another member has seen a newer state of the node. If you are not sure, keep the
directory and join the node again with a new one, using "pogod cluster token" and
"pogod cluster join". The others then send it all jobs.

moved works on the data directory, so the node must be stopped. Never start the node
again from the directory that this one was copied from.

A node notices a copy by the inode and birth time of node.json, and a disk that was rolled
back by a number that the members exchange. It cannot notice:

- a copy on a file system without birth times, unless the numbers differ. "pogod doctor"
  warns of such file systems;
- that everything except node.json was put back;
- a rollback to less than a minute before the node stopped, with no start in between;
- a rollback, if it first meets only members that have not heard of it since. So after a
  rollback, start the members that ran last before the others;
- a rollback after which an earlier release was started several times;
- that the others continued without its jobs, once their logs (64 MiB) no longer reach
  back that far. Their data file then replaces its own.`,
		Example: `  pogod cluster moved
  pogod cluster moved --config /etc/pogod/pogod.toml`,
	}

	local.Command(l, cmd, acceptMoved, printMoved)
	return cmd
}

func acceptMoved(l *local.Node, _ []string) (*moved, error) {
	dir, err := l.OpenExisting("there is no node")
	if err != nil {
		return nil, err
	}
	defer func() { _ = dir.Close() }() // the lock ends with the process at the latest

	if !identity.Exists(dir) {
		return nil, fmt.Errorf("%w, and starts with any copy of its data: \"%s\"", identity.ErrNone, l.ServeCommand())
	}
	refused := dir.Refused()
	if refused != nil && !errors.Is(refused, datadir.ErrCopied) { // what peers have seen overrules the operator
		return nil, refused
	}
	doc := &moved{Node: dir.NodeID(), DataDir: dir.Path, Changed: refused != nil}
	return doc, dir.Accept()
}

func printMoved(l *local.Node, doc *moved) error {
	text := "node %s now accepts %s"
	if !doc.Changed {
		text = "nothing to do: node %s already accepts %s"
	}
	return l.Printf(text+"; start it with \"%s\"\n", doc.Node, doc.DataDir, l.ServeCommand())
}
