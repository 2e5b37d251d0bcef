package command

import (
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"

	"pogod/internal/tagged"
)

// ErrDamaged is returned for a batch that has changed since its node made it: a bit has flipped in
// memory or on the network.
var ErrDamaged = errors.New("command: damaged on the way")

// maxBatch is the largest encoded batch: a command of MaxCommand bytes plus overhead.
const maxBatch = MaxCommand + 1<<10

// Batch is the commands that a node sends together, numbered in its session. The
// state machine applies batch n only after n-1, and answers a batch that it has
// applied already from its stored results.
type Batch struct {
	Session   uint64 // from OpenSession
	Number    uint64 // 1, 2, 3, ... within the session
	Watermark uint64 // results of batches up to this one are no longer wanted
	Commands  []byte // encoded one after the other
}

// BatchOverhead is the most bytes that a batch needs in addition to its commands.
const BatchOverhead = sumSize + 1 + 3*(1+binary.MaxVarintLen64)

// sumSize is the length of a batch's CRC32C.
const sumSize = 4

// AppendBatch appends the encoded batch to buf.
func AppendBatch(buf []byte, b Batch) []byte {
	start := len(buf)
	buf = append(BeginBatch(buf, b), b.Commands...)
	SealBatch(buf[start:])
	return buf
}

// BeginBatch appends the header of a batch to buf. The caller then appends the commands and calls
// SealBatch. b.Commands is ignored.
func BeginBatch(buf []byte, b Batch) []byte {
	var head [3 * (1 + binary.MaxVarintLen64)]byte
	h := tagged.Uint(head[:0], 1, b.Session)
	h = tagged.Uint(h, 2, b.Number)
	h = tagged.Uint(h, 3, b.Watermark)
	buf = append(buf, 0, 0, 0, 0) // the CRC32C
	return tagged.Item(buf, h)
}

// SealBatch writes the checksum of a batch. Nothing may be appended afterwards.
func SealBatch(p []byte) {
	binary.LittleEndian.PutUint32(p, crc32.Checksum(p[sumSize:], castagnoli))
}

// CheckBatch decodes a batch and checks every command. The leader proposes only checked batches, because a bad one
// would stop every node, again at each start. It fails with ErrDamaged when the bytes changed after SealBatch, and with
// ErrMalformed, ErrUnknown or ErrTooLarge when they were never good. A good batch without options costs no allocation.
func CheckBatch(p []byte) (b Batch, err error) {
	if len(p) > maxBatch {
		return b, fmt.Errorf("%w: a batch of %d bytes", ErrTooLarge, len(p))
	}
	if len(p) >= sumSize {
		if got, want := crc32.Checksum(p[sumSize:], castagnoli), binary.LittleEndian.Uint32(p); got != want {
			return b, fmt.Errorf("%w: the CRC of a batch is %08x, not %08x", ErrDamaged, got, want)
		}
	}

	if b, err = DecodeBatch(p); err != nil {
		return b, err
	}

	for rest := b.Commands; len(rest) > 0; {
		var op Op
		if op, rest, err = read(rest, nil); err != nil {
			return b, err
		}
		if op < Push {
			return b, fmt.Errorf("%w: only the leader may propose command %d", ErrMalformed, op)
		}
	}
	return b, nil
}

// DecodeBatch reads what AppendBatch wrote. It does not verify the checksum, because a log entry
// has its own. Commands aliases p.
func DecodeBatch(p []byte) (b Batch, err error) {
	if len(p) < sumSize {
		return b, fmt.Errorf("%w: a batch of %d bytes", ErrMalformed, len(p))
	}
	head, rest, err := cut(p[sumSize:])
	if err != nil {
		return b, err
	}

	r := tagged.Read(head)
	for tag := range r.Tags() {
		switch tag {
		case 1:
			b.Session = r.Uint()
		case 2:
			b.Number = r.Uint()
		case 3:
			b.Watermark = r.Uint()
		default:
			return b, fmt.Errorf("%w: field %d of a batch", ErrUnknown, tag)
		}
	}

	if r.Err() != nil {
		return b, fmt.Errorf("%w: %w", ErrMalformed, r.Err())
	}
	b.Commands = rest
	return b, nil
}
