package front

import (
	"errors"
	"fmt"
	"sync"

	"pogod/internal/wake"
	"pogod/phpext/relay"
)

// exchange is what a PHP process answers to one request. The process's goroutine fills it,
// that of the request empties it.
type exchange struct {
	number  uint64        // of the request on its connection
	changed chan struct{} // holds one signal: more has come
	body    *spool

	mu    sync.Mutex // guards the rest
	hints []relay.Answer
	head  *relay.Answer
	state state
}

// state is how far an answer is.
type state int

const (
	coming state = iota
	whole        // all of it has come
	lost         // the process has ended before that
)

func newExchange(s *store) *exchange {
	return &exchange{changed: make(chan struct{}, 1), body: newSpool(s)}
}

// signal wakes the request's goroutine.
func (x *exchange) signal() { wake.Signal(x.changed) }

// errUnasked is returned when a process answers a request that it has not got.
var errUnasked = errors.New("it answers what nobody has asked")

// receive takes a frame of the answer. It waits while the client has too much to take.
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
	case op == relay.End && x.head != nil:
		x.state = whole
	default:
		return fmt.Errorf("%w: operation %d in an answer", relay.ErrFrame, op)
	}
	return nil
}

// piece adds to the body as soon as there is space.
func (x *exchange) piece(p []byte) {
	for !x.body.try(p) {
		x.signal() // there is a lot to be taken
		<-x.body.freed
	}
}

// lose says that the process has ended. What came of the answer stays.
func (x *exchange) lose() {
	x.mu.Lock()
	if x.state == coming {
		x.state = lost
	}
	x.mu.Unlock()
	x.signal()
}

// next returns what came since it was called last, and how far the answer was before the
// body was looked at: what is not in the body when the answer is whole never comes.
func (x *exchange) next() (hints []relay.Answer, head *relay.Answer, s state) {
	x.mu.Lock()
	defer x.mu.Unlock()
	hints, x.hints = x.hints, nil
	return hints, x.head, x.state
}
