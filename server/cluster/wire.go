package cluster

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"maps"
	"math"
	"net"
	"slices"
	"strings"
	"time"
	"unicode"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/raftfsm"
	"pogod/raftfsm/leader"
	"pogod/raftfsm/proposer"
	"pogod/server/cluster/identity"
)

// version is the version of the peer protocol, and the first byte of a hello. Nodes with different
// versions cannot talk, so it stays: readers are strict, and a changed encoding waits for a feature level.
const version = 5

const (
	maxFrame = 64 << 20  // the length that a frame announces; the largest batch has 17 MiB
	headSize = 4 + 1 + 8 // before a frame's body: length, op, request id
	maxList  = 1 << 16   // entries of a list
	maxPeers = 1000      // that a peer table names
	maxText  = 4 << 10   // the text of an error, in bytes
)

// op is the operation of a frame. Numbers are append-only.
type op byte

// The operations; doc.go lists their fields.
const (
	opHello       op = 1
	opPing        op = 2
	opPong        op = 3
	opPeers       op = 4
	opOffer       op = 5
	opAnswer      op = 6
	opObjection   op = 7
	opDisk        op = 8
	opSubmit      op = 16
	opOpenSession op = 17
	opEndSession  op = 18
	opReadIndex   op = 19
	opAdmit       op = 20
	opResetTime   op = 21
	opDefine      op = 22
	opTransfer    op = 23
	opRemove      op = 24
	opAdmitWorker op = 25 // as opAdmit
	opReload      op = 26
	opUnwanted    op = 27
	opReport      op = 28

	opAdmitDisposable op = 29

	opCompare op = 30
	opDigest  op = 31
	opPages   op = 32
	opInquire op = 33
	opTurn    op = 34

	opStanding op = 35
)

// errMalformed is returned when bytes are not what this file writes.
var errMalformed = errors.New("malformed frame")

// frame is one frame as it was read.
type frame struct {
	op    op
	id    uint64 // of the request; 0: none
	body  []byte
	share share // see intake
}

// newFrame begins a frame whose body has about that size. The body is appended, and seal
// ends it.
func newFrame(o op, size int) []byte {
	b := make([]byte, headSize, headSize+size)
	b[4] = byte(o)
	return b
}

// seal ends a frame that consists of b and rest.
func seal(b []byte, id uint64, rest ...[]byte) {
	binary.LittleEndian.PutUint32(b, uint32(frameSize(b, rest)-4))
	binary.LittleEndian.PutUint64(b[5:], id)
}

func frameSize(b []byte, rest [][]byte) int {
	size := len(b)
	for _, part := range rest {
		size += len(part)
	}
	return size
}

// readFrame reads one frame. The caller owns its body.
func readFrame(r io.Reader) (frame, error) {
	f, size, err := readHead(r)
	if err == nil {
		f.body, err = readBody(r, size)
	}
	return f, err
}

// readHead reads a frame up to its body, and returns the size of that.
func readHead(r io.Reader) (f frame, size int, err error) {
	var head [headSize]byte
	if _, err := io.ReadFull(r, head[:]); err != nil {
		return f, 0, err
	}
	n := binary.LittleEndian.Uint32(head[:])
	if n < headSize-4 || n > maxFrame {
		return f, 0, fmt.Errorf("%w: a length of %d bytes", errMalformed, n)
	}
	return frame{op: op(head[4]), id: binary.LittleEndian.Uint64(head[5:])}, int(n) - (headSize - 4), nil
}

// readBody reads n bytes. Memory grows with the bytes that arrive, not with the announced length.
func readBody(r io.Reader, n int) (b []byte, err error) {
	const step = 1 << 20
	for len(b) < n && err == nil {
		b = slices.Grow(b, min(n-len(b), max(len(b), step)))
		var m int
		m, err = io.ReadFull(r, b[len(b):min(cap(b), n)])
		b = b[:len(b)+m]
	}
	if errors.Is(err, io.EOF) {
		err = io.ErrUnexpectedEOF
	}
	return b, err
}

// A body is a sequence of fields. Numbers are uvarints; bytes and lists follow their length.

func appendUint(b []byte, v uint64) []byte { return binary.AppendUvarint(b, v) }

func appendBool(b []byte, v bool) []byte {
	if v {
		return append(b, 1)
	}
	return append(b, 0)
}

func appendBytes[T ~[]byte | ~string](b []byte, p T) []byte { return tagged.Item(b, p) }

// fields reads the fields of a body in order. It keeps the first failure: read all fields, then
// call done.
type fields struct {
	b   []byte
	err error
}

func (f *fields) fail(format string, args ...any) {
	if f.err == nil {
		f.err = fmt.Errorf("%w: %s", errMalformed, fmt.Sprintf(format, args...))
	}
	f.b = nil
}

// uint reads a number of at most limit.
func (f *fields) uint(limit uint64) uint64 {
	v, n := binary.Uvarint(f.b)
	if n <= 0 || v > limit {
		f.fail("a number")
		return 0
	}
	f.b = f.b[n:]
	return v
}

// bytes reads bytes, which alias the body.
func (f *fields) bytes() []byte {
	n := f.uint(uint64(len(f.b)))
	if n > uint64(len(f.b)) {
		f.fail("cut short")
		return nil
	}
	p := f.b[:n:n]
	f.b = f.b[n:]
	return p
}

// list reads a list; entry reads one of its entries.
func (f *fields) list(limit uint64, entry func()) {
	for n := f.uint(limit); n > 0 && f.err == nil; n-- {
		entry()
	}
}

// done returns the first failure. Leftover bytes are a failure too.
func (f *fields) done() error {
	if len(f.b) > 0 {
		f.fail("%d bytes too many", len(f.b))
	}
	return f.err
}

func appendPeer(b []byte, p identity.Peer) []byte {
	return appendBytes(appendUint(appendBytes(appendBytes(b, p.ID), p.Address), p.Version), p.Name)
}

func (f *fields) peer() identity.Peer {
	p := identity.Peer{
		ID: string(f.bytes()), Address: string(f.bytes()), Version: f.uint(math.MaxUint64), Name: string(f.bytes()),
	}
	if err := checkPeer(p); err != nil && f.err == nil {
		f.fail("%v", err)
	}
	return p
}

// maxName bounds the name of a node, in bytes.
const maxName = 256

// checkPeer refuses an invalid id, address or name, because they go into files and log lines.
func checkPeer(p identity.Peer) error {
	if len(p.ID) != 16 || strings.Trim(p.ID, "0123456789abcdef") != "" {
		return fmt.Errorf("the node id %q is not 16 hexadecimal digits", p.ID)
	}
	if host, port, err := net.SplitHostPort(p.Address); err != nil || host == "" || port == "" || len(p.Address) > 300 {
		return fmt.Errorf("the address %q of node %s is not host:port", p.Address, p.ID)
	}
	unfit := func(r rune) bool { return unicode.IsSpace(r) || !unicode.IsPrint(r) }
	if len(p.Name) > maxName || strings.ContainsFunc(p.Name, unfit) {
		return fmt.Errorf("the name %q of node %s is not valid", p.Name, p.ID)
	}
	return nil
}

func appendPeers(b []byte, peers []identity.Peer) []byte {
	b = appendUint(b, uint64(len(peers)))
	for _, p := range peers {
		b = appendPeer(b, p)
	}
	return b
}

func (f *fields) peers() (peers []identity.Peer) {
	f.list(maxPeers, func() { peers = append(peers, f.peer()) })
	return peers
}

// hello is the first frame of each side.
type hello struct {
	applied uint64
	level   uint64          // the feature level that the sender's pogod knows
	table   []identity.Peer // with the sender's own address
}

func appendHello(b []byte, h hello) []byte {
	return appendPeers(appendUint(appendUint(append(b, version), h.applied), h.level), h.table)
}

func decodeHello(b []byte) (h hello, err error) {
	if len(b) > 0 && b[0] != version {
		return h, fmt.Errorf("it speaks version %d of the peer protocol and this node version %d: "+
			"run the same pogod on all nodes", b[0], version)
	}
	f := fields{b: b}
	f.uint(version)
	h = hello{f.uint(math.MaxUint64), f.uint(math.MaxUint64), f.peers()}
	return h, f.done()
}

// ping is the body of a ping, and the first part of the body of a pong.
type ping struct {
	applied uint64
	sent    uint64 // Mono of the side that pings; a pong gives it back
}

func appendPing(b []byte, p ping) []byte { return appendUint(appendUint(b, p.applied), p.sent) }

func (f *fields) ping() ping { return ping{f.uint(math.MaxUint64), f.uint(math.MaxInt64)} }

// pong answers a ping.
type pong struct {
	ping               // applied is the answering side's; sent is echoed
	wall     time.Time // its wall clock; a time before 1970 is sent as 1970
	lowSpace bool      // its disk has little space
}

func appendPong(b []byte, p pong) []byte {
	return appendBool(appendUint(appendPing(b, p.ping), uint64(max(0, p.wall.UnixMicro()))), p.lowSpace)
}

func (f *fields) pong() pong {
	return pong{f.ping(), time.UnixMicro(int64(f.uint(math.MaxInt64))), f.uint(1) == 1}
}

// define is a request to replace the definitions of the queues, which it carries encoded.
type define struct {
	definitions []byte // aliases the frame
	hash        string
	base        string // the hash of the definitions that they replace
}

func appendDefine(b []byte, d define) []byte {
	return appendBytes(appendBytes(appendBytes(b, d.definitions), d.hash), d.base)
}

func (f *fields) define() define { return define{f.bytes(), string(f.bytes()), string(f.bytes())} }

// submit is a batch, and the credits that come with it.
type submit struct {
	batch   []byte // aliases the frame
	pushes  []proposer.QueueCount
	credits *leader.Credits // nil: none
}

func appendSubmit(b []byte, s submit) []byte {
	before, after := s.around(b)
	return slices.Concat(before, s.batch, after)
}

// around returns what comes before the batch, appended to b, and what comes after it. So the batch need not be copied.
func (s submit) around(b []byte) (before, after []byte) {
	b = appendUint(b, uint64(len(s.pushes)))
	for _, q := range s.pushes {
		b = appendUint(appendBytes(b, q.Queue), uint64(q.Count))
	}
	b = appendUint(b, uint64(len(s.batch)))

	at := len(b)
	if s.credits != nil {
		b = appendCredits(b, *s.credits)
	}
	return b[:at], b[at:]
}

func (f *fields) submit() (s submit) {
	f.list(maxList, func() {
		s.pushes = append(s.pushes, proposer.QueueCount{Queue: string(f.bytes()), Count: int(f.uint(math.MaxInt32))})
	})
	s.batch = f.bytes()
	if len(f.b) > 0 {
		s.credits = new(f.credits())
	}
	return s
}

func appendCredits(b []byte, c leader.Credits) []byte {
	b = appendBool(appendUint(appendUint(b, c.Session), c.Applied), c.Follows)
	b = appendUint(b, uint64(len(c.Workers)))
	for _, p := range c.Workers {
		b = appendUint(appendBytes(b, p.Name), uint64(p.Free))
		b = appendUint(b, uint64(len(p.Queues)))
		for _, q := range p.Queues {
			b = appendBytes(b, q)
		}
	}

	if slices.ContainsFunc(c.Workers, func(p leader.Worker) bool { return p.Ahead > 0 || p.Batches }) {
		for _, p := range c.Workers {
			b = appendBool(appendUint(b, uint64(p.Ahead)), p.Batches)
		}
	}
	return b
}

func (f *fields) credits() leader.Credits {
	c := leader.Credits{Session: f.uint(math.MaxUint64), Applied: f.uint(math.MaxUint64), Follows: f.uint(1) == 1}
	f.list(maxList, func() {
		p := leader.Worker{Name: string(f.bytes()), Free: int(f.uint(math.MaxInt32))}
		f.list(maxList, func() { p.Queues = append(p.Queues, string(f.bytes())) })
		c.Workers = append(c.Workers, p)
	})

	if len(f.b) > 0 { // credits end their frame
		for i := range c.Workers {
			c.Workers[i].Ahead, c.Workers[i].Batches = int(f.uint(math.MaxInt32)), f.uint(1) == 1
		}
	}
	return c
}

// class says what an error means to the node that asked. Numbers are append-only.
type class uint64

const (
	classNone     class = 0
	classNotSent  class = 1 // proposer.ErrNotSent
	classRefused  class = 2 // proposer.ErrSessionRefused
	classOther    class = 3 // the outcome is unknown
	classBarred   class = 4 // errBarred
	classKept     class = 5 // leader.ErrNotReset
	classNoSpace  class = 6 // proposer.ErrNoSpace
	classDeclined class = 7 // ErrDeclined
	classBatch    class = 8 // proposer.ErrBatchRefused
)

// sentinels of the classes that have one.
var sentinels = map[class]error{
	classNotSent: proposer.ErrNotSent, classRefused: proposer.ErrSessionRefused, classBarred: errBarred,
	classKept: leader.ErrNotReset, classNoSpace: proposer.ErrNoSpace, classDeclined: ErrDeclined,
	classBatch: proposer.ErrBatchRefused,
}

// answer is the answer to a request: an error, or the result of its op.
type answer struct {
	class   class
	text    string          // of the error; without one, a report
	value   uint64          // a session's id, an index, milliseconds by which time was set back
	time    int64           // of reset time: the new cluster time, unix milliseconds
	outcome raftfsm.Outcome // of submit: Index, Status, Last, Results; of standing: Index
}

// failure is the answer that carries an error. Of two classes the higher wins, so a refusal is not tried again.
func failure(err error) answer {
	text := err.Error()
	a := answer{class: classOther, text: strings.ToValidUTF8(text[:min(len(text), maxText)], "")}
	for _, c := range slices.Sorted(maps.Keys(sentinels)) {
		if errors.Is(err, sentinels[c]) {
			a.class = c
		}
	}
	return a
}

func appendAnswer(b []byte, a answer) []byte {
	b = appendUint(appendBytes(appendUint(b, uint64(a.class)), a.text), a.value)
	b = appendUint(b, uint64(a.time))
	o := &a.outcome
	b = appendUint(appendUint(appendUint(b, o.Index), uint64(o.Status)), o.Last)
	b = appendUint(b, uint64(len(o.Results)))
	for _, r := range o.Results {
		b = command.AppendResult(b, r)
	}
	return b
}

func (f *fields) answer() answer {
	a := answer{class: class(f.uint(math.MaxUint64)), text: string(f.bytes()), value: f.uint(math.MaxUint64)}
	a.time = int64(f.uint(math.MaxUint64))
	o := &a.outcome
	o.Index, o.Status = f.uint(math.MaxUint64), raftfsm.Status(f.uint(uint64(raftfsm.Forgotten)))
	o.Last = f.uint(math.MaxUint64)
	f.list(maxList, func() {
		r, rest, err := command.DecodeResult(f.b)
		if err != nil {
			f.fail("%v", err)
			return
		}
		o.Results, f.b = append(o.Results, r), rest
	})
	return a
}

// remoteError is an error that a peer returned.
type remoteError struct {
	node  string
	text  string
	class error // the sentinel of its class; nil: none
}

func (e *remoteError) Error() string { return "node " + e.node + ": " + e.text }
func (e *remoteError) Unwrap() error { return e.class }

// err returns the error in a node's answer.
func (a answer) err(node string) error {
	if a.class == classNone {
		return nil
	}
	return &remoteError{node, a.text, sentinels[a.class]}
}
