package admin

import (
	"bytes"
	"cmp"
	"context"
	"runtime/debug"
	"slices"
	"strings"

	"github.com/valyala/fasthttp"

	"pogod/internal/lists"
	"pogod/internal/memory"
	"pogod/internal/numbered"
	"pogod/server/api"
	"pogod/server/call"
)

// incoming is a call, with what only the endpoint needs to know of it.
type incoming struct {
	call.Call // its Route is nil if the path has no route with the request's method

	path     string         // of the routes that match; "": none does
	handlers []call.Handler // of that path
	admitted bool           // the caller may learn which paths exist; only then is the request logged

	forBody, forAnswer memory.Claim

	isRepeat bool          // its path has begun with api.RepeatPrefix
	number   numbered.Call // zero without an api.CallHeader
}

func (c *incoming) isProbe() bool { return c.path == api.Health.Path || c.path == api.Readiness.Path }

// handle answers one request.
func (s *Server) handle(ctx *fasthttp.RequestCtx) {
	c := &incoming{Call: call.Call{HTTP: ctx, OnSocket: s.guard.place != onTCP}}
	defer func() {
		if p := recover(); p != nil { // fasthttp would let it end the node
			s.log.Error("a request to the admin endpoint panicked",
				"path", string(ctx.Path()), "panic", p, "stack", string(debug.Stack()))
			ctx.Response.Reset()
			err := call.Fail(fasthttp.StatusInternalServerError, "this is a bug in pogod: its log has the details")
			writeProblem(ctx, c.withOutcome(err))
		}
	}()

	c.forAnswer = s.budget.For(memory.Answer)
	defer c.freeMemory()
	private(ctx)

	c.isRepeat = cutRepeat(ctx.URI())
	s.router.find(c)
	if err := s.answer(c); err != nil {
		writeProblem(ctx, c.withOutcome(err))
	}
	if c.admitted && c.Who != (call.Caller{}) && c.path != "" {
		audit(s.ctx, s.log, &c.Call)
	}
	if !c.OnSocket { // there it would only cost time
		compress(ctx)
	}
	if !c.OnSocket && c.Route != nil && c.Route.Routine {
		s.reuse.allow(ctx)
	}
}

// answer checks a request and runs its route.
func (s *Server) answer(c *incoming) error {
	header := &c.HTTP.Request.Header
	sender, unknown := s.guard.sender(header)
	if sender.Role > 0 && s.ln != nil && !c.isProbe() {
		if err := c.findRoom(sender.Role); err != nil { // before the body, which may take long
			return err
		}
	}

	var notPassedOn error
	c.Who, notPassedOn = s.guard.passOn(sender, header)
	wrongHost := s.guard.checkHost(c, unknown)

	c.forBody = s.budget.For(memory.Change)
	if c.Route != nil && c.Route.OfWorker {
		c.forBody = s.budget.For(memory.Settle)
	}
	limit := c.bodyLimit(cmp.Or(unknown, notPassedOn, wrongHost))
	if err := cmp.Or(c.readBody(s.ctx, limit), checkFraming(header)); err != nil {
		c.HTTP.SetConnectionClose() // it is not known where the next request begins
		if !c.isOver(limit) || c.Route == nil || limit >= c.Route.MaxBody {
			return err
		}

		// The limit is only so low because of the sender, who must not conclude that the job is too large.
		c.discardBody()
		if wrongHost != nil {
			return wrongHost
		}
		return cmp.Or(s.admit(c, unknown, notPassedOn), err)
	}

	switch {
	case wrongHost != nil:
		return wrongHost
	case c.isProbe():
		return s.dispatch(c)
	case c.isForPage():
		return servePage(c.HTTP)
	}

	if err := s.admit(c, unknown, notPassedOn); err != nil {
		return err
	}
	return s.dispatch(c)
}

// admit refuses a request whose sender may not use its path.
func (s *Server) admit(c *incoming, unknown, notPassedOn error) error {
	// Without a token nobody learns which paths exist.
	if unknown != nil {
		if err := s.guard.refuseUnknown(c, unknown); err != nil {
			return err
		}
	}
	c.admitted = true
	if notPassedOn != nil {
		return notPassedOn
	}
	if c.path == "" {
		return call.Fail(fasthttp.StatusNotFound,
			"there is nothing at this path: ask for /healthz, /readyz, /status, /metrics, %s, %s or %s",
			api.ListQueues.Path, api.ListSchedules.Path, api.ListMembers.Path)
	}
	return s.guard.authorize(c)
}

// dispatch runs the request's handler, or says which methods its path has.
func (s *Server) dispatch(c *incoming) error {
	i := slices.IndexFunc(c.handlers, func(h call.Handler) bool { return h.Route == c.Route })
	if i < 0 {
		methods := lists.Map(c.handlers, func(h call.Handler) string { return h.Route.Method })
		allow := strings.Replace(strings.Join(methods, ", "), "GET", "GET, HEAD", 1)
		c.HTTP.Response.Header.Set("Allow", allow)
		return call.Fail(fasthttp.StatusMethodNotAllowed, "this path allows only %s", allow)
	}
	if err := c.checkChange(); err != nil {
		return err
	}

	var cancel context.CancelFunc
	c.Ctx, cancel = context.WithTimeout(memory.WithAnswer(s.ctx, &c.forAnswer), c.Route.Timeout)
	defer cancel()
	return c.runNumbered(c.handlers[i])
}

// checkChange refuses a change from another site, and one with options that its route would not read.
func (c *incoming) checkChange() error {
	if !c.Route.IsChange() {
		return nil
	}
	switch err := checkCrossSite(&c.HTTP.Request.Header); {
	case err == nil && c.Route.ID == api.RunJob.ID: // its twin for all jobs has filters
		return c.checkNoStrayFilter()
	case err != nil || c.Route.HasBody():
		return err
	}
	return cmp.Or(c.checkNoStrayFilter(), checkNoBody(c.Body))
}

// checkNoStrayFilter refuses a filter in the query of a change that would not read it, such as the deletion of one job.
// Other parameters are ignored there.
func (c *incoming) checkNoStrayFilter() error {
	takesFilters := len(c.Route.Query) > 0 && c.Route.ID != api.DeleteJob.ID
	if takesFilters || !strings.HasPrefix(c.path, api.GetQueue.Path) {
		return nil
	}

	for name := range c.HTTP.QueryArgs().All() {
		if slices.Contains(api.JobFilters, string(name)) || string(name) == "state" {
			return call.BadRequest("this request takes no filter in the query, and would not be limited by %s", name)
		}
	}
	return nil
}

// private tells proxies not to cache an answer, and browsers not to guess its type, frame it or embed it.
func private(ctx *fasthttp.RequestCtx) {
	ctx.Response.Header.Set("Cache-Control", "no-store")
	ctx.Response.Header.Set("X-Content-Type-Options", "nosniff")
	ctx.Response.Header.Set("X-Frame-Options", "DENY")
	ctx.Response.Header.Set("Cross-Origin-Resource-Policy", "same-origin")
}

// checkFraming refuses a request with both Content-Length and Transfer-Encoding, which two
// servers in a row may read differently. fasthttp forgets the first, so it reads the raw headers.
func checkFraming(h *fasthttp.RequestHeader) error {
	var length, encoding bool
	for line := range bytes.Lines(h.RawHeaders()) {
		name, _, _ := bytes.Cut(line, []byte(":"))
		name = bytes.TrimSpace(name)
		length = length || bytes.EqualFold(name, []byte("Content-Length"))
		encoding = encoding || bytes.EqualFold(name, []byte("Transfer-Encoding"))
	}

	if length && encoding {
		return call.BadRequest("the request has both Content-Length and Transfer-Encoding: send one of them")
	}
	return nil
}
