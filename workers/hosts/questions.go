package hosts

import (
	"context"
	"encoding/json"
	"errors"
	"sync"
	"time"

	"pogod/internal/link"
)

// replyWithin is how long a host has for a reply.
const replyWithin = 3 * time.Second

// ErrSilent is returned when a host does not reply to a question.
var ErrSilent = errors.New("its PHP process does not answer")

// questions are those that one host has not replied to. A question stays after its caller has gone. So a frozen host
// gets only a few, and its socket never fills.
type questions struct {
	mu   sync.Mutex            // guards the rest
	last int64                 // number of the last question
	open map[int64]chan []byte // at most link.MaxQuestions; each has room for its reply
}

// add returns a new question's number, and where its reply comes. That is nil if too many are open.
func (q *questions) add() (number int64, reply chan []byte) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if len(q.open) >= link.MaxQuestions {
		return 0, nil
	}

	if q.open == nil {
		q.open = map[int64]chan []byte{}
	}
	q.last++
	q.open[q.last] = make(chan []byte, 1)
	return q.last, q.open[q.last]
}

func (q *questions) replied(number int64, text []byte) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if reply := q.open[number]; reply != nil {
		reply <- text
		delete(q.open, number)
	}
}

// Asker asks the hosts what their scripts do.
type Asker struct{ Hosts *Hosts }

// IsHost reports whether the process is a host that runs.
func (a Asker) IsHost(pid int) bool {
	x, _ := a.find(pid)
	return x != nil
}

// Stack asks for the stack of an attempt, or with lease 0 of a script that is in none. It fails with ErrSilent.
func (a Asker) Stack(ctx context.Context, pid int, lease uint64) (reply link.StackReply, err error) {
	err = a.ask(ctx, pid, &reply, func(number int64) link.Builder {
		return link.Request(nil, link.AskStack).Int(number).Int(int64(lease))
	})
	return reply, err
}

// LockingSince asks when the page that runs first asked for a lock, as the time since the machine's boot. It is 0 if
// it has not asked, or if none runs. It fails with ErrSilent.
func (a Asker) LockingSince(ctx context.Context, pid int) (since time.Duration, err error) {
	err = a.ask(ctx, pid, &since, func(number int64) link.Builder {
		return link.Request(nil, link.AskLocking).Int(number)
	})
	return since, err
}

// find returns a host that runs, or nil. control is nil until the host is ready.
func (a Asker) find(pid int) (x *host, control *link.Conn) {
	a.Hosts.mu.Lock()
	defer a.Hosts.mu.Unlock()
	x = a.Hosts.byPID[pid]
	if x == nil || x.exit != nil {
		return nil, nil
	}
	return x, x.control
}

func (a Asker) ask(ctx context.Context, pid int, into any, question func(number int64) link.Builder) error {
	x, control := a.find(pid)
	if control == nil {
		return ErrSilent
	}
	number, reply := x.questions.add()
	if reply == nil || control.Send(question(number)) != nil {
		return ErrSilent
	}

	ctx, cancel := context.WithTimeout(ctx, replyWithin)
	defer cancel()
	select {
	case text := <-reply:
		return json.Unmarshal(text, into)
	case <-x.over:
	case <-ctx.Done():
	}
	return ErrSilent
}

// reply handles a host's Reply.
func (a Asker) reply(c *link.Conn, f *link.Fields) error {
	number, text := f.Int(), f.String()
	if err := f.Done(); err != nil {
		return err
	}
	if x, _ := a.find(c.Peer.PID); x != nil {
		x.questions.replied(number, []byte(text))
	}
	return nil
}
