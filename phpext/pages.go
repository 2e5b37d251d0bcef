//go:build php

package phpext

import (
	"context"
	"errors"
	"io"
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

// pages runs the scripts of pages: an ext.Pages.
type pages struct {
	root   string
	index  string
	worker *webWorker // nil: each request runs the script that it names
	usual  usualVariables
	slow   *slowPages
	log    *slog.Logger
	site   *frankenphp.Server // the root, and the logger of PHP's messages

	server   *relay.Server
	deadline *deadline
	begin    <-chan struct{} // closed when the node has said Begin
	leave    <-chan struct{} // closed when it has told the host to leave
	left     chan struct{}   // closed when the worker script has ended for the last time
	inbox    *inbox
	current  *relay.Exchange // the last request, until the process is free again
}

// pages answers requests from the listener that it shares with other hosts. DESIGN.md has the states of the process.
func (h *host) pages(ctx context.Context, ln net.Listener) error {
	p, err := h.newPages(ln)
	if err != nil {
		return err
	}

	h.gate.Open() // a page worker asks FrankenPHP for work, not the node
	ext.TakePages(p)
	ext.UseRoot(p.root)
	ext.UsePageTimeout(h.spec.PageTime)
	go p.deadline.watch() // ended with the process
	if p.worker != nil {
		return h.workerPages(ctx, p)
	}

	if err := startPHP(h.log); err != nil {
		return err
	}
	if begin, err := h.ready(); !begin {
		return err
	}
	select {
	case <-p.server.Done():
		return p.server.Err()
	case <-h.gone:
		return ErrNodeGone
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (h *host) newPages(ln net.Listener) (_ *pages, err error) {
	shared, ok := ln.(*net.UnixListener)
	if !ok {
		return nil, errors.New("requests for pages need a unix socket")
	}

	spec := h.spec.Pages
	finishWithin := time.Duration(spec.FinishSeconds * float64(time.Second))
	p := &pages{
		root: spec.Root, index: path.Clean("/" + spec.Index), log: h.log,
		slow: h.watchPages(), deadline: &deadline{log: h.log, finishWithin: finishWithin},
		begin: h.begin, leave: h.leave, left: make(chan struct{}),
	}
	if spec.Worker != "" {
		p.worker = newWebWorker(spec.Worker)
	}
	if p.site, err = frankenphp.NewServer(p.root, frankenphp.WithServerLogger(slog.New(pageMessages))); err != nil {
		return nil, err
	}

	cfg := relay.Config{Generation: spec.Generation, TellsPID: spec.TellsPID, Log: h.log}
	if !h.spec.PageTime.CoversFinish {
		cfg.FinishTimeout, cfg.Overdue = finishWithin, p.deadline.afterAnswer
	}
	p.server, err = relay.NewServer(shared, cfg, h.leave)
	return p, err
}

// workerPages runs the worker script until it has ended for the last time.
func (h *host) workerPages(ctx context.Context, p *pages) error {
	if err := p.worker.exists(); err != nil {
		return err
	}
	ext.UsePageWorker()
	if err := startPHP(h.log, p.worker.options(h.spec.App)...); err != nil {
		if p.worker.hasFailed() {
			h.out.send(p.worker.figures())
			return p.worker.failure()
		}
		return err
	}
	if _, err := h.ready(); err != nil { // a script that must leave before it has begun gets false too
		return err
	}

	for {
		select {
		case <-p.worker.changed:
			h.out.send(p.worker.figures())
		case <-p.worker.down: // the node starts another process, after a pause if needed
			h.out.send(p.worker.figures())
			return p.worker.failure()
		case <-p.left:
			h.out.send(p.worker.figures())
			return p.serverErr()
		case <-h.gone:
			return ErrNodeGone
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// serverErr is the error of the listener, if that has ended the server.
func (p *pages) serverErr() error {
	if !wake.Closed(p.server.Done()) {
		return nil
	}
	return p.server.Err()
}

// TakeFirst implements ext.Pages.
func (p *pages) TakeFirst(thread int) {
	if p.inbox == nil {
		p.inbox = newInbox(thread, p.site)
	}
	p.deadline.met()

	go func() { // ended by a request, or with the process
		select {
		case <-p.begin:
		case <-p.leave:
		}
		p.Take()
	}()
}

// Take implements ext.Pages. If the server has ended, a worker script gets false. In classic mode PHP then gets
// nothing, and waits until the process exits.
func (p *pages) Take() {
	p.free()
	for x := p.server.Next(); x != nil; x = p.server.Next() {
		if p.start(x) {
			return
		}
	}

	if p.worker != nil {
		p.endLoop()
	}
}

// free tells the front that the process is ready for another request, if it has had one.
func (p *pages) free() {
	if p.current != nil {
		p.current.Free(ext.Outcome())
		p.current = nil
	}
}

// endLoop makes frankenphp_handle_request return false. Only a request wakes it, so it gets one that does not run.
func (p *pages) endLoop() {
	p.deadline.leaves()
	ext.SetVariables(nil)
	ext.EndPages()

	wakes := &http.Request{Method: http.MethodGet, URL: &url.URL{Path: p.index}}
	if err := p.inbox.put(nil, wakes, frankenphp.WithWorkerName(webWorkerName)); err != nil {
		p.log.Error("the worker script could not be told to end", "error", err)
	}
}

// start gives a request to its script, or to the worker as if it were that script. If no script can run, it answers.
func (p *pages) start(x *relay.Exchange) (started bool) {
	which, err := p.scriptOption(x.Script)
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

	p.current = x // PHP's thread may use it as soon as it has the request
	p.setVariables(r, x.Script, x.PathInfo)
	p.slow.begin(r)
	p.deadline.page.Store(x)
	err = p.inbox.put(x, &run, which, frankenphp.WithOriginalRequest(r))
	if err != nil {
		p.current = nil
		p.slow.end()
		p.deadline.ended()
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

// ReadBody implements ext.Pages.
func (p *pages) ReadBody(into []byte) int {
	n, _ := io.ReadFull(p.current.Request.Body, into) // PHP knows only that a body has ended
	return n
}

// Answered implements ext.Pages.
func (p *pages) Answered() {
	p.slow.end()
	p.current.End(ext.Outcome())
}

// Ended implements ext.Pages. The process is free only when PHP asks again. In classic mode it does so at once, so
// one write says both.
func (p *pages) Ended() {
	p.slow.end()
	p.deadline.ended()
	if p.worker != nil {
		p.current.Close(ext.Outcome())
	} else {
		p.free()
	}
}

// WorkerEnded implements ext.Pages.
func (p *pages) WorkerEnded() {
	p.deadline.ended()
	if !p.worker.started.Load() { // frankenphp.Init fails, and waits for this thread
		return
	}
	if !wake.Closed(p.leave) && !wake.Closed(p.server.Done()) {
		p.deadline.restarts()
		return
	}

	p.free() // it says Leaving first, so no request follows
	close(p.left)
	select {} // the process exits
}

// pageMessages passes what PHP logs for pages (warnings, error_log) to the node's log, with its level.
var pageMessages = slog.NewJSONHandler(os.Stderr, nil)

// noValue keeps a header out of an answer, unless the page sets it.
var noValue = []string{}

// scriptOption tells FrankenPHP what runs a request for that script.
func (p *pages) scriptOption(script string) (frankenphp.RequestOption, error) {
	if p.worker != nil {
		return frankenphp.WithWorkerName(webWorkerName), nil
	}

	split := ".php"
	if !strings.HasSuffix(script, split) || strings.Index(strings.ToLower(script), split)+len(split) != len(script) {
		split = script // FrankenPHP looks for the first occurrence
	}
	return frankenphp.WithRequestSplitPath([]string{split})
}
