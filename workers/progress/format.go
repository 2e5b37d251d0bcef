package progress

import (
	"bytes"
	"encoding/binary"
	"hash/crc32"
	"slices"
)

// The file has a head and then slots. Each is written by one call, and none crosses a page.
//
//	head   version 8 | cache 32 | session 8 | entry 8 | zeros 4 | CRC32C 4
//	slot   lease 8 | stage 1 | zeros 3 | CRC32C 4, or only zeros if it was never used
const (
	// version tells of the trays beside the file. A reader of version 1 would give back the jobs that have begun there.
	version  = 2
	headSize = 64
	slotSize = 16

	// leastSize is written at once, so that a disk that fills up later still has room for some thousand attempts.
	leastSize = 64 << 10
)

// stage is how far the job of a lease has come. Numbers are append-only.
type stage uint8

const (
	waiting stage = iota // also that of a lease without a slot
	begun
	done
)

// head says what the slots are about.
type head struct {
	cache   CacheID
	session uint64 // 0: the slots say nothing
	entry   uint64 // the last that was given to the log
}

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

func seal(b []byte) []byte { return binary.LittleEndian.AppendUint32(b, crc32.Checksum(b, castagnoli)) }

func isSealed(b []byte) bool {
	end := len(b) - crc32.Size
	return binary.LittleEndian.Uint32(b[end:]) == crc32.Checksum(b[:end], castagnoli)
}

// encode uses the memory of buf.
func (h *head) encode(buf []byte) []byte {
	b := binary.LittleEndian.AppendUint64(buf[:0], version)
	b = append(b, h.cache[:]...)
	b = binary.LittleEndian.AppendUint64(b, h.session)
	b = binary.LittleEndian.AppendUint64(b, h.entry)
	return seal(append(b, 0, 0, 0, 0))
}

// encodeSlot uses the memory of buf.
func encodeSlot(buf []byte, lease uint64, s stage) []byte {
	b := binary.LittleEndian.AppendUint64(buf[:0], lease)
	return seal(append(b, byte(s), 0, 0, 0))
}

// decode reads a file. ok is false unless it is whole.
func decode(file []byte) (h head, stages map[uint64]stage, ok bool) {
	if len(file) < leastSize || len(file)%slotSize != 0 || file[0] > version || !isSealed(file[:headSize]) {
		return head{}, nil, false
	}
	h.cache = CacheID(file[8:])
	h.session = binary.LittleEndian.Uint64(file[40:])
	h.entry = binary.LittleEndian.Uint64(file[48:])

	stages = map[uint64]stage{}
	var unused [slotSize]byte
	for slot := range slices.Chunk(file[headSize:], slotSize) {
		if bytes.Equal(slot, unused[:]) {
			continue
		}
		lease, s := binary.LittleEndian.Uint64(slot), stage(slot[8])
		if !isSealed(slot) || s > done {
			return head{}, nil, false
		}
		stages[lease] = s
	}
	return h, stages, true
}
