package api

import (
	"pogod/queue/outbox"
	"pogod/queue/queuejson"
)

// The operations with which a remote worker runs child jobs.
var (
	PushChildren = post[outbox.FanOut, queuejson.Offspring](deliveryPath+"/children", Operators|App, ofWorker(Route{
		ID: "pushChildren", Summary: "Push the children of a step, or get their outcomes",
		Description: "Call it in each attempt: only the first call of a name pushes. Unless the stage is `ended`, wait " +
			"for the children. After a retry of the job, it runs those again that have not completed. " +
			"It needs feature level 5.",
		Example: `{"name":"resize","children":[{"key":"a.jpg","queue":"images","payload":"a.jpg"}]}`,
		MaxBody: LongBody, Problems: []int{400, 404, 409, 413, 504, 507},
	}))
	GetOffspring = get[queuejson.Offspring](deliveryPath+"/children", Readers|App, ofWorker(Route{
		ID: "getOffspring", Summary: "Say how far the children of a step are, and push nothing",
		Query: []Parameter{stepName}, AppQuery: []string{"name"}, Problems: []int{400, 409, 504},
	}))
	AwaitChildren = post[Await, queuejson.Suspension](deliveryPath+"/join", Operators|App, ofDelivery(Route{
		ID: "awaitChildren", Summary: "Let a job wait for the children of a step",
		Description: "It always ends the attempt. The time-out cancels the children that have not ended.",
		Example:     `{"name":"resize","timeout":3600}`, MaxBody: outputBody,
	}))
)

var stepName = text("name", "The name of the step.").required("resize")
