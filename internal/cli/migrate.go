package cli

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"pogod/internal/clock"
	"pogod/internal/datadir"
	"pogod/internal/migrate"
	"pogod/raftfsm"
)

// migrated is the JSON of migrate.
type migrated struct {
	Node    string   `json:"node"`
	DataDir string   `json:"data_dir"` // absolute path
	DryRun  bool     `json:"dry_run"`  // nothing was changed
	Needed  bool     `json:"needed"`   // the directory had the first format; otherwise the rest is empty
	Index   uint64   `json:"index"`    // of the last entry of its log
	Term    uint64   `json:"term"`     // of that entry
	Queues  int      `json:"queues"`
	Jobs    int64    `json:"jobs"`    // ready, delayed, reserved and failed
	Members []string `json:"members"` // ids of the other members
	Kept    string   `json:"kept"`    // the folder with the old files; "" after a dry run
}

func (p *program) migrate() *cobra.Command {
	l := &offline{program: p}
	var dry bool
	cmd := &cobra.Command{
		Use:   "migrate",
		Short: "Bring a stopped node's data of the first format to today's",
		Long: `migrate converts a data directory of the first format. "pogod serve" does the same by
itself, so you need this command only to check or to convert beforehand. It needs space
for a second data file and log. The old files are kept in the folder format-1. If it is
interrupted, run it again.

Stop a cluster of the first format as a whole, and start "pogod serve" on all members.
They wait for each other. The one with the newest log is migrated, and the others
receive its data file. So on a member, this command takes only --dry-run.

If a voter is lost for good, remove it with the earlier pogod first. Or run
"pogod cluster recover" on the member with the newest log, and join the others again.`,
		Example: `  pogod migrate --dry-run                    does all the work, and keeps nothing of it
  pogod migrate --config /etc/pogod/pogod.toml`,
	}

	locally(l, cmd, func([]string) (*migrated, error) {
		ctx, stop := interruptible(cmd.Context())
		defer stop()
		return l.migrateData(ctx, dry)
	}, l.migrated)

	cmd.Flags().BoolVar(&dry, "dry-run", false, "convert and verify a copy, and change nothing")
	return cmd
}

func (l *offline) migrateData(ctx context.Context, dry bool) (*migrated, error) {
	dir, err := l.openExisting("there is no node to migrate")
	if err != nil {
		return nil, err
	}
	defer func() { _ = dir.Close() }() // the lock ends with the process at the latest

	doc := &migrated{Node: dir.NodeID(), DataDir: dir.Path, DryRun: dry, Members: []string{}}
	m, err := migrate.Open(dir)
	if m == nil {
		return doc, err
	}
	defer func() { _ = m.Close() }() // only read

	member := fmt.Errorf(`nothing was changed: this node is a member of a cluster, and only the one with the `+
		`newest log may be migrated. Stop all members, and start each with "%s": they find that one`, l.serveCommand())
	r, err := l.runMigration(ctx, m, migrate.Options{Proceed: func(r migrate.Result) error {
		switch {
		case dry:
			return errDry
		case len(r.Members) > 0:
			return member
		}
		return nil
	}})
	switch {
	case errors.Is(err, raftfsm.ErrLogLost), errors.Is(err, raftfsm.ErrLogDamaged):
		return nil, fmt.Errorf(`%w; "pogod cluster recover" keeps the remaining data`, err)
	case err == nil:
		doc.Kept = dir.File(migrate.Kept)
	case !errors.Is(err, errDry):
		return nil, err
	}

	doc.Needed, doc.Index, doc.Term, doc.Queues, doc.Jobs = true, r.Index, r.Term, r.Queues, r.Jobs
	doc.Members = append(doc.Members, r.Members...)
	return doc, nil
}

// runMigration runs one, and on a terminal shows its progress.
func (l *offline) runMigration(
	ctx context.Context, m *migrate.Migration, o migrate.Options,
) (r migrate.Result, err error) {
	jobs := &meter{}
	o.Progress = jobs.set
	err = l.while(func() (err error) {
		r, err = m.Run(ctx, o)
		return err
	}, jobs.showMigration)
	return r, err
}

func (m *meter) showMigration(l *line) {
	switch done, total := m.done.Load(), m.total.Load(); {
	case total == 0:
		l.write("migrate: reading the old files")
	case done < total:
		l.write("migrate: %d of %d jobs", done, total)
	default:
		l.write("migrate: verifying %d jobs", total)
	}
}

// recoverData is raftfsm.Recover for data of any format.
func (l *offline) recoverData(
	ctx context.Context, dir *datadir.Dir, proceed func(raftfsm.Recovery) error,
) (r raftfsm.Recovery, err error) {
	m, err := migrate.Open(dir)
	if err != nil {
		return r, err
	}
	if m == nil {
		err = l.measured("copy", func(m *meter) error {
			r, err = raftfsm.Recover(dir, clock.System(), proceed, m.set)
			return err
		})
		return r, err
	}

	defer func() { _ = m.Close() }() // only read
	result, err := l.runMigration(ctx, m, migrate.Options{
		Alone: true, Proceed: func(r migrate.Result) error { return proceed(r.Recovery) },
	})
	return result.Recovery, err
}

func (l *offline) migrated(doc *migrated) error {
	if !doc.Needed {
		return l.printf("%s has no data of the first format: there is nothing to do\n", doc.DataDir)
	}

	what := fmt.Sprintf("%d jobs in %d queues of node %s, up to entry %d of term %d",
		doc.Jobs, doc.Queues, doc.Node, doc.Index, doc.Term)
	switch {
	case !doc.DryRun:
		return l.printf("migrated %s; start it with \"%s\"\nthe old files are in %s: "+
			"delete them once you will not go back\n", what, l.serveCommand(), doc.Kept)
	case len(doc.Members) > 0:
		what += "\nthe other members are " + strings.Join(doc.Members, ", ") + "; the one with the newest log migrates"
	}
	return l.printf("would migrate %s\n", what)
}
