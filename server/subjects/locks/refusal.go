package locks

import (
	"errors"

	"github.com/valyala/fasthttp"

	"pogod/internal/command"
	"pogod/internal/numbered"
	"pogod/kv"
	"pogod/server/call"
)

// undecided gives an error of the store its status. It returns nil for the codes 1 and 7, which have a document.
func undecided(err error) error {
	if kv.Decided(err) {
		return nil
	}
	return storeProblem(err)
}

func storeProblem(err error) *call.Problem {
	status, retryAfter := fasthttp.StatusServiceUnavailable, 0
	switch {
	case errors.Is(err, kv.ErrTooManyWaiters):
		retryAfter = 1
	case errors.Is(err, kv.ErrFull):
		status = fasthttp.StatusInsufficientStorage
	case errors.Is(err, kv.ErrTooLarge):
		status = fasthttp.StatusRequestEntityTooLarge
	case call.IsAny(err, kv.ErrInvalid, errHungUp):
		status = fasthttp.StatusBadRequest
	case call.IsAny(err, kv.ErrNotInteger, numbered.ErrForgotten, numbered.ErrOutdated):
		status = fasthttp.StatusConflict
	case errors.Is(err, command.ErrOutcomeUnknown):
		status = fasthttp.StatusGatewayTimeout
	}

	p := call.NewProblem(status, err.Error()).WithCode(int(kv.Code(err)), err)
	p.RetryAfter = retryAfter
	return p
}
