package wshub

import (
	"encoding/binary"
	"errors"
	"math"
	"unicode/utf8"
)

// The frames of RFC 6455, as far as a server needs them. Extensions are not offered.

// opcode is what a frame carries.
type opcode byte

const (
	opContinue opcode = 0
	opText     opcode = 1
	opBinary   opcode = 2
	opClose    opcode = 8
	opPing     opcode = 9
	opPong     opcode = 10
)

// control reports whether a frame of this kind may stand between those of a message.
func (o opcode) control() bool { return o >= opClose }

const (
	maxHeader  = 10  // of a frame that a server sends
	maxControl = 125 // bytes that a control frame may carry
)

var (
	// errMalformed is returned when a client breaks RFC 6455.
	errMalformed = errors.New("malformed frame")
	// errOversized is returned for a frame that is larger than the limit.
	errOversized = errors.New("frame too large")
	// errNotUTF8 is returned for a message, or the reason of a close, that is not UTF-8.
	errNotUTF8 = errors.New("text is not UTF-8")
)

// frame is a frame from a client, with its payload unmasked.
type frame struct {
	op      opcode
	fin     bool
	payload []byte
}

// parseFrame reads the frame at the start of b, and unmasks it in place. size is the frame's length in bytes, or 0 if
// the frame is incomplete.
func parseFrame(b []byte, limit int) (f frame, size int, err error) {
	if len(b) < 2 {
		return f, 0, nil
	}
	f.op, f.fin = opcode(b[0]&15), b[0]&0x80 != 0
	known := f.op <= opBinary || f.op >= opClose && f.op <= opPong
	if b[0]&0x70 != 0 || b[1]&0x80 == 0 || !known { // reserved bits, no mask
		return f, 0, errMalformed
	}

	head := headerSize(b)
	if len(b) < head {
		return f, 0, nil
	}
	n := payloadSize(b)
	if n > math.MaxInt64 || f.op.control() && (n > maxControl || !f.fin) {
		return f, 0, errMalformed
	}
	if n > uint64(limit) {
		return f, 0, errOversized
	}

	size = head + 4 + int(n)
	if len(b) < size {
		return f, 0, nil
	}
	mask := b[head : head+4]
	f.payload = b[head+4 : size]
	for i := range f.payload {
		f.payload[i] ^= mask[i&3]
	}
	return f, size, nil
}

// parseClose returns the code in the payload of a close frame, or closeNormal if it has none.
func parseClose(payload []byte) (code int, err error) {
	switch len(payload) {
	case 0:
		return closeNormal, nil
	case 1:
		return 0, errMalformed
	}

	// The other codes are reserved, or never sent: RFC 6455, section 7.4, and IANA's registry.
	code = int(binary.BigEndian.Uint16(payload))
	if known := 1000 <= code && code <= 1003 || 1007 <= code && code <= 1014 || 3000 <= code && code <= 4999; !known {
		return 0, errMalformed
	}
	if !utf8.Valid(payload[2:]) {
		return 0, errNotUTF8
	}
	return code, nil
}

// appendHeader appends the header of a server's frame of n bytes.
func appendHeader(b []byte, op opcode, n int) []byte {
	switch first := byte(op) | 0x80; {
	case n < 126:
		return append(b, first, byte(n))
	case n < 1<<16:
		return append(b, first, 126, byte(n>>8), byte(n))
	default:
		return binary.BigEndian.AppendUint64(append(b, first, 127), uint64(n))
	}
}

func appendFrame(b []byte, op opcode, payload []byte) []byte {
	return append(appendHeader(b, op, len(payload)), payload...)
}

// appendClose appends the frame that ends a connection.
func appendClose(b []byte, code int, reason string) []byte {
	b = appendHeader(b, opClose, 2+len(reason))
	b = binary.BigEndian.AppendUint16(b, uint16(code))
	return append(b, reason...)
}

// headerSize returns the length of the header at the start of b, without a mask.
func headerSize(b []byte) int {
	switch b[1] & 127 {
	case 126:
		return 4
	case 127:
		return maxHeader
	default:
		return 2
	}
}

// payloadSize is the length in the header that b begins with.
func payloadSize(b []byte) uint64 {
	switch n := b[1] & 127; n {
	case 126:
		return uint64(binary.BigEndian.Uint16(b[2:]))
	case 127:
		return binary.BigEndian.Uint64(b[2:])
	default:
		return uint64(n)
	}
}

// frameSize returns the length of the server's frame at the start of b.
func frameSize(b []byte) int { return headerSize(b) + int(payloadSize(b)) }

// unfinished returns the number of bytes from offset n to the end of the frame that contains n. It is 0 between
// frames. b begins with a frame.
func unfinished(b []byte, n int) int {
	at := 0
	for at < n {
		at += frameSize(b[at:])
	}
	return at - n
}

// payload is what one frame of the server carries.
func payload(frame []byte) []byte { return frame[headerSize(frame):] }

// WholeFrame reports whether b is exactly one frame of an event.
func WholeFrame(b []byte) bool { return len(b) > maxHeader && frameSize(b) == len(b) }
