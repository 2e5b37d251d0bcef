//go:build php

package phpext

import (
	"log/slog"
	"net/http"
	"os"
	"sync/atomic"
	"time"

	"pogod/internal/link"
	"pogod/internal/wake"
	"pogod/phpext/ext"
	"pogod/phpext/relay"
)

// overdueGrace is how long a script may keep running after it was interrupted for taking too long.
const overdueGrace = 5 * time.Second

// deadline stops a script of pages that keeps its process for too long. Its methods for a worker script are called one
// at a time.
type deadline struct {
	log          *slog.Logger
	finishWithin time.Duration                  // [web] finish_timeout; 0: no limit
	restart      *time.Timer                    // runs while the worker script starts again
	page         atomic.Pointer[relay.Exchange] // that runs; nil: none
}

// afterAnswer is a relay.Config.Overdue.
func (d *deadline) afterAnswer(ended <-chan struct{}) {
	d.interrupt("a script kept running after its answer for longer than [web] finish_timeout, and is interrupted", ended)
}

// ended notes the end of a page or of the worker script, and logs if [web] timeout has caused it.
func (d *deadline) ended() {
	x := d.page.Swap(nil)
	if ext.TimedOut() {
		d.log.Warn("a script ran for longer than [web] timeout, and was interrupted", pageAttrs(x)...)
	}
}

// watch ends the process if [web] timeout has not ended its script. It runs until the process exits.
func (d *deadline) watch() {
	for range time.Tick(overdueGrace / 2) {
		x := d.page.Load()
		if !ext.OverdueFor(overdueGrace) {
			continue
		}

		if x != nil { // first, so that a script that ends now takes no other request
			x.Abandon(http.StatusGatewayTimeout, "The page was stuck beyond [web] timeout. The node's log says where.")
		}
		d.log.Error("a script is stuck beyond [web] timeout: its process exits",
			append(pageAttrs(x), ext.Stack().Attr())...)
		os.Exit(1)
	}
}

// pageAttrs names a page in the log. Without one, a worker script works between two requests.
func pageAttrs(x *relay.Exchange) []any {
	if x == nil {
		return []any{"between_requests", true}
	}
	return requestAttrs(x.Request)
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
