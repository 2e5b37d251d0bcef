package link

import (
	"bufio"
	"bytes"
	"context"
	"encoding/binary"
	"io"
	"sync"

	"pogod/internal/memory"
)

// A long frame is read only when the node's budget has room for it. No connection keeps the buffer of a long frame or
// answer.

// Refuser is a Handler that can refuse a change without its fields.
type Refuser interface {
	// Refuse answers a change that has waited too long for memory. An error closes the connection.
	Refuse(c *Conn, why error) error
}

// peekLong waits for the head of the next frame, and returns it if the frame is long. length counts its op. An error
// shows again when the frame is read.
func peekLong(r *bufio.Reader) (op Op, length int, isLong bool) {
	head, err := r.Peek(5)
	if err != nil {
		return 0, 0, false
	}
	length = int(binary.LittleEndian.Uint32(head))
	return Op(head[4]), length, length > memory.Small && length <= MaxFrame
}

// spareFrames has the buffers of medium frames, until the next collections.
var spareFrames = sync.Pool{New: func() any { return new([]byte) }}

// serveLong is serveFrame for a long frame.
func (s *Server) serveLong(c *Conn, r *bufio.Reader, op Op, length int) (ok bool) {
	c.promised.Wait()
	claim := s.cfg.Budget.For(op.use())
	defer claim.Free()

	switch refuser, refuses := s.h.(Refuser); {
	case c.Peer.Role == RoleHost: // it reports what PHP prints
	case refuses && op.use() == memory.Change:
		if busy := claim.Take(context.Background(), length); busy != nil {
			c.Frames++
			_, err := r.Discard(4 + length)
			return err == nil && refuser.Refuse(c, busy) == nil
		}
	default:
		claim.Await(length) // each holder has a time limit
	}

	buf := new([]byte)
	if length <= memory.Medium {
		buf = spareFrames.Get().(*[]byte)
		defer spareFrames.Put(buf)
	}
	if cap(*buf) < length || cap(*buf) > 2*length {
		*buf = make([]byte, 0, length+length/64) // the next one may be a little longer
	}

	transfer := claim.Transfer(r, c.nc)
	_, body, err := readFrame(transfer, *buf)
	transfer.End()

	defer c.promised.Wait() // its copy is in memory until then
	return err == nil && s.handle(c, op, body)
}

// use says what a long frame of the operation is. All changes have the same form of refusal.
func (op Op) use() memory.Use {
	switch op {
	case Push, PushWith, PushMany, PushEach, Outbox, Signal, KVSet, KVAdd:
		return memory.Change
	case Fail, FailAs, ReleaseAs, SettleMany, Ended, KeepStep, PushChildren:
		return memory.Settle
	}
	return memory.Local
}

// Holding is a connection whose answer holds a Claim.
type Holding struct {
	Conn  *Conn
	Claim *memory.Claim
}

// Answer is Conn.Answer without a copy of body. The peer must not stall while other calls wait for the Claim's bytes.
func (h Holding) Answer(code int32, body []byte) error {
	if len(body)+4 > MaxFrame {
		return ErrTooLong
	}

	head := appendAnswerHead(nil, code, len(body))
	transfer := h.Claim.Transfer(io.MultiReader(bytes.NewReader(head), bytes.NewReader(body)), h.Conn.nc)
	defer transfer.End()

	h.Conn.wmu.Lock()
	defer h.Conn.wmu.Unlock()
	return h.Conn.write(transfer)
}
