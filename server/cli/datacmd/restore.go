package datacmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"pogod/internal/clock"
	"pogod/internal/datadir"
	"pogod/internal/terminal"
	"pogod/raftfsm"
	"pogod/server/cli/console"
	"pogod/server/cli/local"
	"pogod/server/cluster/identity"
	"pogod/server/node/migrate"
	"pogod/server/node/restorepause"
)

// restored is the JSON of restore.
type restored struct {
	backupDoc
	DataDir string `json:"data_dir"` // absolute path
	DryRun  bool   `json:"dry_run"`  // nothing was written

	Migrated bool `json:"migrated"` // the backup has the first format
	Paused   bool `json:"paused"`   // the node starts with its queues and schedules paused

	AgeSeconds int64    `json:"age_seconds"`
	Contents   contents `json:"contents"`

	effects io.Writer // for what the restore repeats and loses
	pauses  restorepause.Names
}

// RestoreCommand returns "pogod restore".
func RestoreCommand(con *console.Console) *cobra.Command {
	l := &local.Node{Console: con}
	var dry, paused bool
	cmd := &cobra.Command{
		Use:   "restore FILE",
		Short: "Make a new node from a backup",
		Long: `restore makes a new node from a file that "pogod backup" saved. The node's data
directory must be empty. The whole backup is checked before any data is written. A backup
of an earlier format is migrated, and one of a newer pogod is refused. --dry-run restores
into a temporary folder, so it needs as much space, and fails where the real run would.
If a restore is cut off, run it again: until then, the node does not start empty.

A restore turns back time, so it first says what it repeats and loses: the age of the
backup, its jobs, and those with steps or awaited signals. Jobs and steps that were done
after the backup run again. Jobs and signals that were sent after it are gone. Delayed
jobs keep their due time. Jobs that were running are ready again, and lose no attempt.

The node starts with the backup's queues and schedules paused, so that you can delete
jobs that must not run twice. "pogod queue resume --all" and "pogod cron resume --all"
end that, and the node's status says so until then. No wait for a signal or for children
times out within 24 hours, so that you can send the lost signals again. With
--paused=false, all jobs run at once.

At its first start, the node removes the schedules that its configuration lacks, before
any can fire. Their jobs are kept. The other schedules continue where they were.
If another node adds a removed schedule again, that schedule is not paused.

restore works on the data directory, so the node must be stopped. For a new cluster,
restore on its first node, before or after "pogod cluster init". Then join the other
nodes with empty directories. They get everything from the first node.`,
		Example: `  pogod restore pogod.backup --dry-run       only checks the backup and the directory
  pogod restore pogod.backup --config /etc/pogod/pogod.toml
  pogod restore pogod.backup --data /srv/pogod --json`,
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) != 1 || args[0] == "" {
				return console.Usage(`%s takes a file, as in "%[1]s pogod.backup": see "%[1]s --help"`,
					cmd.CommandPath())
			}
			return nil
		},
	}

	local.Command(l, cmd, func(l *local.Node, args []string) (*restored, error) {
		ctx, stop := console.Interruptible(cmd.Context())
		defer stop()
		doc := &restored{DryRun: dry, Paused: paused, DataDir: l.Config.Node.DataDir, effects: l.Stdout}
		if cmd.Flags().Lookup("json").Value.String() == "true" {
			doc.effects = io.Discard
		}
		return doc, restoreFrom(ctx, l, args[0], doc)
	}, printRestored)

	cmd.Flags().BoolVar(&dry, "dry-run", false, "check the backup and the data directory, and change nothing")
	cmd.Flags().BoolVar(&paused, "paused", true, "start with all queues and schedules paused")
	return cmd
}

func restoreFrom(ctx context.Context, l *local.Node, path string, doc *restored) (err error) {
	if doc.File, err = filepath.Abs(path); err != nil {
		return err
	}

	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer func() { _ = f.Close() }() // only read
	st, err := f.Stat()
	if err != nil {
		return err
	}
	if !st.Mode().IsRegular() {
		return fmt.Errorf("%s is not a regular file: a backup is read twice, so save it to a file first", path)
	}
	doc.Bytes = st.Size()

	if err := checkRestorable(doc.DataDir); err != nil {
		return err
	}
	if err := l.Config.CheckNewDataDir(); err != nil {
		return err
	}
	if doc.DryRun {
		return tryRestore(ctx, l, doc, f)
	}
	return restore(ctx, l, doc, f)
}

// checkRestorable fails unless a backup may be restored into a data directory, which need not exist.
func checkRestorable(dir string) error {
	if migrate.Unfinished(dir) {
		return errUnfinished
	}
	if err := raftfsm.Vacant(dir); errors.Is(err, raftfsm.ErrHasData) {
		return fmt.Errorf("%w; a backup is restored into an empty data directory: "+
			"name another one with --data, and keep %s", err, dir)
	} else if err != nil {
		return err
	}

	if !local.Exists(filepath.Join(dir, "node.json")) { // as datadir names it
		return nil
	}
	return withRestorable(dir, func(*datadir.Dir) error { return nil })
}

// verify checks the whole backup, and puts its header into doc.
func verify(l *local.Node, doc *restored, backup *os.File) error {
	err := l.Measured("check", func(m *console.Meter) (err error) {
		doc.BackupHeader, err = raftfsm.VerifyBackup(backup, doc.Bytes, m.Set)
		return err
	})
	if err != nil {
		return fmt.Errorf("%s: %w; nothing was changed", backup.Name(), err)
	}
	return nil
}

// restore marks the data directory first, because the check of a large backup may be cut off too.
func restore(ctx context.Context, l *local.Node, doc *restored, backup *os.File) error {
	mark, err := raftfsm.MarkRestore(doc.DataDir)
	if err != nil {
		return fmt.Errorf("the data directory cannot be written: %w", err)
	}
	if err := verify(l, doc, backup); err != nil {
		mark.Withdraw()
		return err
	}
	return withRestorable(doc.DataDir, func(dir *datadir.Dir) error { return restoreInto(ctx, l, dir, doc, backup) })
}

// tryRestore restores into a temporary folder, as near to the data directory as there is one, and removes it.
func tryRestore(ctx context.Context, l *local.Node, doc *restored, backup *os.File) error {
	if err := verify(l, doc, backup); err != nil {
		return err
	}

	near := doc.DataDir
	for _, err := os.Stat(near); errors.Is(err, os.ErrNotExist); _, err = os.Stat(near) {
		near = filepath.Dir(near)
	}
	tmp, err := os.MkdirTemp(near, ".pogod-dry-run-")
	if err != nil {
		return fmt.Errorf("the data directory cannot be written: %w", err)
	}

	err = withRestorable(tmp, func(dir *datadir.Dir) error { return restoreInto(ctx, l, dir, doc, backup) })
	return errors.Join(err, os.RemoveAll(tmp))
}

// withRestorable locks a data directory, and calls use if a backup may be restored there.
func withRestorable(path string, use func(dir *datadir.Dir) error) error {
	dir, err := datadir.Open(path)
	if err != nil {
		return err
	}
	defer func() { _ = dir.Close() }() // the lock ends with the process at the latest

	if identity.Exists(dir) {
		id, err := identity.Load(dir)
		if err != nil {
			return err
		}
		if id.Joined {
			return fmt.Errorf("this node has joined the cluster %s, whose members send it their jobs: "+
				"restore on the first node of a new cluster, or name another directory with --data", id.Cluster)
		}
	}
	return use(dir)
}

// restoreInto writes a verified backup into an empty data directory.
func restoreInto(ctx context.Context, l *local.Node, dir *datadir.Dir, doc *restored, backup *os.File) error {
	if err := ctx.Err(); err != nil {
		return err
	}

	err := l.Measured("restore", func(m *console.Meter) error {
		_, err := raftfsm.RestoreBackup(dir, clock.System(), backup, doc.Bytes, m.Set, func(path string) (err error) {
			doc.Migrated, err = migrate.File(ctx, path, func(done, total int64) {
				m.Set(doc.Bytes/max(total, 1)*done, doc.Bytes)
			})
			if err != nil {
				return err
			}
			return prepare(l, doc, path)
		})
		return err
	})
	if err != nil {
		return err
	}
	if err := dir.Accept(); err != nil { // all that it holds is new
		return err
	}
	if doc.Paused {
		if err := doc.pauses.Save(dir); err != nil {
			return err
		}
	}
	return raftfsm.FinishRestore(dir)
}

// prepare says what the restore of a data file repeats and loses, and pauses it. The data
// directory is still empty then.
func prepare(l *local.Node, doc *restored, path string) error {
	in, err := raftfsm.ReadContents(path, clock.System(), mostListed)
	if err != nil {
		return err
	}
	doc.Contents = contentsOf(&in, l.Now())
	doc.AgeSeconds = int64(max(l.Now().Sub(doc.TakenAt), 0).Seconds())

	l.EraseLine()
	printEffects(doc.effects, doc, l.Now(), l.Colours())

	if !doc.Paused {
		return nil
	}
	doc.pauses = toPause(&in)
	return raftfsm.PauseInFile(path, clock.System(), doc.pauses.Queues, signalGrace)
}

// printRestored says what the backup is, and what comes next.
func printRestored(l *local.Node, doc *restored) error {
	is := fmt.Sprintf("entry %d of node %s, saved %s by pogod %s",
		doc.Index, terminal.Line(doc.Node), doc.TakenAt.Format(time.RFC3339), terminal.Line(doc.Version))
	if doc.Migrated {
		is += ", in the first format"
	}
	if doc.DryRun {
		return l.Printf("%s is intact: %s\n%s is empty: it can be restored there\n", doc.File, is, doc.DataDir)
	}

	err := printNextSteps(l, doc, is)
	if err != nil || !doc.Paused {
		return err
	}
	return l.Printf("\nits queues and schedules are paused, also those of backups; when you are ready:\n" +
		"  pogod queue resume --all\n  pogod cron resume --all\n")
}

func printNextSteps(l *local.Node, doc *restored, is string) error {
	if needsInit(l) {
		return l.Printf("restored %s into %s\n\nnext, with all other nodes stopped:\n  %s\n  %s\n"+
			"then let the others join with empty data directories\n", is, doc.DataDir,
			strings.Replace(l.ServeCommand(), "pogod serve", "pogod cluster init", 1), l.ServeCommand())
	}
	return l.Printf("restored %s into %s; start it with \"%s\"\n", is, doc.DataDir, l.ServeCommand())
}

// needsInit reports whether the configuration is that of a voter, and the data directory is in no cluster yet. The
// secret may be only in the node's environment.
func needsInit(l *local.Node) bool {
	_, err := os.Stat(filepath.Join(l.Config.Node.DataDir, "cluster")) // as identity names it
	return err != nil && (l.Config.Cluster.Secret != "" || len(l.Config.Cluster.Join) > 0)
}
