package admin

import (
	"cmp"
	"sync"
	"time"

	"pogod/queue"
	"pogod/server/watch/outboxes"
	"pogod/server/web/traffic"
)

// Overview is the answer of OverviewPath. Its size does not depend on the number of queues and schedules.
type Overview struct {
	At        time.Time         `json:"at"` // when it was made
	Node      OverviewNode      `json:"node"`
	Ready     bool              `json:"ready"`
	Reason    string            `json:"reason"` // why the node is not ready
	Jobs      OverviewJobs      `json:"jobs"`
	Queues    OverviewQueues    `json:"queues"`
	Oldest    *OldestWait       `json:"oldest"`   // of the queues that are not paused; null: no job is ready
	Unserved  []string          `json:"unserved"` // the first queues with ready jobs that no worker takes
	Notes     []string          `json:"notes"`
	Nodes     OverviewNodes     `json:"nodes"`
	Schedules OverviewSchedules `json:"schedules"`
	Processes Processes         `json:"processes"` // on the nodes that answer
	Names     bool              `json:"names"`     // the feature level lets jobs have names
	Locks     bool              `json:"locks"`     // the feature level has locks and values
	Limits    bool              `json:"limits"`    // the feature level has groups and limits

	ReloadedAt time.Time `json:"reloaded_at"` // the last reload or start of the node that answers

	Pages    traffic.RecentPages `json:"pages"`
	Outboxes outboxes.List       `json:"outboxes"` // the first of them
}

// OverviewNode is the node that answers.
type OverviewNode struct {
	ID      string `json:"id"`
	Name    string `json:"name"`
	Mode    string `json:"mode"`
	Version string `json:"version"`
}

// OverviewJobs counts the jobs of all queues by state.
type OverviewJobs struct {
	Ready     uint64 `json:"ready"`
	Delayed   uint64 `json:"delayed"`
	Reserved  uint64 `json:"reserved"`
	Failed    uint64 `json:"failed"`
	Completed uint64 `json:"completed"`
}

// OverviewQueues counts the queues.
type OverviewQueues struct {
	Total       int      `json:"total"`
	Paused      []string `json:"paused"` // the first of them
	PausedTotal int      `json:"paused_total"`

	Limited      []LimitedQueue `json:"limited"` // the first of those that are not paused, yet may start no ready job
	LimitedTotal int            `json:"limited_total"`
}

// LimitedQueue is a queue whose ready jobs wait for a limit or a hold.
type LimitedQueue struct {
	Queue    string     `json:"queue"`
	WaitsFor queue.Wait `json:"waits_for"`
}

// OldestWait is the queue whose next job has been ready for the longest time.
type OldestWait struct {
	Queue    string     `json:"queue"`
	Since    time.Time  `json:"since"`
	WaitsFor queue.Wait `json:"waits_for"`
}

// OverviewNodes describes the members. One without a name is called by its id.
type OverviewNodes struct {
	Total  int      `json:"total"`
	Down   []string `json:"down"`
	Silent []string `json:"silent"` // they are connected, but gave no report
	Leader string   `json:"leader"` // "": none is known
}

// OverviewSchedules counts the schedules.
type OverviewSchedules struct {
	Total        int      `json:"total"`
	Paused       int      `json:"paused"`
	Failing      []string `json:"failing"` // the first of those whose last run has failed
	FailingTotal int      `json:"failing_total"`
	PausedNames  []string `json:"paused_names"` // the first of the paused ones
	Missed       []string `json:"missed"`       // the first of those with missed slots that can be back-filled
}

// Situation is what the overview needs of a node, beyond its queues and members.
type Situation struct {
	Node      OverviewNode
	Unserved  []string
	Schedules []Schedule
	Names     bool
	Locks     bool
	Limits    bool
}

// mostNamed is how many names a list of the overview has.
const mostNamed = 10

func (s *Server) overview(c *call) (any, error) {
	queues, err := s.seenQueues(c.ctx)
	if err != nil {
		return nil, err
	}

	return s.show(c, view{version: queues.reading, build: func() (any, time.Duration, error) {
		var pages traffic.RecentPages
		var asking sync.WaitGroup // so that a member that hangs is waited for only once
		asking.Go(func() { pages = s.service.PagesWithin(c.ctx, RecentPagesWithin) })
		nodes, err := s.seenNodes(c.ctx)
		asking.Wait()
		if err != nil {
			return nil, 0, err
		}
		here, err := s.service.Situation()

		doc := Overview{
			At: time.Now().UTC(), Node: here.Node, Ready: true, Notes: list(s.service.Notes()), Names: here.Names,
			Locks: here.Locks, Limits: here.Limits, ReloadedAt: s.service.JobHistory().LastReload(),
			Unserved: list(here.Unserved[:min(len(here.Unserved), mostNamed)]), Pages: pages,
			Outboxes: s.service.LastOutboxes().First(mostNamed),
		}
		if why := WithOutput(s.src.Ready()); why != nil { // all who share the view have a role
			doc.Ready, doc.Reason = false, why.Error()
		}
		doc.countQueues(queues.byName)
		doc.countNodes(nodes.all)
		doc.countSchedules(here.Schedules)
		return doc, freshFor, err
	}})
}

func (o *Overview) countQueues(all []*Queue) {
	o.Queues = OverviewQueues{Total: len(all), Paused: []string{}, Limited: []LimitedQueue{}}
	for _, q := range all {
		o.Jobs.Ready += q.Pending
		o.Jobs.Delayed += q.Delayed
		o.Jobs.Reserved += q.Reserved
		o.Jobs.Failed += q.Failed
		o.Jobs.Completed += q.Completed

		switch since := q.OldestWait(); {
		case q.Paused:
			if o.Queues.PausedTotal++; o.Queues.PausedTotal <= mostNamed {
				o.Queues.Paused = append(o.Queues.Paused, q.Queue)
			}
		case since != nil && (o.Oldest == nil || since.Before(o.Oldest.Since)):
			o.Oldest = &OldestWait{q.Queue, *since, q.WaitsFor}
		}

		if !q.Paused && q.WaitsFor != "" {
			if o.Queues.LimitedTotal++; o.Queues.LimitedTotal <= mostNamed {
				o.Queues.Limited = append(o.Queues.Limited, LimitedQueue{q.Queue, q.WaitsFor})
			}
		}
	}
}

func (o *Overview) countNodes(all []NodeView) {
	o.Nodes = OverviewNodes{Total: len(all), Down: []string{}, Silent: []string{}}
	for _, n := range all {
		name := cmp.Or(n.Name, n.ID)
		if n.Leader {
			o.Nodes.Leader = name
		}

		switch {
		case !n.Up:
			o.Nodes.Down = append(o.Nodes.Down, name)
		case n.Report == nil:
			o.Nodes.Silent = append(o.Nodes.Silent, name)
		default:
			o.Processes.Total += n.Report.Processes.Total
			o.Processes.Running += n.Report.Processes.Running
		}
	}
}

func (o *Overview) countSchedules(all []Schedule) {
	o.Schedules = OverviewSchedules{Total: len(all), Failing: []string{}, PausedNames: []string{}, Missed: []string{}}
	for i := range all {
		if all[i].Paused {
			o.Schedules.Paused++
			if o.Schedules.Paused <= mostNamed {
				o.Schedules.PausedNames = append(o.Schedules.PausedNames, all[i].Name)
			}
		}
		if all[i].BackfillFrom != nil && len(o.Schedules.Missed) < mostNamed {
			o.Schedules.Missed = append(o.Schedules.Missed, all[i].Name)
		}
		if all[i].FailingSince == nil {
			continue
		}
		if o.Schedules.FailingTotal++; o.Schedules.FailingTotal <= mostNamed {
			o.Schedules.Failing = append(o.Schedules.Failing, all[i].Name)
		}
	}
}
