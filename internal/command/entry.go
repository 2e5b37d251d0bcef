package command

import (
	"encoding/binary"
	"fmt"
	"hash/crc32"

	"pogod/internal/tagged"
)

// EntryVersion is the first byte of a log entry.
const EntryVersion = 1

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// Lag says whether the time of an entry may be behind the true time. It needs the rule LagsNoted. Numbers are
// append-only.
type Lag uint8

// The lags.
const (
	NoLag   Lag = 0
	MayLag  Lag = 1 // the clocks of a majority are not known to agree
	EndsLag Lag = 2 // it is behind, until the SetTime at the end of the entry
)

// Entry is one log entry.
type Entry struct {
	Time     int64  // cluster time, unix milliseconds, stamped by the leader
	Lag      Lag    // of Time
	Batch    []byte // AppendBatch, or empty
	Commands []byte // the leader's own, encoded one after the other
}

// AppendEntry appends the encoded entry to buf.
func AppendEntry(buf []byte, e Entry) []byte {
	start := len(buf)
	buf = append(buf, EntryVersion, 0, 0, 0, 0)
	var head [3 + binary.MaxVarintLen64]byte
	buf = tagged.Item(buf, tagged.Uint(tagged.Uint(head[:0], 1, uint64(e.Time)), 2, uint64(e.Lag)))
	buf = tagged.Item(buf, e.Batch)
	buf = append(buf, e.Commands...)
	binary.LittleEndian.PutUint32(buf[start+1:], crc32.Checksum(buf[start+5:], castagnoli))
	return buf
}

// DecodeEntry reads what AppendEntry wrote and checks its CRC. The slices alias p.
func DecodeEntry(p []byte) (e Entry, err error) {
	if len(p) > 0 && p[0] != EntryVersion {
		return e, fmt.Errorf("%w: version %d of a log entry", ErrUnknown, p[0])
	}
	if err := CheckEntry(p); err != nil {
		return e, err
	}
	return readEntry(p[5:])
}

// CheckEntry verifies the CRC of an entry.
func CheckEntry(p []byte) error {
	if len(p) < 5 {
		return fmt.Errorf("%w: an entry of %d bytes", ErrMalformed, len(p))
	}
	if got, want := crc32.Checksum(p[5:], castagnoli), binary.LittleEndian.Uint32(p[1:]); got != want {
		return fmt.Errorf("%w: the CRC of an entry is %08x, not %08x: its bytes changed on disk or in memory",
			ErrMalformed, got, want)
	}
	return nil
}

// readEntry reads the bytes after an entry's CRC.
func readEntry(p []byte) (e Entry, err error) {
	head, rest, err := cut(p)
	if err != nil {
		return e, err
	}
	r := tagged.Read(head)
	for tag := range r.Tags() {
		switch {
		case tag == 1:
			e.Time = int64(r.Uint())
		case tag == 2 && r.Uint() <= uint64(EndsLag):
			e.Lag = Lag(r.Uint())
		default:
			return e, fmt.Errorf("%w: field %d of an entry", ErrUnknown, tag)
		}
	}
	if r.Err() != nil || e.Time < 0 {
		return e, fmt.Errorf("%w: the head of an entry", ErrMalformed)
	}
	e.Batch, e.Commands, err = cut(rest)
	return e, err
}
