package admin

import (
	"bytes"
	"errors"
	"strconv"

	"github.com/valyala/fasthttp"

	"pogod/server/api"
	"pogod/server/call"
)

// unreadable gives an error in reading a request its status. It returns nil for nil.
func unreadable(err error) error {
	var small *fasthttp.ErrSmallBuffer
	var timeout interface{ Timeout() bool }
	switch {
	case err == nil:
		return nil
	case errors.As(err, &small):
		return call.Fail(fasthttp.StatusRequestHeaderFieldsTooLarge,
			"the request's headers are over %d bytes", maxHeader)
	case errors.As(err, &timeout) && timeout.Timeout():
		return call.Fail(fasthttp.StatusRequestTimeout,
			"the request did not arrive completely within %s, plus %s for each MiB", readTimeout, timePerMiB)
	}
	return call.BadRequest("this is not an HTTP request that can be read")
}

// withOutcome adds to the error of an application's change what has become of that change.
func (c *incoming) withOutcome(err error) error {
	route := c.Route
	p, ok := errors.AsType[*call.Problem](err)
	if !ok || route == nil || !route.IsChange() || !route.Roles.Has(api.RoleApp) {
		return err
	}

	told := *p // some problems are shared
	saysAttached := bytes.Contains(c.HTTP.Request.Header.ContentType(), []byte(api.AttachedParameter))
	told.KnowsAttached = route.TakesAttached && saysAttached

	switch {
	case p.Status == fasthttp.StatusGatewayTimeout || p.Status == fasthttp.StatusInternalServerError:
		told.Outcome = "unknown"
	case p.Partial:
		told.Outcome = "partial"
	default:
		told.Outcome = "nothing"
	}

	if c.isUndecided() {
		told.RepeatDidNothing = told.Outcome == "nothing"
		told.Outcome = "unknown"
		told.NotAccepted = false
	}
	return &told
}

// writeProblem answers an error, with 503 unless it is a call.Problem.
func writeProblem(ctx *fasthttp.RequestCtx, err error) {
	p, ok := errors.AsType[*call.Problem](err)
	if !ok {
		p = call.NewProblem(fasthttp.StatusServiceUnavailable, err.Error())
	}

	if p.RetryAfter > 0 {
		ctx.Response.Header.Set("Retry-After", strconv.Itoa(p.RetryAfter))
	}
	private(ctx)
	ctx.SetStatusCode(p.Status)
	ctx.SetContentType(api.ProblemType)
	ctx.SetBody(p.JSON())
}
