package api

import "time"

// ListRemoteWorkers shows the workers that take jobs over HTTP.
var ListRemoteWorkers = get[RemoteWorkerList](v1+"/remote-workers", Readers, Route{
	ID: "listRemoteWorkers", Tag: "workers", Summary: "List the remote workers, with their jobs",
	Description: "It has each worker of the cluster that holds a job, or has polled any node within 30 seconds. " +
		"The answer is at most two seconds old. It needs no leader.",
	Query: []Parameter{
		text("queue", "Only those that poll this queue, or hold a job of it."),
		byMatch,
		limit("The most workers on a page.", 100),
		number("offset", "How many workers to skip.").with("minimum", 0).orElse(0),
	},
	Relayed: true, Problems: []int{400},
})

// RemoteWorkerList is a page of the cluster's remote workers. Its numbers cover all pages.
type RemoteWorkerList struct {
	RemoteCounts
	Workers []RemoteWorker `json:"workers"` // sorted by name

	// Workers without a job may be missing: a member has not answered, or knows more of them than it can report.
	Incomplete bool `json:"incomplete"`
}

// RemoteCounts counts remote workers, each once for the whole cluster.
type RemoteCounts struct {
	Total   int `json:"total"`
	Running int `json:"running"` // those that hold a job
	Jobs    int `json:"jobs"`    // that they hold
}

// RemoteWorker is a process that takes jobs over HTTP.
type RemoteWorker struct {
	Name     string      `json:"name"`      // as it calls itself
	Release  string      `json:"release"`   // that of its last poll; "": it has told none, or no node remembers one
	Queues   []string    `json:"queues"`    // up to 64 that it has polled, or holds a job of
	PolledAt *time.Time  `json:"polled_at"` // now, while a poll waits; null: no node remembers one
	Jobs     []RemoteJob `json:"jobs"`      // the ten that it has held longest, the oldest first
	JobCount int         `json:"job_count"` // all that it holds
}

// RemoteJob is a job that a remote worker has accepted.
type RemoteJob struct {
	RunningJob
	LeaseEndsAt time.Time `json:"lease_ends_at"` // the attempt times out then, unless the worker touches the job
}

// Add appends a worker, and counts it.
func (l *RemoteWorkerList) Add(w RemoteWorker) {
	l.Workers = append(l.Workers, w)
	l.Total++
	l.Jobs += w.JobCount
	if w.JobCount > 0 {
		l.Running++
	}
}

// Page returns a copy with the same numbers, and at most limit workers.
func (l *RemoteWorkerList) Page(offset, limit int) RemoteWorkerList {
	rest := l.Workers[min(offset, len(l.Workers)):]
	page := *l
	page.Workers = append([]RemoteWorker{}, rest[:min(limit, len(rest))]...)
	return page
}
