package functions

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/queue"
)

// Bounds of a Reserve. The extension throws ValueError for a longer wait.
const (
	maxReserveWait   = 24 * time.Hour
	maxReserveQueues = 64 // their names are joined into the name of a worker
)

// reserve answers pogo_queue_watch and the kinds of pogo_queue_reserve, at once or when there is a job.
func (s *Server) reserve(c *link.Conn, op link.Op, f *link.Fields) error {
	names := f.String()
	var millis, most, inCluster int64
	if op == link.ReserveAhead {
		inCluster = f.Int()
	} else {
		millis = f.Int()
	}
	if op == link.ReserveMany {
		if most = f.Int(); most < 1 || most > command.MaxRecords {
			return fmt.Errorf("%w: a call for %d jobs", link.ErrFrame, most)
		}
	}
	if err := f.Done(); err != nil {
		return err
	}
	wait := time.Duration(millis) * time.Millisecond
	if millis < 0 || millis > maxReserveWait.Milliseconds() {
		return fmt.Errorf("%w: a wait below 0 or over a day", link.ErrFrame)
	}

	var queues []string
	for name := range strings.SplitSeq(names, "\n") {
		if !slices.Contains(queues, name) {
			queues = append(queues, name)
		}
		if len(queues) > maxReserveQueues {
			why := fmt.Appendf(nil, "must name at most %d queues", maxReserveQueues)
			return c.Answer(int32(command.UnknownQueue), why)
		}
	}

	switch err := s.queue.Reservable(s.ctx, queues); {
	case err == nil && op == link.Watch:
		return s.runners.Watch(c, queues, wait)
	case err == nil && op == link.ReserveAhead:
		return s.runners.ReserveAhead(c, queues, inCluster != 0)
	case err == nil:
		return s.runners.Reserve(c, queues, wait, int(most))
	case errors.Is(err, queue.ErrInvalidName):
		return c.Answer(int32(command.UnknownQueue), []byte("must name queues: "+err.Error()))
	case errors.Is(err, queue.ErrUnknownQueue):
		return c.Answer(int32(command.UnknownQueue), []byte("must name queues that are declared: "+err.Error()))
	default:
		return c.Answer(0, []byte("null")) // this node lags behind its own writes, or is shutting down
	}
}
