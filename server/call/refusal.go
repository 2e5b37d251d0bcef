package call

import (
	"errors"
	"fmt"
	"slices"

	"github.com/valyala/fasthttp"

	"pogod/cron"
	"pogod/cron/scheduled"
	"pogod/internal/command"
	"pogod/internal/numbered"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/server/cluster"
)

// Refused gives an error of a queue or a schedule its status. It returns nil for nil.
func Refused(subject string, err error) error {
	if err == nil {
		return nil
	}
	return Refusal(subject, err)
}

// Refusal is Refused for an error that is not nil, and to which the caller may add members.
func Refusal(subject string, err error) *Problem {
	if _, is := errors.AsType[client.OptionError](err); is {
		return BadArgument(err)
	}

	status, advice := fasthttp.StatusServiceUnavailable, ""
	switch {
	case IsAny(err, queue.ErrUnknownQueue, queue.ErrUnknownJob, queue.ErrNoJob, cron.ErrUnknown),
		IsAny(err, queue.ErrNotCompleted, queue.ErrNotEnded, queue.ErrNoReceiver, queue.ErrNoOutbox),
		IsAny(err, scheduled.ErrUnknown, scheduled.ErrNoSchedule):
		status = fasthttp.StatusNotFound
	case IsAny(err, queue.ErrKeyTaken, queue.ErrDeclared, queue.ErrNotEmpty, queue.ErrTooManyPauses),
		IsAny(err, cron.ErrChanged, cron.ErrRefused),
		IsAny(err, queue.ErrPayloadCut, queue.ErrPayloadOfRun, queue.ErrSignalLate, queue.ErrChanged),
		IsAny(err, queue.ErrTooDeep, queue.ErrChildIsDuplicate, queue.ErrChildIsBlocked, queue.ErrNoChildren),
		IsAny(err, queue.ErrLacksLock, queue.ErrNotHeld, queue.ErrNotRemote, numbered.ErrForgotten,
			numbered.ErrOutdated):
		status = fasthttp.StatusConflict
	case IsAny(err, queue.ErrTooManyQueues, queue.ErrOutboxLimit, queue.ErrRemoteLimit):
		status = fasthttp.StatusInsufficientStorage
	case IsAny(err, queue.ErrFull): // not 409, because it is temporary
		status = fasthttp.StatusInsufficientStorage
		advice = ": try again when jobs are done, or raise its max_messages or max_bytes"
	case IsAny(err, queue.ErrPayloadTooLarge, client.ErrTooMany, command.ErrTooLarge, queue.ErrStepLimit),
		IsAny(err, client.ErrStepPushesTooMany):
		status = fasthttp.StatusRequestEntityTooLarge
	case IsAny(err, queue.ErrPayloadNotUTF8, cron.ErrRange, scheduled.ErrInvalid, scheduled.ErrRemoteName):
		status = fasthttp.StatusBadRequest

	case IsAny(err, command.ErrOutcomeUnknown):
		status = fasthttp.StatusGatewayTimeout
		advice = ". The change may be done, or may still happen: check the queue before you try again"
	case IsAny(err, command.ErrHeldBack): // it has its own advice, and no other node would accept it
	case IsAny(err, command.ErrNotAccepted):
		advice = ": nothing was changed; try again, or try another node"
	}

	detail := fmt.Sprintf("%s: %v%s", subject, err, advice)
	p := NewProblem(status, detail).WithCode(int(client.Code(err)), err)
	if e, is := errors.AsType[*client.PayloadError](err); is {
		p.Index = &e.Index
	}
	return p
}

// RefusedForLag refuses a change because the node could not catch up with the leader first.
func RefusedForLag(subject string, err error) error {
	return Refusal(subject, fmt.Errorf("%w: %w", command.ErrNotAccepted, err))
}

// ConflictIf gives an error the status 409 if it is one of the targets.
func ConflictIf(err error, targets ...error) error {
	if IsAny(err, targets...) {
		return Fail(fasthttp.StatusConflict, "%v", err)
	}
	return err
}

// IsAny is errors.Is for several targets.
func IsAny(err error, targets ...error) bool {
	return slices.ContainsFunc(targets, func(target error) bool { return errors.Is(err, target) })
}

// ErrNoCluster is what a single node answers to a call about other members.
var ErrNoCluster = Fail(fasthttp.StatusConflict,
	`this node is part of no cluster: stop it, run "pogod cluster init", and start it again`)

// Declined gives the status 409 to a change that the cluster has not started.
func Declined(err error) error {
	if errors.Is(err, cluster.ErrDeclined) {
		return Fail(fasthttp.StatusConflict, "%v: %s", cluster.ErrDeclined, cluster.ReasonOf(err))
	}
	return err
}
