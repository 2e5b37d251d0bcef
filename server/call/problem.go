package call

import (
	"encoding/json"
	"errors"
	"fmt"

	"github.com/valyala/fasthttp"

	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/internal/memory"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/server/api"
)

// Problem is an error with its HTTP status. Any other error is answered with 503.
type Problem struct {
	api.Problem
	RetryAfter int  // seconds; 0: no Retry-After
	Partial    bool // a part of the change was made
}

// NewProblem returns a problem, to which the caller may add members.
func NewProblem(status int, detail string) *Problem {
	doc := api.Problem{Type: "about:blank", Title: fasthttp.StatusMessage(status), Status: status, Detail: detail}
	return &Problem{Problem: doc}
}

func (p *Problem) Error() string { return p.Detail }

// JSON returns the problem's document.
func (p *Problem) JSON() []byte {
	body, _ := json.Marshal(p.Problem) // plain values: it cannot fail
	return body
}

// WithCode adds the result code and the message that a PHP function has for err.
func (p *Problem) WithCode(code int, err error) *Problem {
	p.Code, p.Message = &code, err.Error()
	p.HeldBack = errors.Is(err, command.ErrHeldBack)
	p.NotAccepted = command.IsNotAccepted(err)
	p.NotHeld = errors.Is(err, queue.ErrNotHeld)
	return p
}

// Fail returns a Problem with that status.
func Fail(status int, format string, args ...any) error {
	return NewProblem(status, fmt.Sprintf(format, args...))
}

// BadRequest is Fail with the status 400.
func BadRequest(format string, args ...any) error {
	return Fail(fasthttp.StatusBadRequest, format, args...)
}

// NotNow asks the client to try again after some seconds.
func NotNow(seconds int, format string, args ...any) error {
	p := NewProblem(fasthttp.StatusServiceUnavailable, "not now: "+fmt.Sprintf(format, args...))
	p.RetryAfter = seconds
	return p
}

// Busy is the answer to a call whose body has found no room in the node's memory.
func Busy() error {
	err := fmt.Errorf("%w: %w", command.ErrNotAccepted, memory.ErrBusy)
	p := NewProblem(fasthttp.StatusServiceUnavailable, err.Error()+"; try again, or try another node")
	p.RetryAfter = 1
	return p.WithCode(int(command.Failure), err)
}

// BadArgument is a bad request for which a PHP function throws ValueError, unless it has a code for it.
func BadArgument(err error) *Problem {
	code := link.BadArgument
	if errors.Is(err, queue.ErrPayloadNotUTF8) {
		code = int(client.Code(err))
	}
	return NewProblem(fasthttp.StatusBadRequest, err.Error()).WithCode(code, err)
}
