package cli

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"pogod/internal/cluster/identity"
	"pogod/internal/datadir"
)

// moved is the JSON of the command.
type moved struct {
	Node    string `json:"node"`
	DataDir string `json:"data_dir"` // absolute path
	Changed bool   `json:"changed"`  // false: it was the node's own already
}

func (p *program) clusterMoved() *cobra.Command {
	l := &offline{program: p}
	cmd := &cobra.Command{
		Use:   "moved",
		Short: "Go on with a data directory that was moved here",
		Long: `moved is for a member of a cluster whose data directory you have moved to another disk
or machine. "pogod serve" refuses it, because an older copy looks the same, such as one
from a backup of the disk. A node that started with that would have forgotten jobs that
it had accepted, and together with it the others could go on without them.

So say "moved" only if you know that the directory is the newest that there is of this
node. If you do not, keep it, and bring the node in anew with another data directory, by
"pogod cluster token" and "pogod cluster join": the others send it all jobs. It is declined
when another member has seen the node later than the directory is.

It works on the data directory, so the node must not run. Never start the node again with
the directory that this one was copied from.`,
		Example: `  pogod cluster moved
  pogod cluster moved --config /etc/pogod/pogod.toml`,
	}

	locally(l, cmd, l.takeMoved, l.tookMoved)
	return cmd
}

func (l *offline) takeMoved([]string) (*moved, error) {
	dir, err := l.openExisting("there is no node")
	if err != nil {
		return nil, err
	}
	defer func() { _ = dir.Close() }() // the lock ends with the process at the latest

	if !identity.Exists(dir) {
		return nil, fmt.Errorf("%w, and starts with any copy of its data: \"%s\"", identity.ErrNone, l.serveCommand())
	}
	refused := dir.Refused()
	if refused != nil && !errors.Is(refused, datadir.ErrCopied) { // others know better than who says "moved"
		return nil, refused
	}
	doc := &moved{Node: dir.NodeID(), DataDir: dir.Path, Changed: refused != nil}
	return doc, dir.Accept()
}

func (l *offline) tookMoved(doc *moved) error {
	text := "node %s goes on with %s"
	if !doc.Changed {
		text = "nothing is to be done: node %s has not been refused with %s"
	}
	return l.printf(text+"; start it with \"%s\"\n", doc.Node, doc.DataDir, l.serveCommand())
}
