package node

import (
	"context"
	"log/slog"
	"os"
	"time"

	"pogod/internal/wake"
	"pogod/queue"
	"pogod/raftfsm"
	"pogod/server/api"
	"pogod/server/node/reload"
	"pogod/server/node/systemd"
	"pogod/storage"
)

// How often the node reports to a service manager, and how long it asks it to wait.
const (
	pollEvery   = 100 * time.Millisecond // before it is ready
	notifyEvery = 2 * time.Second
	waitFurther = 30 * time.Second // for a node that is not ready yet, but alive
)

// supervisor speaks to the service manager. A message that does not arrive is no reason to stop, and is only logged.
type supervisor struct {
	*systemd.Notifier
	log *slog.Logger
}

func (s supervisor) sent(err error) {
	if err != nil {
		s.log.Debug("the service manager was not notified", "error", err)
	}
}

func (s supervisor) tell(status string)        { s.sent(s.Status(status)) }
func (s supervisor) tellWaiting(status string) { s.sent(s.Waiting(status, waitFurther)) }
func (s supervisor) ping()                     { s.sent(s.Ping()) }

// tellStatus says what the node waits for, when it is ready, and later its status, until life ends.
func (s supervisor) tellStatus(life context.Context, notReady func() error) {
	t := time.NewTicker(pollEvery)
	defer t.Stop()

	var ready bool
	var last string
	var lastSent time.Time
	for {
		status := "serving"
		err := api.WithOutput(notReady())
		if err != nil {
			status = "not ready: " + err.Error()
		}

		switch {
		case !ready && err == nil:
			ready = true
			t.Reset(notifyEvery)
			s.sent(s.Ready(status))
		case !ready && (status != last || time.Since(lastSent) > waitFurther/3):
			s.tellWaiting(status)
			lastSent = time.Now()
		case status != last:
			s.tell(status)
		}
		last = status

		if !wake.Wait(life, t.C) {
			return
		}
	}
}

// pingWhileAlive tells the watchdog that the node is alive, each time that raft's loop and the state machine have both
// answered. A node that hangs sends nothing, and the service manager kills it.
func (s supervisor) pingWhileAlive(life context.Context, group *raftfsm.Group) {
	every := s.Watchdog() / 3
	if every <= 0 {
		return
	}

	ticks := time.Tick(every)
	for {
		// Any answer will do: a follower is alive too. Inspect takes the state's lock.
		_ = group.Raft.VerifyLeader().Error()
		_ = group.FSM.Inspect(func(*queue.Reader, *storage.Tx) error { return nil })
		if life.Err() != nil {
			return
		}
		s.ping()
		if !wake.Wait(life, ticks) {
			return
		}
	}
}

// hangups reports the reloads that signals cause, because the service manager may have sent them.
func (s supervisor) hangups(signals <-chan os.Signal) reload.Hangups {
	return reload.Hangups{
		Signals: signals,
		Begun:   func() { s.sent(s.Reloading("reading the configuration again")) },
		Ended:   func(status string) { s.sent(s.Ready(status)) },
	}
}
