package api

import (
	"time"

	"pogod/queue"
	"pogod/queue/queuejson"
	"pogod/server/web/traffic"
)

// The operations that sum up a node and its cluster.
var (
	GetOverview = get[Overview](v1+"/overview", Readers, Route{
		ID: "getOverview", Tag: "node", Summary: "Sum up jobs, queues, schedules and nodes",
		Description: "The answer is at most three seconds old. It needs no leader.",
		Relayed:     true,
	})
	ListFindings = get[Findings](v1+"/doctor", Readers, Route{
		ID: "listFindings", Tag: "node", Summary: "Get the findings of pogod doctor for this node",
		Description: "It leaves out the checks that would write a file, open a port, start a program or ask another " +
			"server.",
		Relayed: true,
	})
	ListNotices = get[NoticeList](v1+"/notices", Readers, Route{
		ID: "listNotices", Tag: "node", Summary: "List the incidents that are open",
		Relayed: true,
	})
)

// Overview is the answer of GetOverview. Its size does not depend on the number of queues and schedules.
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
	Problems  []HealthProblem   `json:"problems"` // the worst first; at most eleven of a kind
	Nodes     OverviewNodes     `json:"nodes"`
	Schedules OverviewSchedules `json:"schedules"`
	Processes Processes         `json:"processes"` // on the nodes that answer
	Names     bool              `json:"names"`     // always true
	Locks     bool              `json:"locks"`     // always true
	Limits    bool              `json:"limits"`    // always true

	RemoteWorkers RemoteCounts `json:"remote_workers"` // they are not among the processes

	ReloadedAt time.Time `json:"reloaded_at"` // the last reload or start of the node that answers

	Pages    traffic.RecentPages `json:"pages"`
	Outboxes OutboxList          `json:"outboxes"` // the first ten of them

	Backup *Backup `json:"backup"` // the last good one; null before the first

	TroubledTasks TroubledTasks `json:"troubled_tasks"`

	Uses Uses `json:"uses"`
}

// Uses says what the cluster does beside jobs.
type Uses struct {
	Pages      bool `json:"pages"`      // a node that answers serves PHP's pages
	WebSockets bool `json:"websockets"` // a node that answers takes WebSockets
	Schedules  bool `json:"schedules"`  // it has a schedule or a scheduled task
	Locks      bool `json:"locks"`      // it has a value, or a lock was ever taken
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

	PausedNames      []NamePause `json:"paused_names"` // the first of them, by queue
	PausedNamesTotal int         `json:"paused_names_total"`
}

// NamePause is the pause of a name, with its queue.
type NamePause struct {
	Queue string `json:"queue"`
	queuejson.PausedName
}

// LimitedQueue is a queue whose ready jobs wait for a limit or a hold.
type LimitedQueue struct {
	Queue    string     `json:"queue"`
	WaitsFor queue.Wait `json:"waits_for"` // why ready jobs may not start
}

// OldestWait is the queue whose next job has been ready for the longest time.
type OldestWait struct {
	Queue    string     `json:"queue"`
	Since    time.Time  `json:"since"`     // the waiting_since of that queue
	WaitsFor queue.Wait `json:"waits_for"` // why ready jobs may not start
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
	PausedNames  []string `json:"paused_names"` // the first of those that are paused
	Missed       []string `json:"missed"`       // the first of those with missed slots that can be back-filled
}

// Findings is the answer of ListFindings.
type Findings struct {
	At       time.Time `json:"at"`
	Findings []Finding `json:"findings"` // the most basic first
}

// Finding is what one check of "pogod doctor" has found.
type Finding struct {
	Check  string `json:"check"`
	Level  Level  `json:"level"` // "ok", "warning" or "problem"
	Text   string `json:"text"`
	Advice string `json:"advice"` // what to do; "" for ok

	Since time.Time `json:"since,omitzero"` // only of a running node's problem
}

// NoticeList is the answer of ListNotices.
type NoticeList struct {
	Configured bool     `json:"configured"` // this node has a webhook for notices
	Open       []Notice `json:"open"`       // the oldest first, as of a few seconds ago; also without a webhook
}

// Notice is an incident that is not over.
type Notice struct {
	Kind    string    `json:"kind"`
	Subject string    `json:"subject"` // such as a queue, a schedule or a node; "": the summary of those beyond five
	Since   time.Time `json:"since"`
	Text    string    `json:"text"` // plain text
}

// MostNamed is how many names a list of the overview has.
const MostNamed = 10
