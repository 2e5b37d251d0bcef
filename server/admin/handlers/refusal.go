package handlers

import (
	"errors"
	"fmt"
	"slices"

	"github.com/valyala/fasthttp"

	"pogod/cron"
	"pogod/cron/scheduled"
	"pogod/internal/command"
	"pogod/internal/numbered"
	"pogod/kv"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/server/admin/call"
	"pogod/server/watch/outboxes"
)

// refused gives an error of a queue or a schedule its status. It returns nil for nil.
func refused(subject string, err error) error {
	if err == nil {
		return nil
	}
	return refusal(subject, err)
}

func refusal(subject string, err error) *call.Problem {
	if _, is := errors.AsType[client.OptionError](err); is {
		return call.BadArgument(err)
	}

	status, advice := fasthttp.StatusServiceUnavailable, ""
	switch {
	case isAny(err, queue.ErrUnknownQueue, queue.ErrUnknownJob, queue.ErrNoJob, cron.ErrUnknown),
		isAny(err, queue.ErrNotCompleted, queue.ErrNotEnded, queue.ErrNoReceiver, queue.ErrNoOutbox),
		isAny(err, scheduled.ErrUnknown, scheduled.ErrNoSchedule):
		status = fasthttp.StatusNotFound
	case isAny(err, queue.ErrKeyTaken, queue.ErrDeclared, queue.ErrNotEmpty, cron.ErrChanged, cron.ErrRefused),
		isAny(err, queue.ErrPayloadCut, queue.ErrPayloadOfRun, queue.ErrSignalLate, outboxes.ErrInUse),
		isAny(err, queue.ErrTooDeep, queue.ErrChildIsDuplicate, queue.ErrChildIsBlocked, queue.ErrNoChildren),
		isAny(err, queue.ErrLacksLock, queue.ErrNotHeld, queue.ErrNotRemote, numbered.ErrForgotten, numbered.ErrOutdated):
		status = fasthttp.StatusConflict
	case isAny(err, queue.ErrTooManyQueues, queue.ErrOutboxLimit, queue.ErrRemoteLimit):
		status = fasthttp.StatusInsufficientStorage
	case isAny(err, queue.ErrFull): // not 409, because it is temporary
		status = fasthttp.StatusInsufficientStorage
		advice = ": try again when jobs are done, or raise its max_messages or max_bytes"
	case isAny(err, queue.ErrPayloadTooLarge, client.ErrTooMany, command.ErrTooLarge, queue.ErrStepLimit),
		isAny(err, client.ErrStepPushesTooMany):
		status = fasthttp.StatusRequestEntityTooLarge
	case isAny(err, queue.ErrPayloadNotUTF8, cron.ErrRange, scheduled.ErrInvalid, scheduled.ErrRemoteName):
		status = fasthttp.StatusBadRequest

	case isAny(err, command.ErrOutcomeUnknown):
		status = fasthttp.StatusGatewayTimeout
		advice = ". The change may be done, or may still happen: check the queue before you try again"
	case isAny(err, command.ErrHeldBack): // it has its own advice, and no other node would accept it
	case isAny(err, command.ErrNotAccepted):
		advice = ": nothing was changed; try again, or try another node"
	}

	detail := fmt.Sprintf("%s: %v%s", subject, err, advice)
	p := call.NewProblem(status, detail).WithCode(int(client.Code(err)), err)
	if e, is := errors.AsType[*client.PayloadError](err); is {
		p.Index = &e.Index
	}
	return p
}

// refusedForLag refuses a change because the node could not catch up with the leader first.
func refusedForLag(subject string, err error) error {
	return refusal(subject, fmt.Errorf("%w: %w", command.ErrNotAccepted, err))
}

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
	case isAny(err, kv.ErrInvalid, errHungUp):
		status = fasthttp.StatusBadRequest
	case isAny(err, kv.ErrNotInteger, numbered.ErrForgotten, numbered.ErrOutdated):
		status = fasthttp.StatusConflict
	case errors.Is(err, command.ErrOutcomeUnknown):
		status = fasthttp.StatusGatewayTimeout
	}

	p := call.NewProblem(status, err.Error()).WithCode(int(kv.Code(err)), err)
	p.RetryAfter = retryAfter
	return p
}

// conflictIf gives an error the status 409 if it is one of the targets.
func conflictIf(err error, targets ...error) error {
	if isAny(err, targets...) {
		return call.Fail(fasthttp.StatusConflict, "%v", err)
	}
	return err
}

func isAny(err error, targets ...error) bool {
	return slices.ContainsFunc(targets, func(target error) bool { return errors.Is(err, target) })
}
