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

	"pogod/internal/datadir"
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

// destination is where a backup is saved.
type destination struct {
	file *os.File // new and empty
	path string   // the name that file gets at the end
}

// backupFormat is how a backup is written and checked.
type backupFormat interface {
	// writer returns what writes the file. total returns the size of the backup.
	writer(to destination, total func() int64) io.Writer
	// checking returns what the check of the file reports its progress to.
	checking(m *console.Meter) func(done, total int64)
}

// atOnce is the format of a backup that somebody waits for.
type atOnce struct{}

func (atOnce) writer(to destination, _ func() int64) io.Writer   { return &storage.Steady{File: to.file} }
func (atOnce) checking(m *console.Meter) func(done, total int64) { return m.Set }

// besideNode is the format of a regular backup: it is gentle, and leaves the node its room.
type besideNode struct{ room room }

func (b besideNode) writer(to destination, total func() int64) io.Writer {
	return &leavingRoom{w: &gentleWriter{file: to.file}, dir: filepath.Dir(to.path), room: b.room, total: total}
}

func (besideNode) checking(m *console.Meter) func(done, total int64) { return gently(m.Set) }

// save saves a backup whole, or not at all. It closes the file.
func save(ctx context.Context, q *ask.Question, to destination, how backupFormat) (doc backupDoc, err error) {
	f := to.file
	defer func() {
		_ = f.Close() // already closed on success
		if err != nil {
			_ = os.Remove(f.Name()) // the error says what is wrong
		}
	}()

	doc.File = to.path
	err = q.Measured("backup", func(m *console.Meter) error {
		doc.BackupHeader, err = receive(ctx, q, how.writer(to, m.Total.Load), m)
		return err
	})
	if err != nil {
		return doc, err
	}
	st, err := f.Stat()
	if err != nil {
		return doc, err
	}
	doc.Bytes = st.Size()

	err = q.Measured("check", func(m *console.Meter) error { return doc.Verify(f, how.checking(m)) })
	if err != nil {
		return doc, fmt.Errorf("the backup from the node at %s is damaged, and nothing was kept: %w; try another node",
			q.Node, err)
	}

	// The file gets its name only when it is complete and synced.
	if err := errors.Join(f.Sync(), f.Close()); err != nil {
		return doc, err
	}
	if err := os.Rename(f.Name(), to.path); err != nil {
		return doc, err
	}
	return doc, datadir.SyncDir(filepath.Dir(to.path))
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
	notWritten, _ := errors.AsType[*fs.PathError](err)
	switch {
	case err == nil:
		return h, nil
	case errors.Is(err, disk.ErrLow), notWritten != nil:
		return h, fmt.Errorf("nothing was saved: %w", err)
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
