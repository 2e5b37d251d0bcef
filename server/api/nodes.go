package api

import "time"

// The operations that ask each member about itself.
var (
	ListNodes = get[NodeList](v1+"/nodes", Readers, Route{
		ID: "listNodes", Tag: "cluster", Summary: "List the members, with what each process does now",
		Description: "A member that does not answer within 300 ms has an error in place of its report.",
		Relayed:     true,
	})
)

// NodeList is the answer of ListNodes.
type NodeList struct {
	Nodes []NodeView `json:"nodes"` // sorted by id
}

// NodeView is a member, and what it says about itself.
type NodeView struct {
	Member
	ClockOffsetMS *float64 `json:"clock_offset_ms"` // from the median of the voters' clocks; null: not known
	Error         string   `json:"error"`           // why there is no report
	Report        *Report  `json:"report"`
}

// Report is what a node says about itself. Nodes send it to each other as JSON, so it only ever gains fields.
type Report struct {
	Version   string         `json:"version"`
	StartedAt time.Time      `json:"started_at"`
	Ready     bool           `json:"ready"`
	Reason    string         `json:"reason"` // why it is not ready
	Notes     []string       `json:"notes"`
	Storage   StorageReport  `json:"storage"`
	Workers   []WorkerReport `json:"workers"`
	Processes Processes      `json:"processes"` // of all workers, also those that are not listed
	Pools     []Pool         `json:"pools"`
	Web       Web            `json:"web"`
	Hub       *Hub           `json:"hub"`
	Cut       bool           `json:"cut"` // there are more workers, processes or pools than a report can hold

	Usage *Usage `json:"usage,omitempty"`

	Daemons []Daemon `json:"daemons,omitempty"` // sorted by name; absent if it has none
}

// StorageReport is a part of Storage.
type StorageReport struct {
	FileBytes     int64   `json:"file_bytes"`
	LogBytes      int64   `json:"log_bytes"`
	DiskFreeBytes int64   `json:"disk_free_bytes"`
	MinFreeBytes  int64   `json:"min_free_bytes"`
	LowSpace      bool    `json:"low_space"`
	SyncMedianMS  float64 `json:"sync_median_ms"`
	Slow          bool    `json:"slow"`
}

// WorkerReport is a worker with its processes.
type WorkerReport struct {
	Worker
	Kind     string     `json:"kind"`     // "worker", "schedule", "reserve" (pogo_queue_reserve) or "node"
	Schedule string     `json:"schedule"` // its name, for that kind
	List     []Activity `json:"list"`     // sorted by pid

	Sweeper bool `json:"sweeper,omitempty"` // it takes no job, but sweeps the outboxes
}

// Activity is what one process does now.
type Activity struct {
	PID   int         `json:"pid"`   // 0: it has none yet, or the node does the work itself
	State string      `json:"state"` // "waiting", "running", "starting" or "draining"
	Job   *RunningJob `json:"job"`
}

// RunningJob is the job of an attempt.
type RunningJob struct {
	Queue   string    `json:"queue"`
	ID      string    `json:"id"`
	Name    string    `json:"name"`
	Attempt uint64    `json:"attempt"` // the first is 1
	Since   time.Time `json:"since"`
}

// Processes counts the processes of workers. Those of schedules and of the outboxes' sweeper are not among them.
type Processes struct {
	Total   int `json:"total"`
	Running int `json:"running"` // those in an attempt
}

// Limit cuts each list to so many entries, and the processes of all workers together.
func (r *Report) Limit(most int) {
	r.Workers = firstOf(r.Workers, most, &r.Cut)
	r.Pools = firstOf(r.Pools, most, &r.Cut)
	r.Daemons = firstOf(r.Daemons, most, &r.Cut)
	r.Notes = firstOf(r.Notes, most, &r.Cut)
	for i := range r.Workers {
		r.Workers[i].List = firstOf(r.Workers[i].List, most, &r.Cut)
		most -= len(r.Workers[i].List)
	}
}

// firstOf returns the start of a list, and sets cut if there was more.
func firstOf[T any](list []T, most int, cut *bool) []T {
	*cut = *cut || len(list) > most
	return list[:min(len(list), most)]
}
