//go:build php

package phpext

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"net/http"
	"net/url"
	"os"
	"path"
	"strings"
	"time"

	"github.com/dunglas/frankenphp"

	"pogod/internal/wake"
	"pogod/phpext/ext"
	"pogod/phpext/relay"
)

// overdueGrace is how long a script may keep running after it was interrupted for exceeding finish_timeout.
const overdueGrace = 5 * time.Second

// pages runs the scripts of pages: a relay.Handler.
type pages struct {
	root   string
	index  string
	worker *webWorker // nil: each request runs the script that it names
	usual  usualVariables
	ends   *ext.PageEnds
	slow   *slowPages
	log    *slog.Logger

	messages *slog.Logger // PHP's
}

// pages answers requests from the listener that it shares with other hosts.
func (h *host) pages(ctx context.Context, ln net.Listener) error {
	spec := h.spec.Pages
	shared, ok := ln.(*net.UnixListener)
	if !ok {
		return errors.New("requests for pages need a unix socket")
	}

	ends, err := ext.NewPageEnds()
	if err != nil {
		return err
	}
	p := &pages{root: spec.Root, index: path.Clean("/" + spec.Index), ends: ends, log: h.log}
	p.messages = slog.New(pageMessages)
	p.slow = h.watchPages()

	h.gate.Open() // a page worker asks FrankenPHP for work, not the node
	var options []frankenphp.Option
	var changed, failed <-chan struct{} // in classic mode nothing ever comes
	if spec.Worker != "" {
		p.worker = newWebWorker(spec.Worker)
		if err := p.worker.exists(); err != nil {
			return err
		}
		ext.UsePageWorker()
		options = p.worker.options(h.spec.App)
		changed, failed = p.worker.changed, p.worker.down
	}
	if err := startPHP(h.log, options...); err != nil {
		if p.worker != nil && p.worker.hasFailed() {
			h.out.send(p.worker.figures())
			return p.worker.failure()
		}
		return err
	}

	if begin, err := h.ready(); !begin {
		return err
	}

	served := make(chan error, 1)
	go func() { // ended by Retire or Drain, or with the process
		served <- relay.Serve(shared, relay.Config{
			Handler: p, Generation: spec.Generation, TellsPID: spec.TellsPID, Log: h.log,
			FinishTimeout: time.Duration(spec.FinishSeconds * float64(time.Second)), Overdue: p.overdue,
		}, h.leave)
	}()

	for {
		select {
		case err := <-served:
			return err
		case <-changed:
			h.out.send(p.worker.figures())
		case <-failed: // the node starts another process, after a pause if needed
			h.out.send(p.worker.figures())
			return p.worker.failure()
		case <-h.gone:
			return ErrNodeGone
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// overdue interrupts a script that has run too long after its answer. If that fails, the process exits.
func (p *pages) overdue(ended <-chan struct{}) {
	p.log.Warn("a script kept running after its answer for longer than [web] finish_timeout, and is interrupted")
	ext.StopScript()
	time.AfterFunc(overdueGrace, func() { // it runs once, if the process is still there
		if !wake.Closed(ended) { // otherwise another request may be running by now
			p.log.Error("the interrupted script is stuck: its process exits")
			os.Exit(1)
		}
	})
}

// ServePage implements relay.Handler: it answers the request with a script, or with the worker
// as if it were that script.
func (p *pages) ServePage(w http.ResponseWriter, r *http.Request, script, pathInfo string) (ended <-chan struct{}) {
	opts, err := p.options(script)
	if err != nil { // a name with bytes over 127 that has .php elsewhere than only at its end
		http.Error(w, "404 not found", http.StatusNotFound)
		return nil
	}

	run := *r
	query, _, _ := strings.Cut(r.URL.RawQuery, "#") // a fragment is no part of the query
	run.URL = &url.URL{Path: script + pathInfo, RawQuery: query}
	run.Header = passed(r.Header)
	w.Header()["Server"] = noValue       // else FrankenPHP names itself
	w.Header()["Content-Type"] = noValue // else Go guesses one for a page that sends none
	fr, err := frankenphp.NewRequestWithContext(&run, append(opts,
		frankenphp.WithRequestResolvedDocumentRoot(p.root),
		frankenphp.WithOriginalRequest(r),
		frankenphp.WithRequestLogger(p.messages),
	)...)
	if err == nil {
		p.setVariables(r, script, pathInfo)
		p.ends.Begins()
		ext.OpenOutcome()
		p.slow.begin(r)
		err = frankenphp.ServeHTTP(w, fr)
		p.slow.end()
		relay.Describe(w, ext.Outcome())
	}

	var answered frankenphp.ErrRejected
	switch {
	case errors.As(err, &answered):
		p.log.Warn("a request was refused", "path", r.URL.Path, "error", err)
		relay.Describe(w, relay.Outcome{Error: err.Error()})
		return nil
	case err != nil:
		p.log.Warn("a page could not be run", "script", script, "error", err)
		relay.Describe(w, relay.Outcome{Error: err.Error()})
		http.Error(w, "500 internal server error", http.StatusInternalServerError)
		return nil
	}
	return p.ends.Wait()
}

// pageMessages passes what PHP logs for pages (warnings, error_log) to the node's log, with its level.
var pageMessages = slog.NewJSONHandler(os.Stderr, nil)

// noValue keeps a header out of an answer, unless the page sets it.
var noValue = []string{}

// options are those of a request for FrankenPHP that depend on the script.
func (p *pages) options(script string) ([]frankenphp.RequestOption, error) {
	opts := make([]frankenphp.RequestOption, 0, 6)
	if p.worker != nil {
		return append(opts, frankenphp.WithWorkerName(webWorkerName)), nil
	}

	split := ".php"
	if !strings.HasSuffix(script, split) || strings.Index(strings.ToLower(script), split)+len(split) != len(script) {
		split = script // FrankenPHP looks for the first occurrence
	}
	opt, err := frankenphp.WithRequestSplitPath([]string{split})
	return append(opts, opt), err
}
