package functions

import (
	"context"
	"errors"

	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/kv"
)

// pogo_lock_acquire runs beside the goroutine of its connection, which must go on reading: only so does the node
// notice that the caller has gone, or has cancelled it.

// acquisition is a connection's last LockAcquire. It is that connection's State.
type acquisition struct {
	waits  bool
	cancel context.CancelCauseFunc
	done   chan struct{} // closed when it is answered
	grant  *kv.Grant     // the lock that its answer has granted, or nil; read it after done
}

var errAbandoned = errors.New("the caller has stopped waiting for the lock")

func (s *Server) acquire(c *link.Conn, f *link.Fields) error {
	r := kv.Request{Name: f.String(), Owner: f.String(), TTL: millis(f.Int()), Wait: millis(f.Int())}
	tied := f.Int() != 0
	r.Origin = s.origin(c, f)
	if err := f.Done(); err != nil {
		return err
	}
	endAcquire(c, errAbandoned) // the last one has its answer, unless the client breaks the protocol
	if s.Taker != nil {
		r.Origin.Taker = s.Taker(c, r.Origin.Kind)
	}

	caller := s.ctx
	if tied {
		if handling := s.runners.Handling(c); handling != nil {
			caller, r.Tie = handling, handling
		}
	}
	ctx, cancel := context.WithCancelCause(caller)
	a := &acquisition{waits: r.Wait > 0, cancel: cancel, done: make(chan struct{})}
	c.State = a

	go func() { // at most one for each connection; ended by its wait, or by endAcquire
		defer close(a.done)
		defer cancel(nil)
		a.grant = s.grant(ctx, c, r)
	}()
	return nil
}

// grant takes a lock and answers. It returns the lock if the caller was told that it has it.
func (s *Server) grant(ctx context.Context, c *link.Conn, r kv.Request) *kv.Grant {
	g, err := s.KV.Acquire(ctx, r)
	if !kv.Decided(err) && ctx.Err() != nil {
		err = context.Cause(ctx) // the outcome is known: KV gives back what it may have taken
	}

	unheard := s.answerKV(c, g.Acquired(err), err) != nil
	switch {
	case err != nil:
		return nil
	case unheard:
		s.KV.GiveBack(g)
		return nil
	}
	return &g
}

// abandonAcquire cancels the last acquire. Its caller ignores the answer, even one that is on its way already.
func (s *Server) abandonAcquire(c *link.Conn, f *link.Fields) error {
	if err := f.Done(); err != nil {
		return err
	}
	if g := endAcquire(c, errAbandoned); g != nil {
		s.KV.GiveBack(*g)
	}
	return nil
}

// closeAcquire is for a connection that is no longer read. If the node stops, its peer still listens: a call that does
// not wait gets its real answer, and one that waits gets code 4.
func (s *Server) closeAcquire(c *link.Conn) {
	if a, ok := c.State.(*acquisition); ok && !a.waits {
		select {
		case <-a.done:
		case <-s.ctx.Done():
		}
	}
	endAcquire(c, command.ErrClosed)
}

// endAcquire cancels a connection's last acquire, waits for its answer, and forgets it. It returns what that granted.
func endAcquire(c *link.Conn, why error) *kv.Grant {
	a, ok := c.State.(*acquisition)
	if !ok {
		return nil
	}
	c.State = nil
	a.cancel(why)
	<-a.done
	return a.grant
}
