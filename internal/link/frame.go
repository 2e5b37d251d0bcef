package link

import (
	"bufio"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"
)

// Version of the protocol, sent in Hello. It stays as it is: see "Versions" in doc.go.
const Version = 2

// MaxFrame bounds the length that a frame or an answer announces, in bytes:
// the largest payload (command.MaxPayload) and space for the rest.
const MaxFrame = 17 << 20

// Op is the operation of a frame. Numbers are append-only.
type Op uint8

// The operations; doc.go lists their fields.
const (
	Hello        Op = 0
	Push         Op = 1
	Ack          Op = 2
	Release      Op = 3
	Fail         Op = 4
	Status       Op = 5
	Failed       Op = 6
	RetryFailed  Op = 7
	ForgetFailed Op = 8
	PurgeFailed  Op = 9

	Next     Op = 16
	Ended    Op = 17
	Wait     Op = 18
	Revision Op = 19
	Accept   Op = 20
	AckAsync Op = 21
	CallOff  Op = 22
	Follow   Op = 23
	Fill     Op = 24

	Dispatch  Op = 64
	Await     Op = 65
	Abandon   Op = 66
	NextTask  Op = 67
	TaskEnded Op = 68

	Interrupt Op = 32
	Drain     Op = 33
	Retire    Op = 34
	Hurry     Op = 35
	Begin     Op = 36
	Stopping  Op = 37
	TimeOut   Op = 38
	Wake      Op = 41
	Ready     Op = 48
	Output    Op = 49

	AskStack   Op = 39
	AskLocking Op = 40
	Reply      Op = 50

	Reserve Op = 80
	Sync    Op = 81
	Synced  Op = 82
	Access  Op = 83
	Pages   Op = 84
	Down    Op = 85
	Root    Op = 86
	Tally   Op = 87

	Publish     Op = 96
	Broadcast   Op = 97
	PublishWith Op = 98

	PushWith Op = 112
	PushMany Op = 113
	Touch    Op = 114
	List     Op = 115
	Delete   Op = 116
	Clear    Op = 117
	Pause    Op = 118
	Resume   Op = 119
	Postpone Op = 120

	ReserveMany  Op = 121
	SettleMany   Op = 122
	ReleaseAs    Op = 123
	FailAs       Op = 124
	Keep         Op = 125
	Watch        Op = 126
	ReserveAhead Op = 127

	LockAcquire      Op = 128
	LockAbandon      Op = 129
	LockRelease      Op = 130
	LockForceRelease Op = 131
	LockRefresh      Op = 132
	LockGet          Op = 133
	LockLook         Op = 134

	KVGet       Op = 144
	KVSet       Op = 145
	KVAdd       Op = 146
	KVIncrement Op = 147
	KVDelete    Op = 148
	KVExtend    Op = 149
	KVClear     Op = 150
	KVGetMany   Op = 151
	KVSetMany   Op = 152

	Steps         Op = 160
	KeepStep      Op = 161
	Sleep         Op = 162
	WaitFor       Op = 163
	Signal        Op = 164
	RestartFailed Op = 165

	PushEach Op = 166
	Outbox   Op = 167

	Report Op = 168

	PushChildren  Op = 169
	Offspring     Op = 170
	AwaitChildren Op = 171
)

// ForKV reports whether the operation is one of locks and values.
func (op Op) ForKV() bool { return op >= LockAcquire && op <= KVSetMany }

// BadArgument is the code of an answer for which PHP throws ValueError. Its body is the message.
const BadArgument = -1

// Role says what a connection is for; the second field of Hello.
type Role int64

// The roles. Hello also carries the name of the worker or host.
const (
	RolePHP    Role = 1 // functions only: web pages, the command line
	RoleWorker Role = 2 // a process that runs a worker script: Next, Ended, and functions
	RoleTool   Role = 3 // the command line of pogod, load clients
	RoleHost   Role = 4 // the control connection of a PHP host
)

var (
	// ErrFrame is returned when bytes are not a frame of this protocol.
	ErrFrame = errors.New("link: malformed frame")
	// ErrTooLong is returned for a frame or answer over MaxFrame.
	ErrTooLong = errors.New("link: frame too long")
)

// Builder builds one frame. The zero value is not usable; see Request.
type Builder struct{ b []byte }

// Request begins a frame in buf, whose bytes are overwritten; nil is fine.
func Request(buf []byte, op Op) Builder {
	return Builder{append(buf[:0], 0, 0, 0, 0, byte(op))}
}

// Bytes adds a field.
func (f Builder) Bytes(p []byte) Builder {
	f.b = binary.LittleEndian.AppendUint32(f.b, uint32(len(p)))
	return Builder{append(f.b, p...)}
}

// String adds a field.
func (f Builder) String(s string) Builder {
	f.b = binary.LittleEndian.AppendUint32(f.b, uint32(len(s)))
	return Builder{append(f.b, s...)}
}

// Int adds a field of 8 bytes.
func (f Builder) Int(v int64) Builder {
	f.b = binary.LittleEndian.AppendUint32(f.b, 8)
	return Builder{binary.LittleEndian.AppendUint64(f.b, uint64(v))}
}

// Frame returns the finished frame, length included. It fails with ErrTooLong.
func (f Builder) Frame() ([]byte, error) {
	n := len(f.b) - 4
	if n > MaxFrame {
		return nil, ErrTooLong
	}
	binary.LittleEndian.PutUint32(f.b, uint32(n))
	return f.b, nil
}

// Fields reads the fields of a frame in order. The first failure sticks: read all of them, then
// call Done.
type Fields struct {
	b   []byte
	bad bool
}

// NewFields reads b, the bytes after a frame's op. The fields alias b.
func NewFields(b []byte) *Fields { return &Fields{b: b} }

// Bytes returns the next field; it aliases the frame.
func (f *Fields) Bytes() []byte {
	if len(f.b) < 4 {
		f.bad = true
		return nil
	}
	n := uint64(binary.LittleEndian.Uint32(f.b))
	if uint64(len(f.b)-4) < n {
		f.bad = true
		f.b = nil
		return nil
	}
	p := f.b[4 : 4+n : 4+n]
	f.b = f.b[4+n:]
	return p
}

// String returns a copy of the next field.
func (f *Fields) String() string { return string(f.Bytes()) }

// Int returns the next field, which has 8 bytes.
func (f *Fields) Int() int64 {
	p := f.Bytes()
	if len(p) != 8 {
		f.bad = true
		return 0
	}
	return int64(binary.LittleEndian.Uint64(p))
}

// More reports whether a field follows.
func (f *Fields) More() bool { return !f.bad && len(f.b) > 0 }

// Done returns ErrFrame when a field was missing or malformed, or when bytes are
// left over.
func (f *Fields) Done() error {
	if f.bad || len(f.b) != 0 {
		return ErrFrame
	}
	return nil
}

// readFrame reads one frame. Its body is in buf, or in a larger buffer that the next call may use.
func readFrame(r io.Reader, buf []byte) (Op, []byte, error) {
	var head [5]byte
	body, err := readMessage(r, head[:], buf)
	return Op(head[4]), body, err
}

// bufferedFrame waits for the next frame, and takes it without a copy if it has arrived in one piece. Its body is valid
// until r is read again. Otherwise it takes nothing, and readFrame gets the frame or the error.
func bufferedFrame(r *bufio.Reader) (op Op, body []byte, found bool) {
	head, err := r.Peek(4)
	if err != nil {
		return 0, nil, false
	}
	length := int64(binary.LittleEndian.Uint32(head))
	if length == 0 || 4+length > int64(r.Buffered()) {
		return 0, nil, false
	}

	frame, _ := r.Peek(4 + int(length)) // these bytes are buffered
	_, _ = r.Discard(len(frame))
	return Op(frame[4]), slices.Clip(frame[5:]), true
}

// readMessage reads a frame or an answer: it fills head, which begins with the length, and returns the rest.
func readMessage(r io.Reader, head, buf []byte) ([]byte, error) {
	if _, err := io.ReadFull(r, head); err != nil {
		return nil, err
	}

	length, inHead := binary.LittleEndian.Uint32(head), uint32(len(head)-4)
	if length < inHead {
		return nil, ErrFrame
	}
	if length > MaxFrame {
		return nil, ErrTooLong
	}
	return readBody(r, buf, int(length-inHead))
}

// readBody reads n bytes. Memory grows with the bytes that arrive, not with the announced length,
// so a false length cannot make us allocate much.
func readBody(r io.Reader, buf []byte, n int) ([]byte, error) {
	const step = 1 << 20
	buf = buf[:0]
	for len(buf) < n {
		k := min(n-len(buf), step)
		if cap(buf)-len(buf) < k {
			bigger := make([]byte, len(buf), max(len(buf)+k, min(2*cap(buf), n), 4096))
			copy(bigger, buf)
			buf = bigger
		}

		m, err := io.ReadFull(r, buf[len(buf):len(buf)+k])
		buf = buf[:len(buf)+m]
		if err != nil {
			if errors.Is(err, io.EOF) {
				err = io.ErrUnexpectedEOF
			}
			return nil, err
		}
	}
	return buf, nil
}

// appendAnswer appends one answer to b.
func appendAnswer(b []byte, code int32, body []byte) []byte {
	return append(appendAnswerHead(b, code, len(body)), body...)
}

func appendAnswerHead(b []byte, code int32, size int) []byte {
	b = binary.LittleEndian.AppendUint32(b, uint32(4+size))
	return binary.LittleEndian.AppendUint32(b, uint32(code))
}

// readAnswer reads one answer; the caller owns body.
func readAnswer(r io.Reader) (code int32, body []byte, err error) {
	var head [8]byte
	body, err = readMessage(r, head[:], nil)
	return int32(binary.LittleEndian.Uint32(head[4:])), body, err
}

// AppendDelivery appends the body of Next's answer: the lease and the message.
func AppendDelivery(b []byte, lease uint64, message []byte) []byte {
	b = binary.LittleEndian.AppendUint64(b, lease)
	return append(b, message...)
}

// Batch builds the body of Fill's answer.
func Batch(queues string, notesAt int64, beginWithin time.Duration, deliveries [][]byte) []byte {
	size := len(queues) + 32
	for _, d := range deliveries {
		size += 4 + len(d)
	}

	fields := Builder{make([]byte, 0, size)}.String(queues).Int(notesAt).Int(beginWithin.Milliseconds())
	for _, d := range deliveries {
		fields = fields.Bytes(d)
	}
	return fields.b
}

// ParseDelivery is the reverse of AppendDelivery; message aliases body.
func ParseDelivery(body []byte) (lease uint64, message []byte, err error) {
	if len(body) < 8 {
		return 0, nil, fmt.Errorf("%w: a delivery of %d bytes", ErrFrame, len(body))
	}
	return binary.LittleEndian.Uint64(body), body[8:], nil
}
