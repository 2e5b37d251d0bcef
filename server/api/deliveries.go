package api

import (
	"pogod/queue/outbox"
	"pogod/queue/queuejson"
)

// The operations with which a remote worker ends an attempt.
var (
	AckDelivery = post[Ack, Acked](deliveryPath+"/ack", Operators|App, ofDelivery(Route{
		ID: "ackDelivery", Summary: "Say that a job is done",
		Description: "A delivery that is not held gets 409 with `not_held`. So does the repeat of a call that " +
			"has settled it. With `next`, the answer may have an offer, or with `next.accept` a delivery. If it " +
			"has neither, poll. A repeat with `next.accept` gets the same delivery, so repeat it until a node " +
			"answers. If that job was deleted, paused or expired meanwhile, the repeat gets an offer instead. " +
			"Accept or decline that one: either gives the job back, which otherwise loses an " +
			"attempt. An ack also counts after its lease has run out, while the job " +
			"still waits. Despite `next.accept`, the next job comes as an offer " +
			"if its queue has a concurrency or a rate, or if its lease would end before the last one. So it " +
			"does if either job is over 64 KiB or runs at most once.",
		Example: `{"next":{"worker":"pod-1:42","queues":["high","low"]}}`, OptionalBody: true, MaxBody: resultBody,
		GivesAttached: true,
	}))
	ReleaseDelivery = post[Release, Offered](deliveryPath+"/release", Operators|App, ofDelivery(Route{
		ID: "releaseDelivery", Summary: "Let a job be tried again, or fail after its last attempt",
		Example: `{"reason":"the mail server is down"}`, OptionalBody: true, MaxBody: LongBody,
	}))
	FailDelivery = post[Fail, Offered](deliveryPath+"/fail", Operators|App, ofDelivery(Route{
		ID: "failDelivery", Summary: "Give a job up",
		Example: `{"reason":"there is no such order"}`, OptionalBody: true, MaxBody: LongBody,
	}))
	PostponeDelivery = post[Postpone, Offered](deliveryPath+"/postpone", Operators|App, ofDelivery(Route{
		ID: "postponeDelivery", Summary: "Put a job back without spending an attempt",
		Example: `{"delay":30,"hold":"group"}`, OptionalBody: true, MaxBody: outputBody,
	}))
)

// The operations of an attempt that may go on.
var (
	TouchDelivery = post[Touch, queuejson.Done](deliveryPath+"/touch", Operators|App, ofDelivery(Route{
		ID: "touchDelivery", Summary: "Give an attempt more time",
		Description: "It also gets 409 if somebody has deleted the job. Stop the work then, and release the job.",
		Example:     `{"timeout":600}`, OptionalBody: true,
	}))
	ReportDelivery = post[AttemptReport, queuejson.Done](deliveryPath+"/report", Operators|App, ofDelivery(Route{
		ID: "reportDelivery", Summary: "Say how far a job is, and what it has logged",
		Description: "The node answers at once, and writes a job's latest report at most once a second. " +
			"Send the last one with the call that settles. The attempt gets no more time.",
		Example: `{"progress":{"done":412,"total":500,"message":"Resizing"}}`, MaxBody: outputBody,
	}))
	ListSteps = get[queuejson.ListedSteps](deliveryPath+"/steps", Readers|App, ofWorker(Route{
		ID: "listSteps", Summary: "List the steps that a job has kept", Problems: []int{409, 504},
	}))
	KeepStep = post[outbox.FinishedStep, queuejson.KeptStep](deliveryPath+"/steps", Operators|App, ofWorker(Route{
		ID: "keepStep", Summary: "Keep the result of a step, and push its jobs",
		Description: "The first result of a name counts, and only that call pushes.",
		Example:     `{"name":"charge","result":"1250","pushes":[{"queue":"mail","payload":"receipt"}]}`,
		MaxBody:     LongBody, Problems: []int{400, 404, 409, 413, 504, 507},
	}))
	SleepDelivery = post[Sleep, queuejson.Suspension](deliveryPath+"/sleep", Operators|App, ofDelivery(Route{
		ID: "sleepDelivery", Summary: "Let a job go on later, unless it has slept under that name",
		Example: `{"name":"cool-off","delay":86400}`, MaxBody: outputBody,
	}))
	AwaitSignal = post[Await, queuejson.Suspension](deliveryPath+"/wait", Operators|App, ofDelivery(Route{
		ID: "awaitSignal", Summary: "Let a job wait for a signal, unless that came or timed out before this attempt",
		Example: `{"name":"paid","timeout":3600}`, MaxBody: outputBody,
	}))
)

// FreeJob is for the job of a remote worker that has vanished.
var FreeJob = post[Free, Freed](v1+"/queues/{queue}/jobs/{job}/free", Operators, Route{
	ID: "freeJob", Tag: "workers", Summary: "Take a job from its remote worker",
	Description: "The attempt ends as an interruption. pogod cannot stop the worker, so if that is still alive, the " +
		"job may run twice.",
	Example: `{"worker":"pod-1:42"}`, OptionalBody: true, Relayed: true, Problems: []int{400, 404, 409, 504},
})

const (
	deliveryPath = v1 + "/queues/{queue}/deliveries/{delivery}"
	outputBody   = 1 << 20
	resultBody   = 4 << 20 // room for the largest result as a string
)

// ofDelivery completes a route that changes a delivery.
func ofDelivery(r Route) Route {
	r.Problems = []int{400, 409, 413, 504}
	return ofWorker(r)
}

// AttemptReport is the body of ReportDelivery. Each body that may end an attempt has its members.
type AttemptReport struct {
	Output   string              `json:"output,omitempty"` // all that the attempt has printed; its last 8 KiB are kept
	Progress *queuejson.Progress `json:"progress,omitempty"`
}

// Settle has the members of all bodies that settle.
type Settle struct {
	AttemptReport
	Next *Next `json:"next,omitempty"`
}

// Ack is the body of an ack.
type Ack struct {
	Settle
	Result *string `json:"result,omitempty"` // JSON of at most 1 MiB, in a string; the completed job keeps it
}

// AcceptsNext reports whether the worker would take its next job without an offer.
func (v Ack) AcceptsNext() bool { return v.Next != nil && v.Next.Accept }

// Acked is the answer of AckDelivery.
type Acked struct {
	Offered
	// The next job, whose attempt has begun. Run it, or release it with the cause unstarted.
	Delivery *Delivery `json:"delivery,omitempty"`
}

// Next is a Poll that does not wait.
//
// Asks for the next offer in the same commit.
type Next struct {
	Worker WorkerName `json:"worker"`
	Queues QueueOrder `json:"queues"`
	// An ack may then answer with a delivery in place of an offer. Other calls ignore it.
	Accept bool `json:"accept,omitempty"`
	// Seconds for the attempt of that delivery, if its job has no time-out of its own.
	Timeout Span `json:"timeout,omitempty"`
	// As in an accept.
	Renews bool `json:"renews,omitempty"`
	// The same as in the worker's polls.
	Release ReleaseName `json:"release,omitempty"`
}

// Check implements Limited.
func (v Next) Check() (form string, ok bool) {
	worker, isWorker := v.Worker.Check()
	queues, areQueues := v.Queues.Check()
	timeout, isTimeout := v.Timeout.Check()
	release, isRelease := v.Release.Check()
	form = "an object with worker (" + worker + ") and queues (" + queues + "), " +
		"which may have accept and renews (true or false), timeout (" + timeout + ") and release (" + release + ")"
	return form, isWorker && areQueues && isTimeout && isRelease
}

// Fail is the body of FailDelivery.
type Fail struct {
	Reason  string `json:"reason,omitempty"`  // its first 8 KiB are kept
	Payload string `json:"payload,omitempty"` // in place of the job's
	// The step that has thrown.
	FailedStep *string `json:"failed_step,omitempty"`
	Settle
}

// Release is the body of ReleaseDelivery.
type Release struct {
	// Seconds until the next attempt. Without them, the job's back-off decides.
	Delay *Span `json:"delay,omitempty"`
	// Only without a delay. A crash counts against max_crashes, and not against max_attempts. An abandoned attempt
	// counts against neither, and its job is ready at once. So it is with an interrupted one, which also does not
	// count as unfinished. An unstarted job returns as if nobody had taken it.
	Cause string `json:"cause,omitempty" schema:"enum: [error, timed_out, crashed, abandoned, unstarted, interrupted], default: error"`
	// What the worker's process has printed last. It is put behind the output that the attempt has reported.
	LastOutput string `json:"last_output,omitempty"`
	Fail
}

// Postpone is the body of PostponeDelivery.
type Postpone struct {
	Delay Span   `json:"delay,omitempty"`                              // seconds
	Hold  string `json:"hold,omitempty" schema:"enum: [group, queue]"` // what waits with the job
	Settle
}

// Touch is the body of TouchDelivery.
type Touch struct {
	// Seconds from now; by default the time-out of the job or its queue. An attempt never gets shorter.
	Timeout Span `json:"timeout,omitempty"`
	// With a timeout of a year or more, the lease may become a renewed one, as in an accept.
	Renews bool `json:"renews,omitempty"`
}

// Sleep is the body of SleepDelivery.
type Sleep struct {
	Name  string `json:"name" schema:"minLength: 1, maxLength: 256"`
	Delay Span   `json:"delay"` // seconds
	AttemptReport
}

// Await is the body of AwaitSignal and AwaitChildren.
type Await struct {
	Name    string `json:"name" schema:"minLength: 1, maxLength: 256"`
	Timeout *Span  `json:"timeout,omitempty"` // seconds; by default it waits for ever
	AttemptReport
}

// Free is the body of FreeJob.
type Free struct {
	Worker WorkerName `json:"worker,omitempty"` // only if this worker still has the job
}

// Freed is the answer of FreeJob.
type Freed struct {
	Queue  string `json:"queue"`
	ID     string `json:"id"`
	Worker string `json:"worker"` // that had the job
}
