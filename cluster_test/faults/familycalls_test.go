package faults_test

import (
	"time"

	"pogod/internal/command"
	"pogod/internal/link"
)

// childrenStep is the name under which each parent pushes its children.
const childrenStep = "parts"

type newChild struct {
	Key     string `json:"key"`
	Queue   string `json:"queue"`
	Payload string `json:"payload"`
}

func (d *stepDelivery) pushingChildren(children []newChild) link.Builder {
	var keys, pushes []byte
	for _, c := range children {
		keys = appendField(keys, c.Key)
		for _, field := range []string{c.Queue, string(appendField(nil, c.Payload)), ""} {
			pushes = appendField(pushes, field)
		}
	}
	return d.request(link.PushChildren).String(childrenStep).Bytes(keys).Bytes(pushes)
}

func (d *stepDelivery) reporting(report jsonObject) link.Builder {
	return d.request(link.Report).String(asJSON(report))
}

func (id remoteID) pushingChildren(children []newChild) remoteRequest {
	return id.calling("children", jsonObject{"name": childrenStep, "children": children})
}

// familyCalls are what a parent or a child does with one delivery, over the link or as a remote worker.
type familyCalls interface {
	pushChildren(children []newChild) stepAnswer
	join(timeout time.Duration) stepAnswer
	sleep(lasts time.Duration) stepAnswer

	complete(result string)
	fail(reason, failedStep string)
	abandon()
}

// linkFamily are the familyCalls of a worker on a node.
type linkFamily struct {
	caller   *stepCaller
	delivery *stepDelivery
}

func (f linkFamily) pushChildren(children []newChild) stepAnswer {
	return f.caller.ask(f.delivery.pushingChildren(children))
}

func (f linkFamily) join(timeout time.Duration) stepAnswer {
	return f.caller.ask(f.delivery.suspending(link.AwaitChildren, childrenStep, timeout))
}

func (f linkFamily) sleep(lasts time.Duration) stepAnswer {
	return f.caller.ask(f.delivery.suspending(link.Sleep, "nap", lasts))
}

// settle repeats nothing, because the report is lost with its connection.
func (f linkFamily) settle(report jsonObject, request link.Builder) {
	if code, _ := f.caller.call(f.delivery.reporting(report)); code != command.Accepted {
		f.abandon()
		return
	}
	f.caller.call(request)
}

func (f linkFamily) complete(result string) {
	f.settle(jsonObject{"result": result}, f.delivery.request(link.Ack))
}

func (f linkFamily) fail(reason, failedStep string) {
	f.settle(jsonObject{"failed_step": failedStep}, f.delivery.request(link.Fail).String(reason))
}

func (f linkFamily) abandon() { f.caller.close() }

// remoteFamily are the familyCalls of a remote worker. Each goes to any of its caller's nodes.
type remoteFamily struct {
	caller *remoteCaller
	id     remoteID
}

func (f remoteFamily) ask(r remoteRequest) stepAnswer {
	defer f.caller.close()
	return f.caller.ask(r).stepAnswer
}

func (f remoteFamily) pushChildren(children []newChild) stepAnswer {
	return f.ask(f.id.pushingChildren(children))
}

func (f remoteFamily) join(timeout time.Duration) stepAnswer {
	return f.ask(f.id.calling("join", jsonObject{"name": childrenStep, "timeout": timeout.Seconds()}))
}

func (f remoteFamily) sleep(lasts time.Duration) stepAnswer {
	return f.ask(f.id.calling("sleep", jsonObject{"name": "nap", "delay": lasts.Seconds()}))
}

func (f remoteFamily) complete(result string) {
	f.ask(f.id.calling("ack", jsonObject{"result": result}))
}

func (f remoteFamily) fail(reason, failedStep string) {
	f.ask(f.id.calling("fail", jsonObject{"reason": reason, "failed_step": failedStep}))
}

func (f remoteFamily) abandon() { f.ask(f.id.calling("release", jsonObject{})) }
