package admin

import (
	"io"
	"net"
	"sync/atomic"
	"time"
)

// BackupPath returns a backup, for POST. It also works on a single node.
const BackupPath = "/api/v1/cluster/backup"

// maxBackups limits concurrent backups, because the data file grows while one is read.
const maxBackups = 2

func (s *Server) backup(c *call) (any, error) {
	if s.reading.Add(1) > maxBackups {
		s.reading.Add(-1)
		return nil, notNow(10, "%d backups are already in progress; try again when one is done", maxBackups)
	}
	r, size, err := s.service.Backup()
	if err != nil {
		s.reading.Add(-1)
		return nil, err
	}

	c.http.SetContentType("application/octet-stream")
	c.http.SetConnectionClose()
	c.http.SetBodyStream(&backupStream{r, c.http.Conn(), &s.reading}, int(size))
	return nil, nil
}

// backupStream is a backup that fasthttp sends. writeTimeout applies to each part, not to the whole
// backup.
type backupStream struct {
	r       io.ReadCloser
	conn    net.Conn
	reading *atomic.Int32 // counts this one until Close
}

// Read implements io.Reader.
func (b *backupStream) Read(p []byte) (int, error) {
	if err := b.conn.SetWriteDeadline(time.Now().Add(writeTimeout)); err != nil {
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
