package storage

import (
	"hash/crc32"
	"os"
	"slices"
	"unsafe"

	bolt "go.etcd.io/bbolt"
	"golang.org/x/sys/unix"
)

// bbolt advises random access, so each page of a value that is not cached is a read of its own. Go cannot interrupt a
// checksum that waits for them. A collection that begins meanwhile stops all other goroutines for that long, with
// Raft's heartbeats. So a large value is read ahead, and summed in pieces.

const (
	// pieceBytes is the most that Linux reads ahead for one advice, by default.
	pieceBytes = 128 << 10
	// aheadBytes keeps the disk busy, and fits into the cache of a small node.
	aheadBytes = 8 * pieceBytes
)

// sumMapped adds a value to a CRC32C. The value may be in the memory map.
func sumMapped(sum uint32, value []byte) uint32 {
	if len(value) <= pieceBytes {
		return crc32.Update(sum, castagnoli, value)
	}

	for ahead := range slices.Chunk(value, aheadBytes) {
		readAhead(ahead)
		for piece := range slices.Chunk(ahead, pieceBytes) {
			sum = crc32.Update(sum, castagnoli, piece)
		}
	}
	return sum
}

// readAhead starts to read the pages that begin within b.
func readAhead(b []byte) {
	toPage := int(-uintptr(unsafe.Pointer(&b[0])) % uintptr(os.Getpagesize()))
	for piece := range slices.Chunk(b[min(toPage, len(b)):], pieceBytes) {
		_ = unix.Madvise(piece, unix.MADV_WILLNEED) // without it, the read is only slower
	}
}

// ReadsMany says that the cursors of this transaction, from now on, read much of their buckets. A value's neighbours in
// the file are then read with it: those that one commit has written are mostly neighbours in their bucket too.
func (t *Tx) ReadsMany() {
	if t.readAround == nil {
		t.readAround = surroundings{}
	}
}

// surroundings has the pieces of the memory map that were asked for, by their addresses.
type surroundings map[uintptr]struct{}

// read starts to read the pieces in which a value lies. sealed is what its leaf has.
func (s surroundings) read(b *bolt.Bucket, key, sealed []byte) {
	if sealed == nil {
		sealed = b.Bucket(key).Get(apartKey(key))
	}
	if len(sealed) == 0 || len(sealed) > pieceBytes { // sumMapped reads a larger one ahead
		return
	}

	begin := uintptr(unsafe.Pointer(&sealed[0]))
	for piece := begin - begin%pieceBytes; piece < begin+uintptr(len(sealed)); piece += pieceBytes {
		if _, isAsked := s[piece]; !isAsked {
			s[piece] = struct{}{}
			askFor(piece)
		}
	}
}

func askFor(piece uintptr) {
	_, _, _ = unix.Syscall(unix.SYS_MADVISE, piece, pieceBytes, unix.MADV_WILLNEED) // it is only advice
}

// Sequence reads ahead for values that are got one by one, if they turn out to be neighbours in the file.
type Sequence struct{ last, asked uintptr } // pieces

// Note is for a part of each value that was got. It may be empty.
func (s *Sequence) Note(part []byte) {
	if len(part) == 0 {
		return
	}
	at := uintptr(unsafe.Pointer(&part[0]))
	piece := at - at%pieceBytes
	if piece == s.last && piece != s.asked {
		s.asked = piece
		askFor(piece)
		askFor(piece + pieceBytes)
	}
	s.last = piece
}
