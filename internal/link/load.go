package link

import "slices"

// Load is what the processes of a worker, a pool or the pages do at one moment. A process may be in neither list,
// such as one whose script starts, or does something of its own between two jobs.
type Load struct {
	Backlog int   `json:"backlog,omitempty"` // jobs, tasks or requests that could begin now, and have no process
	Working []int `json:"working,omitempty"` // ids of the processes that have one
	Idle    []int `json:"idle,omitempty"`    // ids of the processes that wait for one, and leave when they are told to
}

// Equal reports whether both have the same backlog and the same lists, in the same order.
func (l Load) Equal(o Load) bool {
	return l.Backlog == o.Backlog && slices.Equal(l.Working, o.Working) && slices.Equal(l.Idle, o.Idle)
}

// PageLoad is the body of a Pages frame. Its Load is empty unless the node has asked the HTTP process for it.
type PageLoad struct {
	PageFigures
	Load
}
