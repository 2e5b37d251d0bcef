package functions

import (
	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/queue"
	"pogod/queue/client"
)

// settleAs answers pogo_queue_release_as and pogo_queue_fail_as.
func (s *Server) settleAs(c *link.Conn, op link.Op, f *link.Fields) error {
	how := client.Settlement{Op: command.Fail, Queue: f.String(), Delivery: f.String()}
	payload := f.Bytes()
	how.Reason = f.String()
	if op == link.ReleaseAs {
		how.Op, how.Delay = command.Release, delayOfMillis(f.Int())
	}
	if err := check(f, how.Delay); err != nil {
		return err
	}

	err := queue.ErrNotHeld
	if how.Queue != "" && how.Delivery != "" {
		err = s.queue.SettleAs(s.ctx, how, payload)
	}
	return c.Answer(int32(client.Code(err)), nil)
}
