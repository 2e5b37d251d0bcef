package faults_test

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/internal/testseed"
	"pogod/queue"
	"pogod/queue/queuejson"
)

// stepSection declares a queue in which a job ends only by its consumer's word. The releases know its keys.
const stepSection = "\n[queue.%s]\nmax_attempts = 0\nvisibility_timeout = '20s'\nbackoff = ['50ms']\n"

func declareStepQueues(n *harness.Node) {
	n.PHP += fmt.Sprintf(stepSection+stepSection, harness.QueueSteps, harness.QueueChildren)
}

// stepAnswer is the answer to any call that a stepCaller makes.
type stepAnswer struct {
	Code                       command.Code // 0: the caller was stopped before it had one
	ID, Message, Result        string
	Duplicate, Suspended, Gone bool
	NotHeld                    bool `json:"not_held"`
	HeldBack                   bool `json:"held_back"`
	Steps                      []queuejson.StepStatus
	Jobs                       []queuejson.JobStatus

	Stage    queue.Stage
	Outcomes []harness.ChildOutcome
	TimedOut bool `json:"timed_out"`

	repeated bool // an earlier call may have taken effect
}

func (a *stepAnswer) accepted() bool { return a.Code == command.Accepted }

// isOpen reports whether the same call may get a better answer.
func (a *stepAnswer) isOpen() bool {
	return a.Code == 0 || a.Code == command.ShuttingDown ||
		(a.Code == command.Failure && !a.NotHeld && !a.HeldBack && !a.Gone)
}

// stepCaller makes calls as the PHP package does: it repeats each until its outcome is known.
type stepCaller struct {
	ctx    context.Context
	nodes  []*harness.Node // each new connection is to any of them
	forget int             // it takes one in so many answers for lost; 0: none

	conn   *link.Client // nil: the next call connects
	unbind func() bool
}

// repeatAfter is the pause before a call is repeated.
const repeatAfter = 100 * time.Millisecond

// call makes one call. Its code is 0 if there was no answer.
func (k *stepCaller) call(request link.Builder) (command.Code, []byte) {
	if k.conn == nil {
		conn, err := link.Dial(k.ctx, k.nodes[testseed.N(len(k.nodes))].Socket(), link.RolePHP, "")
		if err != nil {
			return 0, nil
		}
		k.conn, k.unbind = conn, context.AfterFunc(k.ctx, conn.Close)
	}

	code, body, err := k.conn.Call(request)
	if err != nil {
		k.close()
	}
	return command.Code(code), body
}

// close ends the connection, and so the attempts that it holds.
func (k *stepCaller) close() {
	if k.conn != nil {
		k.unbind()
		k.conn.Close()
		k.conn = nil
	}
}

// ask makes a call whose answer is JSON.
func (k *stepCaller) ask(request link.Builder) stepAnswer {
	for repeated := false; ; repeated = true {
		code, body := k.call(request)
		a := stepAnswer{Code: code, repeated: repeated}
		if json.Unmarshal(body, &a) != nil {
			a.Message = string(body)
		}

		isForgotten := k.forget > 0 && testseed.N(k.forget) == 0
		if !a.isOpen() && !isForgotten {
			return a
		}
		if len(k.nodes) > 1 {
			k.close()
		}
		if !harness.Pause(k.ctx, repeatAfter) {
			return stepAnswer{}
		}
	}
}

// stepDelivery is a job that a stepCaller has reserved.
type stepDelivery struct {
	queue.Delivery
	payload  string
	attempts int
}

// reserve waits a moment for a job.
func (k *stepCaller) reserve(name string) (d stepDelivery, ok bool) {
	var got struct {
		ID, Payload string
		Attempts    int
		Retried     bool
	}
	code, body := k.call(link.Request(nil, link.Reserve).String(name).Int(1000))
	if code != command.Accepted || json.Unmarshal(body, &got) != nil {
		return d, false
	}

	d = stepDelivery{Delivery: queue.Delivery{Queue: name}, payload: got.Payload, attempts: got.Attempts}
	d.Retried = got.Retried
	d.Job, d.Lease, ok = queue.ParseDeliveryID(got.ID)
	return d, ok
}

func (d *stepDelivery) request(op link.Op) link.Builder { return settling(op, &d.Delivery) }

// keeping is the call for a step that pushes one child.
func (d *stepDelivery) keeping(step, result, child string) link.Builder {
	var pushes []byte
	for _, field := range []string{harness.QueueChildren, string(appendField(nil, child)), ""} {
		pushes = appendField(pushes, field)
	}
	return d.request(link.KeepStep).String(step).String(result).Bytes(pushes)
}

// suspending is the call for a Sleep or a WaitFor.
func (d *stepDelivery) suspending(op link.Op, name string, lasts time.Duration) link.Builder {
	return d.request(op).String(name).Int(lasts.Milliseconds())
}

// receiver is the job of a signal. It has either an id or a unique key.
type receiver struct{ queue, id, key string }

func (r receiver) signalling(name, value string) link.Builder {
	return link.Request(nil, link.Signal).String(r.queue).String(r.id).String(r.key).String(name).String(value)
}

// pushingOnce is the push of a job with a unique key, which may be repeated. timeout 0 is that of its queue.
func pushingOnce(name, payload, key string, timeout time.Duration) link.Builder {
	options := map[string]any{"unique_key": key, "idempotency_key": key}
	if timeout > 0 {
		options["timeout"] = timeout.Seconds()
	}
	return link.Request(nil, link.PushWith).String(name).String(payload).String(asJSON(options))
}

// listing is the call for the first jobs of a queue that are in a state.
func listing(name string, state queue.JobState) link.Builder {
	return link.Request(nil, link.List).String(name).String(state.String()).Int(100).String("")
}
