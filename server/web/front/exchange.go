package front

import (
	"errors"
	"fmt"
	"sync"

	"pogod/internal/wake"
	"pogod/phpext/relay"
)

// exchange is a PHP process's answer to one request. The process's goroutine fills it, and the
// request's goroutine empties it.
type exchange struct {
	number  uint64        // of the request on its connection
	changed chan struct{} // holds one signal: more has come
	body    *spool
	visit   visit

	mu    sync.Mutex // guards the rest
	hints []relay.Answer
	head  *relay.Answer
	state state
	gone  bool // its client has gone
}

// state is the progress of an answer.
type state int

const (
	coming state = iota
	whole        // all of it has come
	lost         // the process exited before that
)

func newExchange(s *store) *exchange {
	return &exchange{changed: make(chan struct{}, 1), body: newSpool(s)}
}

// signal wakes the request's goroutine.
func (x *exchange) signal() { wake.Signal(x.changed) }

// errUnasked is returned when a process answers a request that it did not receive.
var errUnasked = errors.New("it sent an answer without a request")

// receive handles a frame of the answer. It waits while the client's buffer is full.
func (x *exchange) receive(op relay.Op, frame []byte) error {
	if x == nil {
		return errUnasked
	}
	if op == relay.Piece {
		x.piece(frame)
		return nil
	}

	var a relay.Answer
	if op == relay.Head || op == relay.Info {
		var err error
		if a, err = relay.ParseAnswer(frame); err != nil {
			return err
		}
	}

	x.mu.Lock()
	defer x.mu.Unlock()
	switch {
	case op == relay.Info && x.head == nil:
		x.hints = append(x.hints, a)
	case op == relay.Head && x.head == nil:
		x.head = &a
		x.visit.answered(&a)
	case op == relay.End && x.head != nil:
		x.state = whole
	default:
		return fmt.Errorf("%w: operation %d in an answer", relay.ErrFrame, op)
	}
	return nil
}

// giveUp notes that the client has gone, and reports whether to tell the script now. Under php-fpm a script learns it
// only when it sends something. So one that prints a little, and then does its work, comes to its end.
func (x *exchange) giveUp() (tell bool) {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.gone = true
	return x.head != nil
}

// isUnwanted reports whether giveUp was called.
func (x *exchange) isUnwanted() bool {
	x.mu.Lock()
	defer x.mu.Unlock()
	return x.gone
}

// piece adds to the body as soon as there is space.
func (x *exchange) piece(p []byte) {
	for !x.body.try(p) {
		x.signal() // the buffer is full
		<-x.body.freed
	}
}

// lose notes that the process has exited. The part of the answer that has arrived stays.
func (x *exchange) lose() {
	x.mu.Lock()
	if x.state == coming {
		x.state = lost
	}
	x.mu.Unlock()
	x.signal()
}

// next returns what has arrived since the last call, and the state of the answer. Call it before
// reading the body: if the state is whole, the body is already complete.
func (x *exchange) next() (hints []relay.Answer, head *relay.Answer, s state) {
	x.mu.Lock()
	defer x.mu.Unlock()
	hints, x.hints = x.hints, nil
	return hints, x.head, x.state
}
