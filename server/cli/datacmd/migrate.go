package datacmd

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"pogod/internal/clock"
	"pogod/internal/datadir"
	"pogod/raftfsm"
	"pogod/server/cli/console"
	"pogod/server/cli/local"
	"pogod/server/node/migrate"
)

// migrated is the JSON of migrate.
type migrated struct {
	Node    string   `json:"node"`
	DataDir string   `json:"data_dir"` // absolute path
	DryRun  bool     `json:"dry_run"`  // nothing was changed
	Needed  bool     `json:"needed"`   // the directory had the first format; otherwise the rest is empty
	Resumed bool     `json:"resumed"`  // an interrupted migration had only files left to move; no figures are known
	Index   uint64   `json:"index"`    // of the last entry of its log
	Term    uint64   `json:"term"`     // of that entry
	Queues  int      `json:"queues"`
	Jobs    int64    `json:"jobs"`    // ready, delayed, reserved and failed
	Members []string `json:"members"` // ids of the other members
	Kept    string   `json:"kept"`    // the folder with the old files; "" after a dry run
}

// MigrateCommand returns "pogod migrate".
func MigrateCommand(con *console.Console) *cobra.Command {
	l := &local.Node{Console: con}
	var dry bool
	cmd := &cobra.Command{
		Use:   "migrate",
		Short: "Bring a stopped node's data of the first format to today's",
		Long: `migrate converts a data directory of the first format. "pogod serve" does the same by
itself, so you need this command only to check or to convert beforehand. It needs space
for a second data file and log. The old files are kept in the folder format-1. If it is
interrupted, run it again. Run it as the node's user.

Stop a cluster of the first format as a whole, and start "pogod serve" on all members.
They wait for each other. The one with the newest log is migrated, and the others
receive its data file. So on a member, this command takes only --dry-run.

If a voter is lost for good, remove it with the earlier pogod first. Or run
"pogod cluster recover" on the member with the newest log, and join the others again.`,
		Example: `  pogod migrate --dry-run                    does all the work, and keeps nothing of it
  pogod migrate --config /etc/pogod/pogod.toml`,
	}

	local.Command(l, cmd, func(l *local.Node, _ []string) (*migrated, error) {
		ctx, stop := console.Interruptible(cmd.Context())
		defer stop()
		return migrateData(ctx, l, dry)
	}, printMigrated)

	cmd.Flags().BoolVar(&dry, "dry-run", false, "convert and verify a copy, and change nothing")
	return cmd
}

func migrateData(ctx context.Context, l *local.Node, dry bool) (*migrated, error) {
	if _, err := os.Stat(filepath.Join(l.Config.Node.DataDir, "node.json")); err != nil { // Open would make one
		return nil, fmt.Errorf("there is no node to migrate: %w: name its data directory with --data", err)
	}
	dir, err := datadir.Open(l.Config.Node.DataDir)
	if err != nil {
		return nil, err
	}
	defer func() { _ = dir.Close() }() // the lock ends with the process at the latest

	doc := &migrated{Node: dir.NodeID(), DataDir: dir.Path, DryRun: dry, Members: []string{}}
	doc.Resumed = migrate.Unfinished(dir.Path)
	if doc.Resumed {
		doc.Needed = true
		if dry {
			return doc, nil
		}
		doc.Kept = dir.File(migrate.Kept)
	}

	m, err := migrate.Open(dir)
	if m == nil {
		return doc, err
	}
	defer func() { _ = m.Close() }() // only read

	member := fmt.Errorf(`nothing was changed: this node is a member of a cluster, and only the one with the `+
		`newest log may be migrated. Stop all members, and start each with "%s": they find that one`, l.ServeCommand())
	r, err := runMigration(ctx, l, m, migrate.Options{Proceed: func(r migrate.Result) error {
		switch {
		case dry:
			return local.ErrDryRun
		case len(r.Members) > 0:
			return member
		}
		return nil
	}})
	switch {
	case errors.Is(err, raftfsm.ErrLogLost), errors.Is(err, raftfsm.ErrLogDamaged):
		return nil, fmt.Errorf(`%w; "pogod cluster recover" keeps the remaining data`, err)
	case errors.Is(err, context.Canceled):
		return nil, errors.New("interrupted: nothing was changed, so run it again")
	case err == nil:
		doc.Kept = dir.File(migrate.Kept)
	case !errors.Is(err, local.ErrDryRun):
		return nil, err
	}

	doc.Needed, doc.Index, doc.Term, doc.Queues, doc.Jobs = true, r.Index, r.Term, r.Queues, r.Jobs
	doc.Members = append(doc.Members, r.Members...)
	return doc, nil
}

// runMigration runs one, and on a terminal shows its progress.
func runMigration(
	ctx context.Context, l *local.Node, m *migrate.Migration, o migrate.Options,
) (r migrate.Result, err error) {
	jobs := &console.Meter{}
	o.Progress = jobs.Set
	err = l.While(func() (err error) {
		r, err = m.Run(ctx, o)
		return err
	}, func(progress *console.Line) { showMigration(progress, jobs) })
	return r, err
}

func showMigration(l *console.Line, m *console.Meter) {
	switch done, total := m.Done.Load(), m.Total.Load(); {
	case total == 0:
		l.Write("migrate: reading the old files")
	case done < total:
		l.Write("migrate: %d of %d jobs", done, total)
	default:
		l.Write("migrate: verifying %d jobs", total)
	}
}

// errUnfinished keeps other commands from a directory whose files are being exchanged.
var errUnfinished = errors.New(`nothing was changed: a migration of the data directory was interrupted; ` +
	`"pogod migrate" finishes it`)

// Recover is raftfsm.Recover for data of any format.
func Recover(
	ctx context.Context, l *local.Node, dir *datadir.Dir, proceed func(raftfsm.Recovery) error,
) (r raftfsm.Recovery, err error) {
	if migrate.Unfinished(dir.Path) {
		return r, errUnfinished
	}
	m, err := migrate.Open(dir)
	if err != nil {
		return r, err
	}
	if m == nil {
		err = l.Measured("copy", func(m *console.Meter) error {
			r, err = raftfsm.Recover(dir, clock.System(), func(r raftfsm.Recovery) error {
				if err := hasMigratedData(dir, r); err != nil {
					return err
				}
				return proceed(r)
			}, m.Set)
			return err
		})
		return r, err
	}

	defer func() { _ = m.Close() }() // only read
	result, err := runMigration(ctx, l, m, migrate.Options{
		Alone: true, Proceed: func(r migrate.Result) error { return proceed(r.Recovery) },
	})
	return result.Recovery, err
}

// hasMigratedData refuses to recover a member that still waits for the data file of the one that was migrated.
func hasMigratedData(dir *datadir.Dir, r raftfsm.Recovery) error {
	chosen, err := migrate.Chosen(dir)
	if err != nil || chosen == nil || r.Index > 0 {
		return err
	}
	return fmt.Errorf("nothing was changed: this node has no jobs, because it still waits for the data file of "+
		"node %s. If that node is lost, put back the files of %s, and then recover; "+
		`"pogod help docs/upgrading-from-0.1.md" has the steps`,
		chosen.Node, dir.File(migrate.Kept))
}

func printMigrated(l *local.Node, doc *migrated) error {
	if !doc.Needed {
		return l.Printf("%s has no data of the first format: there is nothing to do\n", doc.DataDir)
	}

	what := fmt.Sprintf("%d jobs in %d queues of node %s, up to entry %d of term %d",
		doc.Jobs, doc.Queues, doc.Node, doc.Index, doc.Term)
	if doc.Resumed {
		what = "node " + doc.Node + ", whose interrupted migration had only files left to move"
	}
	switch {
	case !doc.DryRun:
		return l.Printf("migrated %s; start it with \"%s\"\nthe old files are in %s: "+
			"delete them once you will not go back\n", what, l.ServeCommand(), doc.Kept)
	case len(doc.Members) > 0:
		what += "\nthe other members are " + strings.Join(doc.Members, ", ") + "; the one with the newest log migrates"
	}
	return l.Printf("would migrate %s\n", what)
}
