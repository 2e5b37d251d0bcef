package api

import (
	"errors"
	"time"
)

// The operations of supervisors, which "pogod work" runs.
var (
	SendBeat = post[Beat, BeatAnswer](v1+"/beats", Operators|App, ofWorker(Route{
		ID: "sendBeat", Summary: "Say that a supervisor lives, and learn what its processes do",
		Description: "`pogod work` sends this about once a second. A beat is kept only in the nodes' memory.",
		Example:     `{"supervisor":"pod-1/work-9f3a1c2b-60s","number":1,"commands":[]}`,
		MaxBody:     beatBody, Problems: []int{400, 409, 507},
	}))
	ListSupervisors = get[SupervisorList](v1+"/supervisors", Readers, Route{
		ID: "listSupervisors", Tag: "workers", Summary: "List the supervisors, with their processes",
		Description: "It has each supervisor that was heard within two minutes, or whose processes hold a job. " +
			"It needs no leader.",
		Query: []Parameter{
			text("queue", "Only those with a command for this queue."),
			byMatch,
			limit("The most supervisors on a page.", 100),
			number("offset", "How many supervisors to skip.").with("minimum", 0).orElse(0),
		},
		Relayed: true, Problems: []int{400},
	})
)

// The limits of a beat.
const (
	MaxSupervisedCommands  = 100
	MaxSupervisedProcesses = 2048 // with those that are stopping

	beatBody = 512 << 10
)

// Beat is all that a supervisor says of itself. Each replaces the one before.
type Beat struct {
	Supervisor string        `json:"supervisor"`
	Number     uint64        `json:"number"` // rises with each beat
	Commands   []BeatCommand `json:"commands"`
	// The answer must show all that any node has accepted. That costs an entry of the log.
	Consistent bool `json:"consistent,omitempty"`
	Stopped    bool `json:"stopped,omitempty"` // this is its last beat
	// Why it goes on with its former file.
	Refused string `json:"refused,omitempty"`
}

// BeatCommand is one command of a supervisor, with its processes.
type BeatCommand struct {
	CommandStatus
	Running []BeatProcess `json:"running"`
	// While none runs: the release in which a process would start.
	Release ReleaseName `json:"release,omitempty"`
}

// CommandStatus is how a supervisor fares with one command.
type CommandStatus struct {
	Name string `json:"name"`
	// Those of its settings. In a list, also those that its processes were seen to take.
	Queues       []string `json:"queues"`
	Processes    int      `json:"processes"` // the least that it runs
	MaxProcesses int      `json:"max_processes"`
	// Why it does not grow although jobs wait.
	Held     string `json:"held,omitempty" schema:"enum: [memory, failures, budget]"`
	Failing  bool   `json:"failing"`             // its processes keep crashing
	Crashes  uint64 `json:"crashes"`             // since the supervisor started
	LastExit string `json:"last_exit,omitempty"` // of the last crash, such as "SIGSEGV" or "exit code 1"
}

// BeatProcess is one start of a command.
type BeatProcess struct {
	Number    uint64    `json:"number"` // no other process of this supervisor has had it
	PID       int       `json:"pid"`
	StartedAt time.Time `json:"started_at"`         // by the clock of its machine
	Stopping  bool      `json:"stopping,omitempty"` // it gets no further job

	// Once it has lived for 10 seconds, unless it is a bystander: the release in which it was started.
	Release ReleaseName `json:"release,omitempty"`
	// It has lived that long, and has given no sign of being a worker.
	IsBystander bool `json:"bystander,omitempty"`
}

// BeatAnswer is the answer of SendBeat.
type BeatAnswer struct {
	Backlogs map[string]uint64 `json:"backlogs"` // by the name of a command: the jobs that could begin now
	Jobs     []SupervisedJob   `json:"jobs"`     // that its processes hold, also those that have exited
	Lost     []uint64          `json:"lost"`     // the numbers of processes from which a job was taken

	Accepting []uint64 `json:"accepting,omitempty"` // if consistent: processes that are stopping, and may yet get a job
}

// SupervisedJob is a job that a process of a supervisor holds.
type SupervisedJob struct {
	Process  uint64  `json:"process"`
	Queue    string  `json:"queue"`
	Delivery string  `json:"delivery"`
	Timeout  float64 `json:"timeout"` // seconds
	// It was accepted for a tray. Only the supervisor knows whether it has begun.
	IsAhead bool `json:"ahead,omitempty"`
	// Why the process must be ended.
	End string `json:"end,omitempty" schema:"enum: [overdue, cancelled]"`
}

// The values of SupervisedJob.End.
const (
	EndOverdue   = "overdue"
	EndCancelled = "cancelled"
)

// SupervisorList is a page of the cluster's supervisors.
type SupervisorList struct {
	Total       int          `json:"total"`       // on all pages
	Supervisors []Supervisor `json:"supervisors"` // sorted by name
}

// Supervisor is one "pogod work".
type Supervisor struct {
	Name    string    `json:"name"`
	HeardAt time.Time `json:"heard_at"` // it or one of its workers; up to 5 seconds too early
	BeatAt  time.Time `json:"beat_at"`  // it itself
	Silent  bool      `json:"silent"`   // no beat for 15 seconds or more
	// Seconds since heard_at after which its jobs are freed; 0: never.
	FreeJobsAfter float64 `json:"free_jobs_after"`
	// Empty if the nodes know it only from its jobs, as after their restart.
	Commands []SupervisedCommand `json:"commands"`
}

// SupervisedCommand is one command of a supervisor, as of its last beat.
type SupervisedCommand struct {
	CommandStatus
	Running []SupervisedProcess `json:"running"` // the oldest first
}

// SupervisedProcess is one process of a command.
type SupervisedProcess struct {
	BeatProcess
	Name     string      `json:"name"` // its POGOD_WORKER_NAME; the names of its remote workers begin with it
	Job      *RunningJob `json:"job"`  // the one that it has held longest
	JobCount int         `json:"job_count"`
}

// ErrOtherCluster is the answer to a poll of a worker whose supervisor has sent this cluster no beat.
var ErrOtherCluster = errors.New(`this worker gets no job, because its "pogod work" does not reach this cluster: ` +
	"give both the same POGOD_URL, clear any cached configuration, and let a proxy pass POST /api/v1/beats")
