package front

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"path"
	"sync"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"pogod/internal/certificate"
	"pogod/internal/link"
	"pogod/internal/wake"
	"pogod/phpext/relay"
	"pogod/server/web"
)

// ErrNodeGone is returned by Run when the control connection has ended. The process must exit at
// once.
var ErrNodeGone = errors.New("front: the node has gone")

// maxUnsent is how many unsent bytes of an answer the kernel may buffer. By default it buffers
// megabytes, and a slow client would look like one that hangs.
const maxUnsent = 128 << 10

// Run serves the pages and files that spec.Web describes to the clients of ln, until its node tells
// it to stop. It finds PHP processes as they start.
//
// It returns nil when the node has said Drain or Retire and all clients have gone;
// ErrNodeGone when the control connection ended; ctx's error when ctx ended; or what went
// wrong at the start.
func Run(ctx context.Context, spec link.HostSpec, ln net.Listener, log *slog.Logger) error {
	if spec.Web == nil || spec.Web.Pages == "" || ln == nil {
		return fmt.Errorf("host %q: it needs a listener, and the socket of the PHP processes", spec.Name)
	}
	if err := prepare(ln); err != nil {
		return err
	}
	set, err := web.RulesOf(spec.Web)
	if err != nil {
		return err
	}
	var cert certificate.Source
	if len(spec.Web.Domains) > 0 {
		cert = certificate.ForDomains(spec.Web.DomainsDir, spec.Web.Domains, log)
	} else if spec.Web.Cert != "" {
		if cert, err = certificate.Load("the web server", spec.Web.Cert, spec.Web.Key, log); err != nil {
			return err
		}
	}

	node, err := link.Dial(ctx, spec.Socket, link.RoleHost, spec.Name)
	if err != nil {
		return err
	}
	defer node.Close()

	pages := NewPages(spec.Web.Pages, spec.Web.Temp, log)
	pages.store.keepWithin(spec.Web.BufferBytes)
	pages.accel, pages.visitorBytes = web.NewAccel(spec.Web.AccelRedirect, log), spec.Web.MaxVisitorBytes
	pages.accel.OwnFiles = spec.Web.OwnFiles
	pages.finish = cmp.Or(time.Duration(spec.Web.FinishSeconds*float64(time.Second)), pages.finish)
	pages.index = path.Clean("/" + spec.Web.Index)
	c := newControl(node, log, newSite(spec.Web, set, pages))
	life, end := context.WithCancelCause(ctx)
	defer end(nil)
	go func() { // ended by node.Close
		c.receive()
		end(ErrNodeGone)
	}()
	if err := node.Send(link.Request(nil, link.Ready).String("")); err != nil {
		return ErrNodeGone
	}

	select {
	case <-c.begin:
		c.hub = newHub(life, spec.Web.Hub)
		c.serve(life, ln, cert)
		c.hub.wait(c.last, life.Done())
	case <-c.retire:
		pages.Close()
	case <-life.Done():
		pages.Close()
	}
	return cmp.Or(ctx.Err(), context.Cause(life))
}

// prepare sets what a listener and the connections that it accepts need.
func prepare(ln net.Listener) error {
	conn, ok := ln.(syscall.Conn)
	if !ok {
		return nil
	}
	limitUnsent(conn, maxUnsent)
	return relay.Share(conn)
}

// limitUnsent sets how many unsent bytes the kernel buffers. 0 means the default.
func limitUnsent(socket syscall.Conn, most int) {
	_ = link.WithDescriptor(socket, func(fd int) error { // a unix socket has no such limit, a closed one needs none
		return unix.SetsockoptInt(fd, unix.IPPROTO_TCP, unix.TCP_NOTSENT_LOWAT, most)
	})
}

// serve answers clients until the node tells it to stop, and returns when the last has gone. When
// life ends it cuts them off.
func (c *control) serve(life context.Context, ln net.Listener, cert certificate.Source) {
	pages := c.site.pages
	stop := make(chan struct{})
	var reporting, writing sync.WaitGroup
	writing.Go(func() { c.write(stop) })
	defer func() {
		pages.Close()
		c.sendTallies(pages)
		close(stop)
		writing.Wait()
	}()

	quiet := make(chan struct{})
	reporting.Go(func() { c.report(pages, quiet) })
	reporting.Go(func() { c.tally(pages, quiet) })
	defer reporting.Wait()
	defer close(quiet)

	handler, end := c.logged(pages.store.paced(c.hub.before(c.site.handler())), c.site.spec.AccessLog)
	defer end()
	if spec := c.site.spec; len(spec.TrustedProxies) > 0 {
		handler = web.NewProxies(handler, web.Trust{
			Proxies: spec.TrustedProxies, Host: spec.ForwardedHost, Prefix: spec.ForwardedPrefix,
			HostHint: spec.HostHint, PrefixHint: spec.PrefixHint,
		}, c.log)
	}
	if domains := c.site.spec.Domains; len(domains) > 0 {
		handler = web.OnlyFor(domains, handler)
	}
	srv := web.NewServer(handler, c.log)
	stopCutting := context.AfterFunc(life, func() {
		srv.Close()
		pages.pool.quit()
	})
	defer stopCutting()

	var leaving sync.WaitGroup
	leaving.Go(func() { // ended by Drain, Retire or life
		if wake.Wait(life, c.retire) {
			c.leave(srv, ln, pages)
		}
	})

	serve := func() error { return srv.Serve(ln) }
	if cert != nil {
		serve = func() error { return srv.ServeTLS(ln, cert) }
	}
	if err := serve(); !errors.Is(err, http.ErrServerClosed) && !errors.Is(err, net.ErrClosed) {
		c.log.Error("pages are no longer served", "error", err)
	}
	leaving.Wait()
}

// leave returns when the last client has gone. The node decides how long requests may take.
func (c *control) leave(srv *web.Server, ln net.Listener, pages *Pages) {
	ctx, left := context.WithCancel(context.Background())
	var watching sync.WaitGroup
	defer watching.Wait()
	defer left()
	watching.Go(func() { // ended by left
		if !wake.Closed(c.last) {
			pages.pool.leave()
		}
		if wake.Wait(ctx, c.last) {
			pages.pool.last()
		}
	})
	srv.Leave(ln, c.last, c.hurry)

	for !pages.visitors.none() { // a request of HTTP/2 outlives its connection
		time.Sleep(turn)
	}
}

// logged logs the requests to a file, or sends the lines to the node. end writes the last lines. No
// request may be in progress then.
func (c *control) logged(h http.Handler, to string) (logged http.Handler, end func()) {
	switch to {
	case "":
		return h, func() {}
	case link.AccessToNode:
		a := web.NewAccessLog(h, func(lines []byte) error {
			return c.send(link.Request(nil, link.Access).Bytes(lines))
		}, c.log)
		return a, a.Close
	}

	f, err := web.OpenLogFile(to)
	if err != nil {
		c.log.Error("pages are served without their access log", "error", err)
		return h, func() {}
	}
	a := web.NewAccessLog(h, f.Append, c.log)
	return a, func() {
		a.Close()
		_ = f.Close() // nothing is buffered
	}
}
