package notices

import (
	"context"
	"time"

	"pogod/internal/wake"
	"pogod/server/config"
)

// outOfTouchAfter is how long a node may be unable to check for incidents before it starts afresh.
const outOfTouchAfter = time.Minute

// Node is the running node on which a Watcher checks.
type Node struct {
	Rules   func() *config.Notices
	InTouch func() bool                 // it keeps up with its cluster, and does not shut down
	CatchUp func(context.Context) error // waits until it has the leader's state
	Now     func() *time.Time           // cluster time; nil: not known yet
}

// Run checks for incidents until life ends.
func (w *Watcher) Run(life context.Context, n Node) {
	var checked, warned time.Time
	for wake.Wait(life, time.After(Interval(n.Rules()))) {
		if !n.InTouch() {
			continue
		}
		if time.Since(checked) > outOfTouchAfter {
			if n.CatchUp(life) != nil { // otherwise old failures would look new
				continue
			}
			w.Forget()
		}
		now := n.Now()
		if now == nil {
			continue
		}

		checked = time.Now()
		err := w.Check(life, n.Rules(), *now)
		if err != nil && life.Err() == nil && time.Since(warned) > time.Minute {
			warned = time.Now()
			w.cfg.Log.Warn("notices are held up, and will be tried again", "error", err)
		}
	}
}
