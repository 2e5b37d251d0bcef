//go:build php

package phpext

import (
	"log/slog"
	"os"
	"sync/atomic"
	"time"

	"pogod/internal/link"
	"pogod/internal/wake"
	"pogod/phpext/ext"
)

// overdueGrace is how long a script may keep running after it was interrupted for taking too long.
const overdueGrace = 5 * time.Second

// deadline stops a script of pages that keeps its process although no client waits for it. Its methods for a worker
// script are called one at a time.
type deadline struct {
	log          *slog.Logger
	finishWithin time.Duration // [web] finish_timeout; 0: no limit
	restart      *time.Timer   // runs while the worker script starts again
	between      atomic.Bool   // the worker script works between two requests
}

// afterAnswer is a relay.Config.Overdue.
func (d *deadline) afterAnswer(ended <-chan struct{}) {
	d.interrupt("a script kept running after its answer for longer than [web] finish_timeout, and is interrupted", ended)
}

// watchBetween ends the process if the time limit does not end the work between two requests. No client would report
// such a script. It runs until the process exits.
func (d *deadline) watchBetween() {
	wasStuck := false
	for range time.Tick(overdueGrace / 2) {
		isStuck := d.between.Load() && ext.OverTimeLimit()
		if isStuck && wasStuck {
			d.log.Error("the worker script is stuck between two requests beyond max_execution_time: its process exits",
				ext.Stack().Attr())
			os.Exit(1)
		}
		wasStuck = isStuck
	}
}

// leaves limits what a worker script does after frankenphp_handle_request has returned false.
func (d *deadline) leaves() {
	if d.finishWithin == 0 {
		return
	}
	time.AfterFunc(d.finishWithin, func() { // it runs once, if the process is still there
		d.interrupt("the worker script kept running after its loop for longer than [web] finish_timeout, "+
			"and is interrupted", nil)
	})
}

// restarts gives a worker script as long as the node gives its first start. Requests may be waiting for it, and only
// a process that has exited makes the node refuse them.
func (d *deadline) restarts() {
	d.met()
	d.restart = time.AfterFunc(link.ReadyWithin, func() { // stopped by met
		if !ext.Debugged() {
			d.log.Error("the worker script has started again, and does not ask for a request: its process exits",
				"after", link.ReadyWithin.String())
			os.Exit(1)
		}
	})
}

// met says that the script has asked for its first request.
func (d *deadline) met() {
	if d.restart != nil {
		d.restart.Stop()
	}
}

// interrupt stops the script. If ended is not closed soon afterwards, the process exits.
func (d *deadline) interrupt(why string, ended <-chan struct{}) {
	if ext.Debugged() {
		return
	}

	d.log.Warn(why)
	ext.StopScript()
	time.AfterFunc(overdueGrace, func() { // it runs once, if the process is still there
		if !wake.Closed(ended) { // otherwise another request may be running by now
			d.log.Error("the interrupted script is stuck: its process exits")
			os.Exit(1)
		}
	})
}
