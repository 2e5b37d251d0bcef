package api

import (
	"time"

	"pogod/queue/queuejson"
)

// The operations on whole queues.
var (
	ListQueues = get[QueueList](v1+"/queues", Readers|App, Route{
		ID: "listQueues", Tag: "queues", Summary: "List the queues",
		Query: []Parameter{
			text("order", "configured is the order of pogo_queue_status. load puts those with the most jobs first. "+
				"wait puts those with the oldest wait first, but paused ones after the others that have a wait.").
				oneOf("name", "configured", "load", "wait").orElse("name"),
			byMatch,
			number("limit", "The most queues on a page, which may be two seconds old. With 0 the list is whole and "+
				"current.").between(0, 1000).orElse(0),
			number("offset", "How many queues to skip.").with("minimum", 0).orElse(0),
			text("queue", "Only this queue. An unknown one has zeros."),
		},
		Relayed: true, Problems: []int{400},
	})
	GetQueue = get[Queue](v1+"/queues/{queue}", Readers|App, Route{
		ID: "getQueue", Tag: "queues", Summary: "Get one queue",
		Relayed: true, Problems: []int{404},
	})
	RemoveQueue = del[Gone](v1+"/queues/{queue}", Operators, Route{
		ID: "removeQueue", Tag: "queues", Summary: "Remove an empty queue that no configuration declares",
		Problems: []int{404, 409, 504},
	})
	PauseQueue = post[Pause, Paused](v1+"/queues/{queue}/pause", Operators|App, Route{
		ID: "pauseQueue", Tag: "queues", Summary: "Stop delivering jobs",
		Example: `{"for":30,"group":"acme"}`,
		Relayed: true, OptionalBody: true, Problems: []int{400, 404, 409, 504},
	})
	ResumeQueue = post[Resume, Paused](v1+"/queues/{queue}/resume", Operators|App, Route{
		ID: "resumeQueue", Tag: "queues", Summary: "Deliver jobs again",
		Example: `{"group":"acme"}`,
		Relayed: true, OptionalBody: true, Problems: []int{400, 404, 504},
	})
	OverrideLimits = post[Override, Queue](v1+"/queues/{queue}/limits", Operators, Route{
		ID: "overrideLimits", Tag: "queues", Summary: "Replace limits for a time",
		Description: "It replaces any earlier override, and survives reloads.",
		Example:     `{"for":3600,"concurrency":5,"rate":"10/s"}`,
		Relayed:     true, Problems: []int{400, 404, 504},
	})
	EndOverride = del[Queue](v1+"/queues/{queue}/limits", Operators, Route{
		ID: "endOverride", Tag: "queues", Summary: "Return to the configured limits",
		Description: "It is no error if there is no override.",
		Relayed:     true, Problems: []int{400, 404, 504},
	})
	ListGroups = get[GroupList](v1+"/queues/{queue}/groups", Readers, Route{
		ID: "listGroups", Tag: "queues", Summary: "Get the largest groups",
		Description: "The answer may be 1 s old, and up to 10 s if the queue has very many groups.",
		Query:       []Parameter{pageLimit},
		Relayed:     true, Timeout: ChangeTimeout, Problems: []int{400, 404},
	})
)

// Pause is the body of a pause.
type Pause struct {
	For   Span      `json:"for,omitempty"`   // seconds; 0: until it is resumed, which a group does not allow
	Group GroupName `json:"group,omitempty"` // only this group, and "for" must be above 0; absent: the whole queue
	Name  JobName   `json:"name,omitempty"`  // only the jobs with this name; not with group. 409 beyond 64 names
}

// Resume is the body that ends a pause.
//
// Without a group or a name it ends the pause and the hold of the queue, but not those of its groups and names.
type Resume struct {
	Group GroupName `json:"group,omitempty"` // only this group
	Name  JobName   `json:"name,omitempty"`  // only this name; not with group
}

// Paused is the answer to pause and resume.
type Paused struct {
	Queue  string  `json:"queue"`
	Paused bool    `json:"paused"`          // the group or the name, if there is one
	Group  string  `json:"group,omitempty"` // if one was given; then paused is about that group
	Name   string  `json:"name,omitempty"`  // likewise
	For    float64 `json:"for,omitempty"`   // seconds, if they were given
}

// Override is the body that replaces limits for a time.
//
// At least one limit is required. One that is absent or null stays as configured; 0 or "" lifts it.
type Override struct {
	For              Span         `json:"for" schema:"exclusiveMinimum: 0"` // seconds
	Concurrency      *Concurrency `json:"concurrency,omitempty"`
	Rate             *Rate        `json:"rate,omitempty"` // such as 10/s, 5/10s or 100/m burst 20
	GroupConcurrency *Concurrency `json:"group_concurrency,omitempty"`
	GroupRate        *Rate        `json:"group_rate,omitempty"`
}

// QueueList is the answer of ListQueues.
type QueueList struct {
	Queues []Queue `json:"queues"` // sorted by name, unless the request asks for another order
	Ready  bool    `json:"ready"`  // whether the node is ready

	// How many match, on all pages. Only with limit, offset or match: a whole list is the document of
	// pogo_queue_status.
	Total *uint64 `json:"total,omitempty"`
}

// Gone is the answer to the removal of a queue.
type Gone struct {
	Queue   string `json:"queue"`
	Removed bool   `json:"removed"`
}

// GroupList is the answer to GET .../groups.
type GroupList struct {
	Queue  string                  `json:"queue"`
	At     time.Time               `json:"at"`     // when they were read
	Total  uint64                  `json:"total"`  // the queue's groups, also those that only their rate keeps
	Groups []queuejson.GroupStatus `json:"groups"` // those with jobs or a hold, the largest first
}
