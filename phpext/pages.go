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

// pages runs the scripts of pages: an ext.Pages.
type pages struct {
	root   string
	index  string
	worker *webWorker // nil: each request runs the script that it names
	usual  usualVariables
	slow   *slowPages
	log    *slog.Logger

	messages *slog.Logger // PHP's

	server  *relay.Server
	begun   chan struct{} // closed when the node has said Begin
	inbox   *inbox
	current *relay.Exchange // of the page that runs
}

// pages answers requests from the listener that it shares with other hosts.
func (h *host) pages(ctx context.Context, ln net.Listener) error {
	spec := h.spec.Pages
	shared, ok := ln.(*net.UnixListener)
	if !ok {
		return errors.New("requests for pages need a unix socket")
	}

	p := &pages{root: spec.Root, index: path.Clean("/" + spec.Index), log: h.log, begun: make(chan struct{})}
	p.messages = slog.New(pageMessages)
	p.slow = h.watchPages()

	cfg := relay.Config{
		Generation: spec.Generation, TellsPID: spec.TellsPID, Log: h.log,
		FinishTimeout: time.Duration(spec.FinishSeconds * float64(time.Second)), Overdue: p.overdue,
	}

	h.gate.Open() // a page worker asks FrankenPHP for work, not the node
	var options []frankenphp.Option
	var changed, failed <-chan struct{} // in classic mode nothing ever comes
	if spec.Worker != "" {
		p.worker = newWebWorker(spec.Worker)
		if err := p.worker.exists(); err != nil {
			return err
		}
		ext.UsePageWorker()
		cfg.WaitTimeout = startWithin
		options = p.worker.options(h.spec.App)
		changed, failed = p.worker.changed, p.worker.down
	}
	ext.TakePages(p)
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

	server, err := relay.NewServer(shared, cfg, h.leave)
	if err != nil {
		return err
	}
	p.server = server
	close(p.begun)

	for {
		select {
		case <-server.Done():
			return server.Err()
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

// TakeFirst implements ext.Pages.
func (p *pages) TakeFirst(thread int) {
	if p.inbox == nil {
		p.inbox = newInbox(thread)
	}
	go func() { // ended by a request, or with the process
		<-p.begun
		p.Take()
	}()
}

// Take implements ext.Pages. If the server has ended, PHP gets nothing and waits until the process exits.
func (p *pages) Take() {
	for {
		x := p.server.Next()
		if x == nil || p.start(x) {
			return
		}
	}
}

// start gives a request to its script, or to the worker as if it were that script. If no script can run, it answers.
func (p *pages) start(x *relay.Exchange) (started bool) {
	opts, err := p.options(x.Script)
	if err != nil { // a name with bytes over 127 that has .php elsewhere than only at its end
		http.Error(x, "404 not found", http.StatusNotFound)
		x.Free(relay.Outcome{})
		return false
	}

	r := x.Request
	run := *r
	query, _, _ := strings.Cut(r.URL.RawQuery, "#") // a fragment is no part of the query
	run.URL = &url.URL{Path: x.Script + x.PathInfo, RawQuery: query}
	run.Header = passed(r.Header)
	x.Header()["Content-Type"] = noValue // else Go guesses one for a page that sends none

	p.current = x
	p.setVariables(r, x.Script, x.PathInfo)
	p.slow.begin(r)
	err = p.inbox.put(x, &run, append(opts,
		frankenphp.WithRequestResolvedDocumentRoot(p.root),
		frankenphp.WithOriginalRequest(r),
		frankenphp.WithRequestLogger(p.messages),
	))
	if err != nil {
		p.slow.end()
		p.refuse(x, err)
	}
	return err == nil
}

// refuse ends a request that FrankenPHP has not taken.
func (p *pages) refuse(x *relay.Exchange, err error) {
	var answered frankenphp.ErrRejected
	if errors.As(err, &answered) {
		p.log.Warn("a request was refused", "path", x.Request.URL.Path, "error", err)
	} else {
		p.log.Warn("a page could not be run", "script", x.Script, "error", err)
		http.Error(x, "500 internal server error", http.StatusInternalServerError)
	}
	x.Free(relay.Outcome{Error: err.Error()})
}

// Answered implements ext.Pages.
func (p *pages) Answered() {
	p.slow.end()
	p.current.End(ext.Outcome())
}

// Ended implements ext.Pages.
func (p *pages) Ended() {
	p.slow.end()
	p.current.Free(ext.Outcome())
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
