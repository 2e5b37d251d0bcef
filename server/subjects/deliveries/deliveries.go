package deliveries

import (
	"errors"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/queuejson"
	"pogod/server/api"
	"pogod/server/call"
	"pogod/workers/joblog"
)

// deliveryOf returns the delivery in a call's path. It refuses one that a node's own process holds.
func (s *subject) deliveryOf(c *call.Call) (*queue.Delivery, error) {
	d, err := s.findDelivery(c)
	return d, call.Refused(c.Subject, err)
}

// findDelivery is deliveryOf with the errors of Leases.
func (s *subject) findDelivery(c *call.Call) (*queue.Delivery, error) {
	d, err := s.Leases.Held(c.Ctx, c.ID)
	if err == nil && d.Queue != c.Name {
		err = queue.ErrNotHeld
	}
	return d, err
}

var causes = map[string]command.Cause{
	"": command.Broke, "error": command.Broke, "timed_out": command.TimedOut, "crashed": command.Crashed,
	"abandoned": command.Interrupted, "interrupted": command.Interrupted, "unstarted": command.Unstarted,
}

var errCause = errors.New(
	"cause must be error, timed_out, crashed, abandoned, interrupted or unstarted, and cannot come with a delay")

func (s *subject) release(c *call.Call, asked api.Release) (api.Offered, error) {
	cause, known := causes[asked.Cause]
	e := badEnding(command.Release, asked.Fail)
	e.Cause, e.LastOutput = cause, asked.LastOutput
	switch {
	case !known || asked.Cause != "" && asked.Delay != nil:
		return api.Offered{}, call.BadArgument(errCause)
	case cause == command.Unstarted && asked.Payload != "":
		return api.Offered{}, call.BadArgument(errors.New("a job that is unstarted keeps its payload"))
	case asked.Delay != nil:
		e.Cause, e.Delay = command.Asked, call.Duration(*asked.Delay)
	case asked.Cause == "abandoned": // only with this reason does the attempt count as unfinished
		e.Reason = queue.ReasonAbandoned
	}
	return s.settle(c, asked.Settle, e)
}

func (s *subject) fail(c *call.Call, asked api.Fail) (api.Offered, error) {
	return s.settle(c, asked.Settle, badEnding(command.Fail, asked))
}

func badEnding(op command.Op, asked api.Fail) client.Ending {
	last := client.Report{FailedStep: asked.FailedStep}
	return client.Ending{Op: op, Reason: asked.Reason, Payload: []byte(asked.Payload), Report: last}
}

var holds = map[string]command.Holds{"": command.HoldsNothing, "group": command.HoldsGroup, "queue": command.HoldsQueue}

func (s *subject) postpone(c *call.Call, asked api.Postpone) (api.Offered, error) {
	hold, known := holds[asked.Hold]
	if !known {
		return api.Offered{}, call.BadArgument(errors.New("hold must be group or queue"))
	}
	return s.settle(c, asked.Settle,
		client.Ending{Op: command.Postpone, Delay: call.Duration(asked.Delay), Holds: hold})
}

func (s *subject) settle(c *call.Call, asked api.Settle, e client.Ending) (api.Offered, error) {
	d, err := s.deliveryOf(c)
	if err != nil {
		return api.Offered{}, err
	}

	e.Report.Progress = asked.Progress
	e.Report.Output = asked.Output
	offer, err := s.settleAndPoll(c, d, asked.Next, e)
	if err != nil {
		return api.Offered{}, call.Refused(c.Subject, err)
	}

	s.logEnding(d, e)
	return offered(offer), nil
}

// settleAndPoll ends an attempt, and may return an offer. A queue in "next" that cannot be polled does not keep finished
// work from being settled: the worker gets no offer, and its poll then says why.
func (s *subject) settleAndPoll(
	c *call.Call, d *queue.Delivery, next *api.Next, e client.Ending,
) (*queue.Delivery, error) {
	settle := func() error { return s.Leases.Settle(c.Ctx, d, e) }

	if next != nil && s.Leases.Offerable(next.Queues) {
		return s.Polls.PollWith(c.Ctx, pollOf(c, next.Worker, next.Release, next.Queues), settle)
	}
	return nil, settle()
}

// logEnding writes the lines that an attempt on the node would have.
func (s *subject) logEnding(d *queue.Delivery, e client.Ending) {
	reason := client.CutReason(e.Reason)
	switch {
	case d.Stopping || e.Cause == command.Unstarted:
	case e.Op == command.Fail:
		joblog.Failure(s.Log, d, reason)
	case e.Op == command.Release && e.Cause != command.Asked:
		joblog.Release(s.Log, d, e.Cause, reason)
	case e.Op == command.Release && d.Last:
		joblog.Failure(s.Log, d, queue.ReasonMaxAttempts)
	}
}

func (s *subject) touch(c *call.Call, asked api.Touch) (queuejson.Done, error) {
	d, err := s.deliveryOf(c)
	if err != nil {
		return queuejson.Done{}, err
	}
	terms := client.Terms{Timeout: call.Duration(asked.Timeout), Renews: asked.Renews}
	return queuejson.Succeeded, call.Refused(c.Subject, s.Leases.TouchOn(c.Ctx, d, terms))
}

func (s *subject) report(c *call.Call, asked api.AttemptReport) (queuejson.Done, error) {
	return queuejson.Succeeded, s.takeReport(c, asked)
}

// takeReport refuses what deliveryOf refuses, even if the report is empty.
func (s *subject) takeReport(c *call.Call, asked api.AttemptReport) error {
	d, err := s.deliveryOf(c)
	if err != nil || asked == (api.AttemptReport{}) {
		return err
	}
	s.Leases.Report(d, asked.Progress, asked.Output)
	return nil
}

func (s *subject) free(c *call.Call, asked api.Free) (api.Freed, error) {
	worker, err := s.Leases.Free(c.Ctx, c.Name, c.ID, string(asked.Worker))
	c.Record("worker", worker)
	return api.Freed{Queue: c.Name, ID: c.ID, Worker: worker}, call.Refused(c.Subject, err)
}
