package queuejson

import (
	"pogod/queue"
)

// FamilyStatus counts the children of one step, as they are now.
type FamilyStatus struct {
	Total     uint64 `json:"total"`
	Open      uint64 `json:"open"` // they wait or run
	Completed uint64 `json:"completed"`
	Failed    uint64 `json:"failed"`
	Cancelled uint64 `json:"cancelled"`
}

// OfFamily returns nil for nil.
func OfFamily(f *queue.Family) *FamilyStatus {
	if f == nil {
		return nil
	}
	return &FamilyStatus{f.Total, f.Open(), f.Completed, f.Failed, f.Cancelled}
}

// ParentStatus is the job that has pushed a child.
type ParentStatus struct {
	Queue string `json:"queue"`
	ID    string `json:"id"`
	Step  string `json:"step"`
	Key   string `json:"key"` // of the child
}

func ofParent(p *queue.Parent) *ParentStatus {
	if p == nil {
		return nil
	}
	return &ParentStatus{p.Queue, p.Job.String(), p.Step, p.Key}
}

// ChildStatus is one child of a step. Its job may be gone.
type ChildStatus struct {
	Key    string `json:"key"`
	Queue  string `json:"queue"`
	ID     string `json:"id"`
	State  string `json:"state" schema:"enum: [open, completed, failed, cancelled]"`
	Result string `json:"result,omitempty"` // of a completed child: JSON, in a string
	Reason string `json:"reason,omitempty"` // of a failed child: its first 512 bytes
}

// OfChildren turns children into their JSON.
func OfChildren(children []queue.Child) []ChildStatus {
	all := make([]ChildStatus, len(children))
	for i, c := range children {
		all[i] = ChildStatus{Key: c.Key, Queue: c.Queue, ID: c.Job.String(), State: c.State.String(), Result: c.Result}
		if c.State == queue.ChildFailed {
			all[i].Reason = c.Reason
		}
	}
	return all
}

// Offspring is the JSON of pogo_queue_children and pogo_queue_push_children.
type Offspring struct {
	Done
	// At new and at retried, push the children. At open, wait for them.
	Stage string `json:"stage" schema:"enum: [new, retried, open, ended]"`
	Total uint64 `json:"total"`

	Gone     []string      `json:"gone"`     // at retried: the keys of the only children that would be pushed
	Outcomes []ChildStatus `json:"outcomes"` // at ended: in the order of their first push
	TimedOut bool          `json:"timed_out"`
}

// OfOffspring returns the answer about the children of a step.
func OfOffspring(o queue.Offspring) Offspring {
	return Offspring{Succeeded, string(o.Stage), o.Total, append([]string{}, o.Gone...), OfChildren(o.Outcomes), o.TimedOut}
}
