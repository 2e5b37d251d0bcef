package functions

import (
	"errors"
	"time"
	"unicode/utf8"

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

// pause answers pogo_queue_pause. It counts the queue itself, or the name.
func (s *Server) pause(c *link.Conn, f *link.Fields) error {
	name, lasts := f.String(), time.Duration(0)
	if f.More() {
		lasts = delayOfMillis(f.Int())
	}
	if lasts >= 0 && f.More() {
		return s.onJobName(c, f, func(jobName string) error { return s.queue.PauseName(s.ctx, name, jobName, lasts) })
	}
	if err := check(f, lasts); err != nil {
		return err
	}

	if lasts == 0 {
		return s.answerCount(c, 1, s.queue.Pause(s.ctx, name))
	}
	return s.answerCount(c, 1, s.queue.PauseFor(s.ctx, name, lasts))
}

// resume answers pogo_queue_resume, and counts as pause does.
func (s *Server) resume(c *link.Conn, f *link.Fields) error {
	name := f.String()
	if f.More() {
		return s.onJobName(c, f, func(jobName string) error { return s.queue.ResumeName(s.ctx, name, jobName) })
	}
	if err := f.Done(); err != nil {
		return err
	}
	return s.answerCount(c, 1, s.queue.Resume(s.ctx, name))
}

// onJobName answers a pause or a resume whose last field is the name of some jobs.
func (s *Server) onJobName(c *link.Conn, f *link.Fields, change func(jobName string) error) error {
	jobName := f.String()
	if err := f.Done(); err != nil {
		return err
	}
	if !utf8.ValidString(jobName) {
		return c.Answer(link.BadArgument, []byte("a job's name is UTF-8"))
	}

	err := change(jobName)
	if errors.Is(err, client.ErrJobName) {
		return c.Answer(link.BadArgument, []byte(err.Error()))
	}
	return s.answerCount(c, 1, err)
}

// delayOfMillis returns -1 for a delay that is out of bounds, which check refuses.
func delayOfMillis(n int64) time.Duration {
	if n < 0 || n > maxDelay.Milliseconds() {
		return -1
	}
	return time.Duration(n) * time.Millisecond
}
