package raftfsm

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"time"

	"github.com/hashicorp/raft"

	"pogod/storage"
)

// A backup is one file:
//
//	"pogod backup" 12 | version 4 | length 4 | header, JSON | CRC32C of all before it 4 | a copy as storage writes it
//
// Numbers are little-endian. The copy is the data file and its own CRC32C.
const (
	backupMagic = "pogod backup"
	backupHead  = len(backupMagic) + 4 + 4
)

// BackupVersion is the format of a backup's header.
const BackupVersion = 1

var (
	// ErrNoBackup is returned for data that does not start with a backup header.
	ErrNoBackup = errors.New("this is not a backup made by \"pogod backup\"")
	// ErrNewerBackup is returned for a backup that only a later version of pogod reads.
	ErrNewerBackup = errors.New("a newer pogod made the backup: restore it with that version")
	// ErrBackupDamaged is returned for a backup that has changed since it was made.
	ErrBackupDamaged = errors.New("the backup is damaged or incomplete")
)

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// BackupHeader describes a backup. It is at the start of the file.
type BackupHeader struct {
	Index   uint64    `json:"index"`             // the last log entry that the backup holds
	Term    uint64    `json:"term"`              // of that entry
	TakenAt time.Time `json:"taken_at"`          // by the clock of the node that made it, UTC
	Cluster string    `json:"cluster,omitempty"` // the cluster's id; "" for a single node
	Node    string    `json:"node"`              // id of the node that made it
	Version string    `json:"version"`           // of the pogod that made it
	Format  int       `json:"format"`            // as the data file names it, see storage.FormatVersion
	Size    int64     `json:"size"`              // of the copy that follows, in bytes

	begin int64 // bytes before the copy
}

// Backup makes a backup of what this node has applied. It uses one read transaction, so the node
// keeps running. about supplies Cluster and Version. The reader returns exactly size bytes. The
// caller must close it: until then, pages of the data file are not reused.
func (g *Group) Backup(about BackupHeader) (r io.ReadCloser, size int64, err error) {
	c, meta, err := g.copyApplied()
	if err != nil {
		return nil, 0, err
	}

	h := about
	h.Index, h.Term, h.TakenAt = meta.Index, meta.Term, g.cfg.Clock.Now().UTC().Truncate(time.Second)
	h.Node, h.Size = g.cfg.Dir.NodeID(), c.Size()
	unread := c.View(func(tx *storage.Tx) (err error) {
		h.Format, err = tx.Format()
		return err
	})
	head, err := h.encode()
	if err := errors.Join(unread, err); err != nil {
		return nil, 0, errors.Join(err, c.Close())
	}

	out, in := io.Pipe()
	go func() { // ended by the end of the copy, or by Close
		_, err := in.Write(head)
		if err == nil {
			err = c.Send(in)
		}
		_ = in.CloseWithError(errors.Join(err, c.Close())) // nil means EOF; never fails
	}()
	return out, int64(len(head)) + h.Size, nil
}

// copyApplied begins a copy of the data file with all that this node has applied.
func (g *Group) copyApplied() (*storage.Copy, *raft.SnapshotMeta, error) {
	if err := g.Err(); err != nil {
		return nil, nil, err
	}
	return g.snaps.copy()
}

func (h *BackupHeader) encode() ([]byte, error) {
	doc, err := json.Marshal(h)
	if err != nil {
		return nil, err
	}
	b := binary.LittleEndian.AppendUint32([]byte(backupMagic), BackupVersion)
	b = append(binary.LittleEndian.AppendUint32(b, uint32(len(doc))), doc...)
	return binary.LittleEndian.AppendUint32(b, crc32.Checksum(b, castagnoli)), nil
}

// readBackupHeader reads a header, and returns its bytes too.
func readBackupHeader(r io.Reader) (h BackupHeader, raw []byte, err error) {
	whole := func(n int) error {
		old := len(raw)
		raw = append(raw, make([]byte, n)...)
		if _, err := io.ReadFull(r, raw[old:]); err != nil {
			return fmt.Errorf("%w: its header ends too soon: %w", ErrBackupDamaged, err)
		}
		return nil
	}

	if err := whole(backupHead); err != nil || !bytes.HasPrefix(raw, []byte(backupMagic)) {
		return h, nil, ErrNoBackup
	}
	if v := binary.LittleEndian.Uint32(raw[len(backupMagic):]); v > BackupVersion {
		return h, nil, fmt.Errorf("%w (backup version %d; this pogod reads up to %d)",
			ErrNewerBackup, v, BackupVersion)
	}

	n := binary.LittleEndian.Uint32(raw[backupHead-4:])
	if n > maxStateHeader {
		return h, nil, fmt.Errorf("%w: a header of %d bytes", ErrBackupDamaged, n)
	}
	if err := whole(int(n) + 4); err != nil {
		return h, nil, err
	}
	end := len(raw) - 4
	if crc32.Checksum(raw[:end], castagnoli) != binary.LittleEndian.Uint32(raw[end:]) {
		return h, nil, fmt.Errorf("%w: its header does not match its CRC32C", ErrBackupDamaged)
	}

	if err := json.Unmarshal(raw[backupHead:end], &h); err != nil || h.Size <= 0 {
		return h, nil, fmt.Errorf("%w: its header cannot be read", ErrBackupDamaged)
	}
	if h.Format > storage.FormatVersion {
		return h, nil, fmt.Errorf("%w (data file format %d; this pogod reads up to %d)",
			ErrNewerBackup, h.Format, storage.FormatVersion)
	}
	h.begin = int64(len(raw))
	return h, raw, nil
}

// RelayBackup copies a backup from r to w and checks its sums. It calls onSize once the size is known. It fails with
// ErrNoBackup, ErrNewerBackup or ErrBackupDamaged.
func RelayBackup(w io.Writer, r io.Reader, onSize func(total int64)) (BackupHeader, error) {
	h, raw, err := readBackupHeader(r)
	if err != nil {
		return h, err
	}
	onSize(h.begin + h.Size)
	if _, err := w.Write(raw); err != nil {
		return h, err
	}
	if err := storage.Relay(w, r, h.Size); err != nil {
		return h, backupDamaged(err)
	}
	if n, err := io.ReadFull(r, make([]byte, 1)); n > 0 || !errors.Is(err, io.EOF) {
		return h, fmt.Errorf("%w: there is extra data after its end", ErrBackupDamaged)
	}
	return h, nil
}

// VerifyBackup reads a whole backup of size bytes, and checks its checksums and the pages and
// values of the data file. read reports the progress in bytes; each byte is read twice. It fails
// with the same errors as RelayBackup.
func VerifyBackup(f io.ReaderAt, size int64, read func(done, total int64)) (BackupHeader, error) {
	m := &metered{read: read, total: 2 * size}
	h, err := RelayBackup(m, io.NewSectionReader(f, 0, size), func(int64) {})
	if err != nil {
		return h, err
	}
	return h, h.verify(f, m)
}

// Verify checks the pages and values of the data file in f, the backup with this header. The
// checksums must have been checked before. read reports the progress in bytes. It fails with
// ErrBackupDamaged.
func (h *BackupHeader) Verify(f io.ReaderAt, read func(done, total int64)) error {
	return h.verify(f, &metered{read: read, total: h.Size})
}

func (h *BackupHeader) verify(f io.ReaderAt, m *metered) error {
	return backupDamaged(storage.VerifyAt(io.NewSectionReader(f, h.begin, h.Size), m.add))
}

func backupDamaged(err error) error {
	if errors.Is(err, storage.ErrDamaged) || errors.Is(err, storage.ErrCorrupt) {
		return fmt.Errorf("%w: %w", ErrBackupDamaged, err)
	}
	return err
}

// metered counts what is read.
type metered struct {
	read        func(done, total int64)
	done, total int64
}

// Write implements io.Writer.
func (m *metered) Write(p []byte) (int, error) { return len(p), m.add(len(p)) }

// add is a storage.Progress.
func (m *metered) add(n int) error {
	m.done += int64(n)
	m.read(m.done, m.total)
	return nil
}
