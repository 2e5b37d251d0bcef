package functions

import (
	"time"

	"pogod/internal/link"
)

// Tasks hands dispatched tasks to the processes that run them. *tasks.Dispatch implements it.
type Tasks interface {
	Sizes() []link.PoolSize
	Dispatch(c *link.Conn, handle int64, pool string, message []byte) error
	Await(c *link.Conn, handle int64, timeout time.Duration) error
	CallOff(c *link.Conn)
	Abandon(c *link.Conn)
	NextTask(c *link.Conn, pool string, task uint64, outcome link.Outcome, result []byte) error
	TaskEnded(c *link.Conn, pool string, task uint64, outcome link.Outcome, result []byte, status int64) error
	Closed(c *link.Conn)
}

// Greeting implements link.Greeter: it names the pools.
func (s *Server) Greeting() []byte {
	return link.AppendGreeting(nil, s.tasks.Sizes())
}

// task serves the operations of dispatch.
func (s *Server) task(c *link.Conn, op link.Op, f *link.Fields) error {
	switch op {
	case link.Dispatch:
		handle, pool, message := f.Int(), f.String(), f.Bytes()
		if err := f.Done(); err != nil {
			return err
		}
		return s.tasks.Dispatch(c, handle, pool, message)

	case link.Await:
		handle, timeout := f.Int(), f.Int()
		if err := f.Done(); err != nil {
			return err
		}
		const most = int64(maxDelay / time.Microsecond)
		return s.tasks.Await(c, handle, time.Duration(min(max(timeout, 0), most))*time.Microsecond)

	case link.Abandon:
		if err := f.Done(); err != nil {
			return err
		}
		s.tasks.Abandon(c)

	case link.NextTask:
		pool, task, outcome, result := f.String(), f.Int(), f.Int(), f.Bytes()
		if err := f.Done(); err != nil {
			return err
		}
		return s.tasks.NextTask(c, pool, uint64(task), link.Outcome(outcome), result)

	case link.TaskEnded:
		pool, task, outcome, result, status := f.String(), f.Int(), f.Int(), f.Bytes(), f.Int()
		if err := f.Done(); err != nil {
			return err
		}
		return s.tasks.TaskEnded(c, pool, uint64(task), link.Outcome(outcome), result, status)
	}
	return nil
}
