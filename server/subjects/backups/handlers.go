package backups

import (
	"context"
	"errors"
	"io"
	"net"
	"sync/atomic"
	"time"

	"pogod/raftfsm/lastbackup"
	"pogod/server/api"
	"pogod/server/call"
)

// maxBackups limits concurrent backups, because the data file grows while one is read.
const maxBackups = 2

// backups sends backups, and takes the reports of good ones.
type backups struct {
	start   func() (r io.ReadCloser, size int64, err error)
	note    func(context.Context, lastbackup.Record, time.Duration) error
	reading atomic.Int32 // backups in progress
}

func (h *backups) handlers() []call.Handler {
	return []call.Handler{
		call.Raw(api.CreateBackup, h.backup),
		call.WithBody(api.ReportBackup, h.report),
	}
}

func (h *backups) backup(c *call.Call) error {
	if h.reading.Add(1) > maxBackups {
		h.reading.Add(-1)
		return call.NotNow(10, "%d backups are already in progress; try again when one is done", maxBackups)
	}
	r, size, err := h.start()
	if err != nil {
		h.reading.Add(-1)
		return err
	}

	c.HTTP.SetContentType("application/octet-stream")
	c.HTTP.SetConnectionClose()
	c.HTTP.SetBodyStream(&backupStream{r, c.HTTP.Conn(), &h.reading}, int(size))
	return nil
}

// maxBackupAge is the greatest age with which a backup may be reported.
const maxBackupAge = 365 * 24 * time.Hour

func (h *backups) report(c *call.Call, r api.BackupReport) (api.BackupNoted, error) {
	if r.Bytes < 0 || r.AgeMS < 0 || r.AgeMS > maxBackupAge.Milliseconds() {
		return api.BackupNoted{}, call.BadRequest("bytes and age_ms must be 0 or more, and age_ms at most a year")
	}

	good := lastbackup.Record{Node: r.Node, File: r.File, Bytes: r.Bytes, Copied: r.Copied, Regular: r.Regular}
	err := h.note(c.Ctx, good, time.Duration(r.AgeMS)*time.Millisecond)
	if errors.Is(err, lastbackup.ErrRefused) {
		return api.BackupNoted{}, call.BadArgument(err)
	}
	return api.BackupNoted{Noted: true}, call.Refused("the report of the backup", err)
}

// backupStream is a backup that fasthttp sends. call.WriteTimeout applies to each part, not to the whole
// backup.
type backupStream struct {
	r       io.ReadCloser
	conn    net.Conn
	reading *atomic.Int32 // counts this one until Close
}

// Read implements io.Reader.
func (b *backupStream) Read(p []byte) (int, error) {
	if err := b.conn.SetWriteDeadline(time.Now().Add(call.WriteTimeout)); err != nil {
		return 0, err
	}
	return b.r.Read(p)
}

// WriteTo implements io.WriterTo. Without it, fasthttp would read in small pieces.
func (b *backupStream) WriteTo(w io.Writer) (int64, error) {
	return io.CopyBuffer(struct{ io.Writer }{w}, struct{ io.Reader }{b}, make([]byte, 64<<10))
}

// Close implements io.Closer. fasthttp calls it once, even if the answer fails.
func (b *backupStream) Close() error {
	defer b.reading.Add(-1)
	return b.r.Close()
}
