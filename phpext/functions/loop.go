package functions

import (
	"fmt"
	"time"

	"pogod/internal/link"
	"pogod/queue"
)

// The limits of a worker's loop. Beyond them the extension throws ValueError and sends nothing.
const (
	maxLoopWait = 24 * time.Hour
	maxRevision = 256 // bytes
	maxForwards = 1000
)

// wait answers pogo_worker_wait and pogo_worker_sleep.
func (s *Server) wait(c *link.Conn, f *link.Fields) error {
	worker, ms, take, unstarted := f.String(), f.Int(), f.Int(), f.Int()
	if err := f.Done(); err != nil {
		return err
	}
	if ms < 0 || ms > maxLoopWait.Milliseconds() {
		return fmt.Errorf("%w: a wait below 0 or over a day", link.ErrFrame)
	}
	return s.runners.Wait(c, worker, time.Duration(ms)*time.Millisecond, take != 0, uint64(unstarted))
}

// acceptTentative answers a script that is about to start a tentative attempt.
func (s *Server) acceptTentative(c *link.Conn, f *link.Fields) error {
	lease := f.Int()
	if err := f.Done(); err != nil {
		return err
	}
	return s.runners.Accept(c, uint64(lease))
}

// keep answers pogo_worker_keep.
func (s *Server) keep(c *link.Conn, f *link.Fields) error {
	lease := f.Int()
	if err := f.Done(); err != nil {
		return err
	}
	return s.runners.Keep(c, uint64(lease))
}

// ackAsync takes the frame of pogo_queue_ack_async, which has no answer.
func (s *Server) ackAsync(c *link.Conn, f *link.Fields) error {
	lease := f.Int()
	if err := f.Done(); err != nil {
		return err
	}
	s.runners.AckAsync(c, uint64(lease))
	return nil
}

// fill answers a script that asks for a batch of jobs.
func (s *Server) fill(c *link.Conn, f *link.Fields) error {
	queues := f.String()
	if err := f.Done(); err != nil {
		return err
	}
	return s.runners.Fill(c, queues)
}

// callOff takes the frame of a script that has stopped waiting for a job or a task. It has no answer.
func (s *Server) callOff(c *link.Conn, f *link.Fields) error {
	if err := f.Done(); err != nil {
		return err
	}
	s.tasks.CallOff(c)
	s.runners.CallOff(c)
	return nil
}

// revision answers pogo_worker_revision.
func (s *Server) revision(c *link.Conn, f *link.Fields) error {
	revision := f.String()
	if err := f.Done(); err != nil {
		return err
	}
	if len(revision) > maxRevision {
		return fmt.Errorf("%w: a revision of %d bytes", link.ErrFrame, len(revision))
	}

	// A guest is no host, and must cause no reload, even if a host has got the id of its process.
	if c.Peer.Guest || s.hosts.Revision(c.Peer.PID, revision) {
		return c.Answer(1, nil)
	}
	return c.Answer(0, nil)
}

// follow answers pogo_worker_follow.
func (s *Server) follow(c *link.Conn, f *link.Fields) error {
	worker, list := f.String(), link.NewFields(f.Bytes())
	if err := f.Done(); err != nil {
		return err
	}

	forwards := map[string]string{}
	for list.More() {
		from, to := list.String(), list.String()
		if !queue.ValidName(from) || !queue.ValidName(to) {
			return fmt.Errorf("%w: a forward that does not name two queues", link.ErrFrame)
		}
		if forwards[from] = to; len(forwards) > maxForwards {
			return fmt.Errorf("%w: more than %d forwards", link.ErrFrame, maxForwards)
		}
	}

	s.runners.Follow(c, worker, forwards)
	return c.Answer(1, nil)
}
