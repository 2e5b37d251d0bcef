// Package datacmd has the commands that copy or rewrite a node's data file.
package datacmd

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"pogod/internal/terminal"
	"pogod/raftfsm"
	"pogod/raftfsm/disk"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
	"pogod/server/cli/remote"
	"pogod/server/config"
)

// reportedWithin is how long a single backup waits to be noted. It must work without a leader too.
const reportedWithin = 2 * time.Second

// backupDoc is the JSON of backup and restore.
type backupDoc struct {
	File  string `json:"file"`  // absolute path
	Bytes int64  `json:"bytes"` // of the file
	raftfsm.BackupHeader
}

func (d *backupDoc) saved() string {
	return fmt.Sprintf("saved entry %d of node %s to %s, %s", d.Index, terminal.Line(d.Node), d.File, disk.Size(d.Bytes))
}

func (d *backupDoc) report(age time.Duration) api.BackupReport {
	return api.BackupReport{Node: d.Node, File: d.File, Bytes: d.Bytes, AgeMS: age.Milliseconds()}
}

// BackupCommand returns "pogod backup".
func BackupCommand(con *console.Console) *cobra.Command {
	var force bool
	var next regular
	cmd := &cobra.Command{
		Use:   "backup FILE",
		Short: "Save all jobs of a running node to a file",
		Long: `backup saves the state of a running node to FILE: all jobs, the queues with their
statistics, and cluster time. Any node of a cluster will do, and it keeps running. If
the node lags behind the others, so does its backup.

The backup is checked while it arrives, and again when it is complete. Only then does it
get the name FILE. If FILE is -, the backup goes to standard output. It then gets only
the first check, and does not count as the last good backup.

The file holds the payloads of all jobs and the keys of automatic certificates, so its
mode is 0600. It does not hold the keys of the cluster or the configuration. If you use
a token, it needs the role admin.

While a backup runs, the node reuses no freed pages, so its data file grows by what is
written meanwhile. Two backups can run at once over the socket, and two at [admin] listen.

With --dir in place of FILE, it makes the next backup of a series, as for a schedule:

  [[schedule]]
  name = "backup"
  cron = "17 3 * * *"
  command = "pogod backup --dir /var/backups/pogod --keep 7"

The node first catches up with its cluster. The file is named after the time and the
node's id. It is refused unless twice [node] min_free_bytes stays free. Then the command
of --copy runs, with the file's path in place of {{file}}, and its name in place of
{{name}}. Only if all has gone well are this node's oldest files deleted, down to --keep.

--dir is a directory of this machine, in which {{data_dir}} stands for the node's data
directory. Give each schedule its own. Repeat --copy to make several copies.

A run with --dir is slow, so that pushes stay quick. If it needs more than an hour,
raise the schedule's timeout. It fails if the node's disk comes near min_free_bytes. A
relative --dir begins in the application's directory when a schedule runs it. --keep
never deletes files that --copy creates, or those of the id that a node had before a
restore or a loss of data.

Every --copy must succeed. Otherwise the file stays as not-copied-ID.backup until the
next backup. A copy fails at its first command that fails, unless that is a condition,
a test at the head of a list with &&, or is followed by ||. In a function or in the
background, a failure counts only as with "sh -e". A pipeline fails with any of its parts,
if bash is installed. A copy that never opens the file fails too, except on ZFS, btrfs
and network file systems.`,
		Example: `  pogod backup pogod-monday.backup
  pogod backup --force /var/backups/pogod.backup
  pogod backup - | ssh vault 'cat > pogod.backup'
  pogod backup pogod.backup --json | jq .index
  pogod backup --dir backups --keep 7 --copy 'rclone copy {{file}} vault:pogod'`,
	}

	ask.Command(con, cmd, []ask.Arg{{Name: "a file"}}, func(ctx context.Context, q *ask.Question, args []string) error {
		switch {
		case next.dir != "":
			return next.run(ctx, q)
		case args[0] == "-":
			return backupToOutput(ctx, q)
		}
		return backupTo(ctx, q, args[0], force)
	})

	takesFile := cmd.Args
	cmd.Args = func(cmd *cobra.Command, args []string) error {
		if cmd.Flags().Changed("dir") {
			return checkRegular(cmd, args, &next)
		}
		if cmd.Flags().Changed("keep") || cmd.Flags().Changed("copy") {
			return console.Usage("--keep and --copy need --dir")
		}
		return takesFile(cmd, args)
	}
	cmd.PreRunE = askNodeOfRun

	cmd.ValidArgsFunction = nil // files
	cmd.Flags().BoolVar(&force, "force", false, "overwrite an existing file")
	cmd.Flags().StringVar(&next.dir, "dir", "", "save a new file in this `directory`")
	cmd.Flags().IntVar(&next.keep, "keep", 0, "with --dir: the `number` of this node's files to keep (default all)")
	cmd.Flags().StringArrayVar(&next.copies, "copy", nil, "with --dir: a shell `command` that copies {{file}} away")
	_ = cmd.MarkFlagDirname("dir") // fails only for a flag that does not exist
	cmd.Flags().Lookup("json").Usage = "print a JSON document of what was saved"
	return cmd
}

// checkRegular checks the arguments that go with --dir.
func checkRegular(cmd *cobra.Command, args []string, r *regular) error {
	given := cmd.Flags().Changed
	switch {
	case r.dir == "":
		return console.Usage("--dir must not be empty")
	case len(args) > 0:
		return console.Usage("backup takes a file or --dir, but not both; a command for --copy needs quotes")
	case given("force"):
		return console.Usage("--force has no use with --dir, where each backup gets a new name")
	case given("keep") && r.keep < 1:
		return console.Usage("--keep must be 1 or more: leave it out to keep all")
	}

	for _, line := range r.copies {
		if err := copyCommand(line).check(); err != nil {
			return err
		}
	}
	return nil
}

// askNodeOfRun makes the backup of a schedule ask the node that runs it, unless the command names another. The run
// starts in the application's directory, whose pogod.toml may belong to another node.
func askNodeOfRun(cmd *cobra.Command, _ []string) error {
	given := cmd.Flags().Changed
	socket := os.Getenv(config.AdminOfRunEnv)
	namesNode := slices.ContainsFunc([]string{"admin", "config", "data"}, given) || os.Getenv(remote.AdminEnv) != ""
	if socket == "" || !given("dir") || namesNode {
		return nil
	}
	return cmd.Flags().Set("admin", socket)
}

func backupToOutput(ctx context.Context, q *ask.Question) error {
	if q.JSON {
		return console.Usage("--json and the backup cannot both go to standard output: name a file")
	}
	if q.IsTerminal(q.Stdout) {
		return console.Usage("a backup cannot be written to a terminal: name a file, or redirect standard output")
	}
	return q.Measured("backup", func(m *console.Meter) error {
		_, err := receive(ctx, q, q.Stdout, m)
		return err
	})
}

// backupTo saves a backup at path, whole or not at all.
func backupTo(ctx context.Context, q *ask.Question, path string, force bool) error {
	path, err := filepath.Abs(path)
	if err != nil {
		return err
	}
	switch st, err := os.Lstat(path); {
	case err == nil && st.IsDir() && !force:
		return fmt.Errorf("%s is a directory: name a file, or use --dir", path)
	case err == nil && !force:
		return fmt.Errorf("%s already exists: name another file, or overwrite it with --force", path)
	case err == nil && !st.Mode().IsRegular():
		return fmt.Errorf("%s is not a regular file: name another one", path)
	case err != nil && !errors.Is(err, fs.ErrNotExist):
		return err
	}

	f, err := os.CreateTemp(filepath.Dir(path), "."+filepath.Base(path)+".*") // mode 0600
	if err != nil {
		return err
	}
	began := q.Now()
	doc, err := save(ctx, q, destination{file: f, path: path}, atOnce{})
	if err != nil {
		return err
	}

	report := remote.To(api.ReportBackup).Sending(doc.report(q.Now().Sub(began))).Within(reportedWithin)
	_, _ = remote.Fetch(ctx, q.Node, report) // the backup is good even if the node is too old for this, or has no leader
	return q.Report(doc, "%s\n", doc.saved())
}
