package admin

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"github.com/valyala/fasthttp"

	"pogod/cron"
	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/server/watch/outboxes"
)

const problemType = "application/problem+json"

// problem is an error with its HTTP status. It is answered as a document of RFC 9457.
type problem struct {
	status     int
	detail     string
	retryAfter int            // seconds; 0: no Retry-After
	partial    bool           // a part of the change was made
	more       map[string]any // members beyond type, title, status and detail
}

func (p *problem) Error() string { return p.detail }

func (p *problem) document() []byte {
	doc := map[string]any{
		"type": "about:blank", "title": fasthttp.StatusMessage(p.status), "status": p.status, "detail": p.detail,
	}
	maps.Copy(doc, p.more)
	body, _ := json.Marshal(doc) // plain values: it cannot fail
	return body
}

func fail(status int, format string, args ...any) error {
	return &problem{status: status, detail: fmt.Sprintf(format, args...)}
}

func badRequest(format string, args ...any) error {
	return fail(fasthttp.StatusBadRequest, format, args...)
}

// notNow asks the client to try again after some seconds.
func notNow(seconds int, format string, args ...any) error {
	detail := "not now: " + fmt.Sprintf(format, args...)
	return &problem{status: fasthttp.StatusServiceUnavailable, detail: detail, retryAfter: seconds}
}

func isAny(err error, targets ...error) bool {
	return slices.ContainsFunc(targets, func(target error) bool { return errors.Is(err, target) })
}

// conflictIf gives an error the status 409 if it is one of the targets.
func conflictIf(err error, targets ...error) error {
	if isAny(err, targets...) {
		return fail(fasthttp.StatusConflict, "%v", err)
	}
	return err
}

// refused gives an error of a queue or a schedule its status. It returns nil for nil.
func refused(subject string, err error) error {
	if err == nil {
		return nil
	}
	return refusal(subject, err)
}

func refusal(subject string, err error) *problem {
	if _, is := errors.AsType[client.OptionError](err); is {
		return badArgument(err)
	}

	status, advice := fasthttp.StatusServiceUnavailable, ""
	switch {
	case isAny(err, queue.ErrUnknownQueue, queue.ErrUnknownJob, queue.ErrNoJob, cron.ErrUnknown),
		isAny(err, queue.ErrNotCompleted, queue.ErrNotEnded, queue.ErrNoReceiver, queue.ErrNoOutbox):
		status = fasthttp.StatusNotFound
	case isAny(err, queue.ErrKeyTaken, queue.ErrDeclared, queue.ErrNotEmpty, cron.ErrChanged, cron.ErrRefused),
		isAny(err, queue.ErrPayloadCut, queue.ErrPayloadOfRun, queue.ErrSignalLate, outboxes.ErrInUse):
		status = fasthttp.StatusConflict
	case isAny(err, queue.ErrTooManyQueues, queue.ErrOutboxLimit):
		status = fasthttp.StatusInsufficientStorage
	case isAny(err, queue.ErrFull): // not 409, because it is temporary
		status = fasthttp.StatusInsufficientStorage
		advice = ": try again when jobs are done, or raise its max_messages or max_bytes"
	case isAny(err, queue.ErrPayloadTooLarge, client.ErrTooMany, command.ErrTooLarge, queue.ErrStepLimit):
		status = fasthttp.StatusRequestEntityTooLarge
	case isAny(err, queue.ErrPayloadNotUTF8, cron.ErrRange):
		status = fasthttp.StatusBadRequest

	case isAny(err, command.ErrOutcomeUnknown):
		status = fasthttp.StatusGatewayTimeout
		advice = ". The change may be done, or may still happen: check the queue before you try again"
	case isAny(err, command.ErrHeldBack): // it has its own advice, and no other node would accept it
	case isAny(err, command.ErrNotAccepted):
		advice = ": nothing was changed; try again, or try another node"
	}

	detail := fmt.Sprintf("%s: %v%s", subject, err, advice)
	p := (&problem{status: status, detail: detail}).withCode(int(client.Code(err)), err)
	if e, is := errors.AsType[*client.PayloadError](err); is {
		p.more["index"] = e.Index
	}
	return p
}

// withCode adds the result code and the message that a PHP function has for err.
func (p *problem) withCode(code int, err error) *problem {
	p.more = map[string]any{"code": code, "message": err.Error()}
	if errors.Is(err, command.ErrHeldBack) {
		p.more["held_back"] = true
	}
	if command.IsNotAccepted(err) {
		p.more["not_accepted"] = true
	}
	return p
}

// badArgument is a bad request for which a PHP function throws ValueError, unless it has a code for it.
func badArgument(err error) *problem {
	code := link.BadArgument
	if errors.Is(err, queue.ErrPayloadNotUTF8) {
		code = int(client.Code(err))
	}
	return (&problem{status: fasthttp.StatusBadRequest, detail: err.Error()}).withCode(code, err)
}

// withOutcome adds to the error of an application's change what has become of that change.
func (c *call) withOutcome(err error) error {
	p, ok := errors.AsType[*problem](err)
	if !ok || c.route == nil || c.route.method == "GET" || !c.route.roles.has(RoleApp) {
		return err
	}

	outcome := "nothing"
	switch {
	case p.status == fasthttp.StatusGatewayTimeout || p.status == fasthttp.StatusInternalServerError:
		outcome = "unknown"
	case p.partial:
		outcome = "partial"
	}

	told := *p
	told.more = map[string]any{"outcome": outcome}
	maps.Copy(told.more, p.more)
	return &told
}

// unreadable gives an error in reading a request its status. It returns nil for nil.
func unreadable(err error) error {
	var small *fasthttp.ErrSmallBuffer
	var timeout interface{ Timeout() bool }
	switch {
	case err == nil:
		return nil
	case errors.As(err, &small):
		return fail(fasthttp.StatusRequestHeaderFieldsTooLarge, "the request's headers are over %d bytes", maxHeader)
	case errors.As(err, &timeout) && timeout.Timeout():
		return fail(fasthttp.StatusRequestTimeout, "the request did not arrive completely within %s", readTimeout)
	}
	return badRequest("this is not an HTTP request that can be read")
}

// writeProblem answers an error, with 503 unless it is a problem.
func writeProblem(ctx *fasthttp.RequestCtx, err error) {
	p, ok := errors.AsType[*problem](err)
	if !ok {
		p = &problem{status: fasthttp.StatusServiceUnavailable, detail: err.Error()}
	}

	if p.retryAfter > 0 {
		ctx.Response.Header.Set("Retry-After", strconv.Itoa(p.retryAfter))
	}
	private(ctx)
	ctx.SetStatusCode(p.status)
	ctx.SetContentType(problemType)
	ctx.SetBody(p.document())
}
