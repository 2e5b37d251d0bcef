package datacmd

import (
	"fmt"
	"os"
	"path/filepath"
	"sync/atomic"

	"github.com/spf13/cobra"

	"pogod/internal/datadir"
	"pogod/raftfsm"
	"pogod/raftfsm/disk"
	"pogod/server/cli/console"
	"pogod/server/cli/local"
)

// compacted is the JSON of compact.
type compacted struct {
	DataDir string `json:"data_dir"` // absolute path
	Before  int64  `json:"before_bytes"`
	After   int64  `json:"after_bytes"`
}

// CompactCommand returns "pogod compact".
func CompactCommand(con *console.Console) *cobra.Command {
	l := &local.Node{Console: con}
	cmd := &cobra.Command{
		Use:   "compact",
		Short: "Shrink the data file of a stopped node",
		Long: `compact rewrites the data file without its free pages. The file never shrinks by itself,
because the space of old jobs is reused for new ones. "pogod status" shows how much is
free.

compact works on the data directory, so the node must be stopped. It needs space for the
new file, and keeps the old file until it is done.`,
		Example: `  pogod compact
  pogod compact --config /etc/pogod/pogod.toml --json`,
	}

	local.Command(l, cmd, compactData, printCompacted)
	return cmd
}

func compactData(l *local.Node, _ []string) (*compacted, error) {
	st, err := os.Stat(filepath.Join(l.Config.Node.DataDir, "state.db")) // as raftfsm names it
	if err != nil {
		return nil, fmt.Errorf("there is nothing to compact: %w: name the data directory with --data", err)
	}

	dir, err := datadir.Open(l.Config.Node.DataDir)
	if err != nil {
		return nil, err
	}
	defer func() { _ = dir.Close() }() // the lock ends with the process at the latest

	doc := &compacted{DataDir: dir.Path}
	var to atomic.Value // a string
	err = l.While(func() (err error) {
		doc.Before, doc.After, err = raftfsm.Compact(dir, func(path string) { to.Store(path) })
		return err
	}, func(progress *console.Line) {
		path, _ := to.Load().(string)
		if made, err := os.Stat(path); err == nil {
			progress.Write("compact: %s of at most %s", disk.Size(made.Size()), disk.Size(st.Size()))
		}
	})
	if err != nil {
		return nil, fmt.Errorf("nothing was changed: %w", err)
	}
	return doc, nil
}

func printCompacted(l *local.Node, doc *compacted) error {
	return l.Printf("%s: %s before, %s now\n", filepath.Join(doc.DataDir, "state.db"), disk.Size(doc.Before),
		disk.Size(doc.After))
}
