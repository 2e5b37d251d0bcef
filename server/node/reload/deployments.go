package reload

import (
	"context"
	"errors"
	"log/slog"
	"time"

	"pogod/internal/wake"
	"pogod/workers/hosts"
)

// The node reloads PHP when the application asks for it, as with queue:restart. workers/hosts/revision.go decides when.

// RestartKey is the value in which commands leave the restart signal: a word that is new each time, a space,
// and the revision that scripts will report.
const RestartKey = "pogod:restart"

// restartSignalEvery is how often the node looks at RestartKey, in its own state.
const restartSignalEvery = 250 * time.Millisecond

// The pause after a reload that the application has asked for. It doubles while those fail.
const (
	firstRevisionPause   = 500 * time.Millisecond
	longestRevisionPause = 30 * time.Second
)

// deployments reloads the hosts while they are outdated.
type deployments struct {
	hosts     renewable
	lock      *Lock
	log       *slog.Logger
	succeeded func() // is called after each reload
}

// renewable is the part of *hosts.Hosts that deployments needs.
type renewable interface {
	ReadRestartSignal()
	Revised() <-chan struct{}
	Outdated() bool
	Renew(ctx context.Context) error
}

// readRestartSignals runs until life ends.
func (d deployments) readRestartSignals(life context.Context) {
	for wake.OnBeat(life, restartSignalEvery) {
		d.hosts.ReadRestartSignal()
	}
}

// follow runs until life ends.
func (d deployments) follow(life context.Context) {
	for wake.Wait(life, d.hosts.Revised()) {
		for pause := firstRevisionPause; life.Err() == nil && d.hosts.Outdated(); {
			ctx, cancel := context.WithTimeout(life, unattendedWithin)
			err := d.lock.Try(ctx, d.renew) // a reload that runs already may bring the new code
			cancel()

			if err == nil || errors.Is(err, hosts.ErrSuperseded) {
				pause = firstRevisionPause
			} else if d.hosts.Outdated() { // a node that stops needs no new code
				pause = min(2*pause, longestRevisionPause)
				d.log.Error("workers wait for new code, and the reload has failed", "error", err, "pause", pause)
			}
			d.rest(life, pause)
		}
	}
}

func (d deployments) renew(ctx context.Context) error {
	if !d.hosts.Outdated() {
		return nil
	}
	d.log.Info("there is a new revision of the application: starting new PHP hosts")
	if err := d.hosts.Renew(ctx); err != nil {
		return err
	}
	d.succeeded()
	return nil
}

// rest waits for pause. Another restart may bring the fix, so it cuts the wait down to firstRevisionPause.
func (d deployments) rest(life context.Context, pause time.Duration) {
	least, cancelLeast := context.WithTimeout(life, firstRevisionPause)
	defer cancelLeast()
	most, cancelMost := context.WithTimeout(life, pause)
	defer cancelMost()

	<-least.Done()
	wake.Wait(most, d.hosts.Revised())
}
