// Package datacmd has the commands that copy or rewrite a node's data file.
package datacmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"

	"pogod/internal/datadir"
	"pogod/internal/terminal"
	"pogod/raftfsm"
	"pogod/raftfsm/disk"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
	"pogod/server/cli/remote"
	"pogod/storage"
)

// silentFor is how long a node may send no data during a backup.
const silentFor = 30 * time.Second

// backupDoc is the JSON of backup and restore.
type backupDoc struct {
	File  string `json:"file"`  // absolute path
	Bytes int64  `json:"bytes"` // of the file
	raftfsm.BackupHeader
}

// BackupCommand returns "pogod backup".
func BackupCommand(con *console.Console) *cobra.Command {
	var force bool
	cmd := &cobra.Command{
		Use:   "backup FILE",
		Short: "Save all jobs of a running node to a file",
		Long: `backup saves the state of a running node to FILE: all jobs, the queues with their
statistics, and cluster time. Any node of a cluster will do, and it keeps running. If
the node lags behind the others, so does its backup.

The backup is checked while it arrives, and again when it is complete. Only then does it
get the name FILE. If FILE is -, the backup goes to standard output.

The file holds the payloads of all jobs, so its mode is 0600. It does not hold the keys
of the cluster or the configuration. If you use a token, it needs the role admin.

While a backup runs, the node reuses no freed pages, so its data file grows by what is
written meanwhile. Two backups can run at once over the socket, and two at [admin] listen.`,
		Example: `  pogod backup pogod-monday.backup
  pogod backup --force /var/backups/pogod.backup
  pogod backup - | ssh vault 'cat > pogod.backup'
  pogod backup pogod.backup --json | jq .index`,
	}

	ask.Command(con, cmd, []ask.Arg{{Name: "a file"}}, func(ctx context.Context, q *ask.Question, args []string) error {
		if args[0] != "-" {
			return backupTo(ctx, q, args[0], force)
		}
		if q.JSON {
			return console.Usage("--json and the backup cannot both go to standard output: name a file")
		}
		if q.IsTerminal(q.Stdout) {
			return console.Usage("a backup cannot be written to a terminal: name a file, or redirect standard output")
		}
		return con.Measured("backup", func(m *console.Meter) error {
			_, err := receive(ctx, q, q.Stdout, m)
			return err
		})
	})

	cmd.ValidArgsFunction = nil // files
	cmd.Flags().BoolVar(&force, "force", false, "overwrite an existing file")
	cmd.Flags().Lookup("json").Usage = "print a JSON document of what was saved"
	return cmd
}

// backupTo saves a backup at path, whole or not at all.
func backupTo(ctx context.Context, q *ask.Question, path string, force bool) (err error) {
	path, err = filepath.Abs(path)
	if err != nil {
		return err
	}
	switch st, err := os.Lstat(path); {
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
	defer func() {
		_ = f.Close() // already closed on success
		if err != nil {
			_ = os.Remove(f.Name()) // the error says what is wrong
		}
	}()

	doc := backupDoc{File: path}
	err = q.Measured("backup", func(m *console.Meter) error {
		doc.BackupHeader, err = receive(ctx, q, &storage.Steady{File: f}, m)
		return err
	})
	if err != nil {
		return err
	}
	st, err := f.Stat()
	if err != nil {
		return err
	}
	doc.Bytes = st.Size()

	err = q.Measured("check", func(m *console.Meter) error { return doc.Verify(f, m.Set) })
	if err != nil {
		return fmt.Errorf("the backup from the node at %s is damaged, and nothing was kept: %w; try another node",
			q.Node, err)
	}

	// The file gets its name only when it is complete and synced.
	if err := errors.Join(f.Sync(), f.Close()); err != nil {
		return err
	}
	if err := os.Rename(f.Name(), path); err != nil {
		return err
	}
	if err := datadir.SyncDir(filepath.Dir(path)); err != nil {
		return err
	}

	return q.Report(doc, "saved entry %d of node %s to %s, %s\n",
		doc.Index, terminal.Line(doc.Node), path, disk.Size(doc.Bytes))
}

// receive writes the backup that the node sends to w, and checks it while it arrives.
func receive(ctx context.Context, q *ask.Question, w io.Writer, m *console.Meter) (h raftfsm.BackupHeader, err error) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	silent := time.AfterFunc(silentFor, func() { cancel(fmt.Errorf("it sent nothing for %s", silentFor)) })
	defer silent.Stop()

	r, err := remote.Send(ctx, q.Node, remote.To(api.CreateBackup).Request)
	if err != nil {
		return h, remote.Unanswered(q.Node, false, err)
	}
	defer func() { _ = r.Body.Close() }() // it was read to its end, or failed

	if r.StatusCode != http.StatusOK {
		body, _ := io.ReadAll(io.LimitReader(r.Body, remote.MaxAnswer)) // a partial body is enough
		return h, remote.Refused(q.Node, r, body)
	}

	arrived := func(n int) {
		silent.Reset(silentFor)
		m.Done.Add(int64(n))
	}
	h, err = raftfsm.RelayBackup(w, arriving{r.Body, arrived}, m.Total.Store)
	switch {
	case err == nil:
		return h, nil
	case errors.Is(err, raftfsm.ErrNoBackup):
		return h, fmt.Errorf("the server at %s is not pogod's admin endpoint: give its address with --admin", q.Node)
	case errors.Is(context.Cause(ctx), context.Canceled):
		return h, errors.New("interrupted: nothing was saved")
	case ctx.Err() != nil:
		err = context.Cause(ctx)
	}
	return h, fmt.Errorf("the backup from the node at %s broke off after %s, and nothing was kept: %w; "+
		"try again, or try another node", q.Node, disk.Size(m.Done.Load()), err)
}

// arriving reports each read.
type arriving struct {
	io.Reader
	onRead func(n int)
}

// Read implements io.Reader.
func (a arriving) Read(p []byte) (int, error) {
	n, err := a.Reader.Read(p)
	a.onRead(n)
	return n, err
}
