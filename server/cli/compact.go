package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"sync/atomic"

	"github.com/spf13/cobra"

	"pogod/internal/datadir"
	"pogod/raftfsm"
	"pogod/raftfsm/disk"
)

// compacted is the JSON of compact.
type compacted struct {
	DataDir string `json:"data_dir"` // absolute path
	Before  int64  `json:"before_bytes"`
	After   int64  `json:"after_bytes"`
}

func (p *program) compact() *cobra.Command {
	l := &offline{program: p}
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

	locally(l, cmd, l.compactData, l.compacted)
	return cmd
}

func (l *offline) compactData([]string) (*compacted, error) {
	st, err := os.Stat(filepath.Join(l.cfg.Node.DataDir, "state.db")) // as raftfsm names it
	if err != nil {
		return nil, fmt.Errorf("there is nothing to compact: %w: name the data directory with --data", err)
	}

	dir, err := datadir.Open(l.cfg.Node.DataDir)
	if err != nil {
		return nil, err
	}
	defer func() { _ = dir.Close() }() // the lock ends with the process at the latest

	doc := &compacted{DataDir: dir.Path}
	var to atomic.Value // a string
	err = l.while(func() (err error) {
		doc.Before, doc.After, err = raftfsm.Compact(dir, func(path string) { to.Store(path) })
		return err
	}, func(progress *line) {
		path, _ := to.Load().(string)
		if made, err := os.Stat(path); err == nil {
			progress.write("compact: %s of at most %s", disk.Size(made.Size()), disk.Size(st.Size()))
		}
	})
	if err != nil {
		return nil, fmt.Errorf("nothing was changed: %w", err)
	}
	return doc, nil
}

func (l *offline) compacted(doc *compacted) error {
	return l.printf("%s: %s before, %s now\n", filepath.Join(doc.DataDir, "state.db"), disk.Size(doc.Before),
		disk.Size(doc.After))
}
