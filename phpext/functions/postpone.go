package functions

import (
	"time"

	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/queue"
	"pogod/queue/client"
)

// holdsByName has the values of $hold.
var holdsByName = map[string]command.Holds{
	"": command.HoldsNothing, "group": command.HoldsGroup, "queue": command.HoldsQueue,
}

// postpone answers pogo_queue_postpone.
func (s *Server) postpone(c *link.Conn, f *link.Fields) error {
	name, delivery, delay, hold := f.String(), f.String(), delayOfMillis(f.Int()), f.String()
	if err := check(f, delay); err != nil {
		return err
	}
	holds, known := holdsByName[hold]
	if !known {
		return c.Answer(link.BadArgument, []byte(`hold must be "", "group" or "queue"`))
	}

	err := queue.ErrNotHeld
	if name != "" && delivery != "" {
		err = s.queue.Postpone(s.ctx, name, delivery, delay, holds)
	}
	return c.Answer(int32(client.Code(err)), nil)
}

// pause answers pogo_queue_pause. It counts the queue itself.
func (s *Server) pause(c *link.Conn, f *link.Fields) error {
	name, lasts := f.String(), time.Duration(0)
	if f.More() {
		lasts = delayOfMillis(f.Int())
	}
	if err := check(f, lasts); err != nil {
		return err
	}

	if lasts == 0 {
		return s.answerCount(c, 1, s.queue.Pause(s.ctx, name))
	}
	return s.answerCount(c, 1, s.queue.PauseFor(s.ctx, name, lasts))
}

// delayOfMillis returns -1 for a delay that is out of bounds, which check refuses.
func delayOfMillis(n int64) time.Duration {
	if n < 0 || n > maxDelay.Milliseconds() {
		return -1
	}
	return time.Duration(n) * time.Millisecond
}
