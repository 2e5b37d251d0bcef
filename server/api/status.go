package api

import (
	"encoding/json"
	"runtime"
	"runtime/debug"
	"strings"
	"sync"
	"time"

	"pogod/internal/command"
	"pogod/internal/lists"
	"pogod/queue/queuejson"
	"pogod/raftfsm"
	"pogod/storage"
)

// Status is the document at /status. Times are RFC 3339, absent ones null; lists
// are never null.
type Status struct {
	Read      Read        `json:"read"`
	Node      Node        `json:"node"`
	Notes     []string    `json:"notes"` // for people: a sentence for each problem
	Raft      Raft        `json:"raft"`
	Clock     Clock       `json:"clock"`
	Queues    []Queue     `json:"queues"`      // sorted by name
	Unserved  []string    `json:"unserved"`    // the queues with ready jobs that no worker takes, sorted
	Defined   Definitions `json:"definitions"` // of the queues
	Workers   []Worker    `json:"workers"`     // in the order of the configuration
	Times     []JobTimes  `json:"times"`       // of the jobs that ran on this node, sorted by worker
	Pools     []Pool      `json:"pools"`       // in the order of the configuration
	Schedules []Schedule  `json:"schedules"`   // sorted by name
	KV        *KVStatus   `json:"kv"`          // locks and values
	Hub       *Hub        `json:"hub"`         // null: no [[websocket.app]] is configured
	Web       Web         `json:"web"`
	PHP       PHP         `json:"php"`
	Storage   Storage     `json:"storage"`
	Build     Build       `json:"build"`

	Daemons []Daemon `json:"daemons,omitempty"` // of this node, sorted by name; absent if it has none

	// The worst first, without hints. Private names and details need the role read.
	Problems []HealthProblem `json:"problems"`

	// Of the whole cluster. It lists the first 20, and none to a caller without a role.
	RemoteWorkers RemoteWorkerList `json:"remote_workers"`

	Comparison *Comparison `json:"comparison"` // of the members' states; null before the first
	Backup     *Backup     `json:"backup"`     // the last good one; null before the first
}

// Read says whose state the document shows, and how old it may be.
type Read struct {
	Node         string `json:"node"`          // id of the node whose state it is
	Consistent   bool   `json:"consistent"`    // it has every change that any node confirmed before the request
	AppliedIndex uint64 `json:"applied_index"` // last index of the log that it has
	AgeMS        *int64 `json:"age_ms"`        // milliseconds since a leader confirmed it; null: none has yet
}

// Node is the process that answers.
type Node struct {
	ID        string    `json:"id"`         // stable; not an address
	Name      string    `json:"name"`       // what people call it, [node] name
	Role      string    `json:"role"`       // "leader", "follower", "candidate", "migrating", "rebuilding" or "waiting"
	Mode      string    `json:"mode"`       // "development" or "production"
	Version   string    `json:"version"`    // of pogod
	StartedAt time.Time `json:"started_at"` // of this process
	PID       int       `json:"pid"`
	DataDir   string    `json:"data_dir"` // absolute path

	// The keys, such as "[web] listen", that the last reload found changed but
	// that take effect only at the next start.
	RestartFor []string `json:"restart_for"`

	// When the node's cluster certificate expires, unless it is renewed
	// first. null: a single node.
	CertificateExpiresAt *time.Time `json:"certificate_expires_at"`

	// Those that an operator renews, and those of [web] domains.
	Certificates []Certificate `json:"certificates"`

	// Those of [web] domains that the node cannot serve yet. Absent if there are none.
	Uncertified []string `json:"domains_without_certificate,omitempty"`

	Memory Memory `json:"memory,omitzero"` // absent while the node does not serve
}

// Memory says how much a node may use, and how large calls share it.
type Memory struct {
	Limit   int64  `json:"limit_bytes"`       // for the node and its PHP
	Used    int64  `json:"budget_used_bytes"` // by large bodies and answers that are on their way
	Waiting int64  `json:"waiting_calls"`     // for the budget
	Refused uint64 `json:"refused_calls"`     // after their wait, since the node's start
}

// IsStarting reports whether the node waits for something before it opens its data and its ports.
func (n *Node) IsStarting() bool {
	return n.Role == "migrating" || n.Role == "rebuilding" || n.Role == "waiting"
}

// Certificate is a TLS certificate that the configuration names.
type Certificate struct {
	Of        string    `json:"of"`                  // a key, such as "[web] tls", or a domain
	ExpiresAt time.Time `json:"expires_at"`          // of the one in the file
	ValidFrom time.Time `json:"valid_from,omitzero"` // of the same

	// Set if the certificate in the file has expired and the node still uses the
	// previous one. It is when the previous one expires.
	FormerUntil time.Time `json:"former_until,omitzero"`
}

// Raft is this node's view of its Raft group.
type Raft struct {
	State          string   `json:"state"`           // "Leader", "Follower", "Candidate" or "Shutdown"
	Leader         string   `json:"leader"`          // the leader's id; "" when none is known
	Term           uint64   `json:"term"`            //
	CommitIndex    uint64   `json:"commit_index"`    // last index on a quorum
	AppliedIndex   uint64   `json:"applied_index"`   // last index applied, perhaps in an open transaction
	CommittedIndex uint64   `json:"committed_index"` // last index that the data file holds, fsynced
	Members        []Member `json:"members"`         // sorted by id
	FeatureLevel   uint64   `json:"feature_level"`   // of the cluster: newer commands wait until all members know them
	KnownLevel     uint64   `json:"known_level"`     // of this node's pogod
}

// Member is one node of the Raft group, as the node that answers sees it.
type Member struct {
	ID           string     `json:"id"`
	Name         string     `json:"name"`          // what people call it; "" when it is not known
	Address      string     `json:"address"`       // host:port of its cluster port; "" on a node without one
	Voter        bool       `json:"voter"`         //
	Worker       bool       `json:"worker"`        // it joined as one, and never votes
	Leader       bool       `json:"leader"`        //
	Self         bool       `json:"self"`          // it is the node that answers
	Up           bool       `json:"up"`            // the connection to it is up, or it is the node that answers
	LastHeardAt  *time.Time `json:"last_heard_at"` // null: never, or the node that answers
	AppliedIndex uint64     `json:"applied_index"` // last index that it has reported as applied
	Lag          uint64     `json:"lag"`           // entries behind the commit index, as far as this node knows
	RoundTripMS  float64    `json:"round_trip_ms"` // of the connection, in milliseconds; 0: not measured

	Credential string `json:"credential,omitempty"` // the name of that with which a worker node has joined
}

// Title is how messages name the member: by its name, if that is known, and its id.
func (m *Member) Title() string { return strings.TrimSpace(m.Name + " " + m.ID) }

// Queue is one queue, as in pogo_queue_status.
type Queue = queuejson.Status

// Worker is one [[worker]] of this node.
type Worker struct {
	Name        string     `json:"name"`
	Script      string     `json:"script"`        // absolute path
	Queues      []string   `json:"queues"`        // the most urgent first
	Processes   int        `json:"processes"`     // as configured
	Waiting     int        `json:"waiting"`       // processes that wait for a job
	Running     int        `json:"running"`       // processes in an attempt
	Restarts    int64      `json:"restarts"`      // of its script, since the node started
	LastError   string     `json:"last_error"`    // why the script last ended; "" if it never failed
	LastErrorAt *time.Time `json:"last_error_at"` // null if it never failed
	Stalled     bool       `json:"stalled"`       // its script has not asked for a job for 10 s

	MaxProcesses     int `json:"max_processes" schema:"optional"`     // the most under load; processes is the least
	CurrentProcesses int `json:"current_processes" schema:"optional"` // that are ready now
	// Why it does not grow although jobs wait: memory, processor, failures or budget.
	HeldBy string `json:"held_by,omitempty"`

	ReloadRestarts int64 `json:"reload_restarts" schema:"optional"` // those of restarts that a reload has caused
}

// JobTimes is how long the jobs of one worker waited and ran on this node, since it started.
type JobTimes struct {
	Worker string `json:"worker"`
	Wait   Times  `json:"wait"` // from the push to the first attempt, the job's delay included
	Run    Times  `json:"run"`  // of every attempt
}

// Times is a cumulative histogram of durations.
type Times struct {
	Count        uint64       `json:"count"`
	TotalSeconds float64      `json:"total_seconds"`
	Buckets      []TimeBucket `json:"buckets"`
}

// TimeBucket counts the durations of at most Seconds.
type TimeBucket struct {
	Seconds float64 `json:"seconds"`
	Count   uint64  `json:"count"`
}

// Pool is one [[pool]] of this node. Counters are since the node started.
type Pool struct {
	Name        string     `json:"name"`
	Script      string     `json:"script"`        // absolute path; "" when its processes come from outside
	Processes   int        `json:"processes"`     // as configured
	Waiting     int        `json:"waiting"`       // processes that wait for a task
	Running     int        `json:"running"`       // tasks that run
	Queued      int        `json:"queued"`        // tasks that wait for a process
	Done        uint64     `json:"done"`          // tasks whose envelope says ok
	Failed      uint64     `json:"failed"`        // the envelope is not ok, the worker failed, or the pool was full
	TimedOut    uint64     `json:"timed_out"`     // past the caller's time-out, or max_wait
	Cancelled   uint64     `json:"cancelled"`     // not awaited when their script ended
	WaitMS      float64    `json:"wait_ms"`       // for a process, on average, in milliseconds
	RunMS       float64    `json:"run_ms"`        // in a process, on average, in milliseconds
	Restarts    int64      `json:"restarts"`      // of its script
	LastError   string     `json:"last_error"`    // why the script last ended; "" if it never failed
	LastErrorAt *time.Time `json:"last_error_at"` // null if it never failed

	MaxProcesses     int `json:"max_processes" schema:"optional"`     // the most under load; processes is the least
	CurrentProcesses int `json:"current_processes" schema:"optional"` // that are ready now

	ReloadRestarts int64 `json:"reload_restarts" schema:"optional"` // those of restarts that a reload has caused
}

// Daemon is one [[daemon]] of this node. Counters are since the node started.
type Daemon struct {
	Name      string     `json:"name"`
	State     string     `json:"state"`      // "waiting", "running" or "stopping"
	PID       int        `json:"pid"`        // of the shell that runs its command; 0 while it waits
	StartedAt *time.Time `json:"started_at"` // of that process; null while it waits
	Failing   bool       `json:"failing"`    // it has crashed three times in a row, or cannot be killed

	Restarts   uint64     `json:"restarts"`     // after it exited by itself, or did not start; reloads do not count
	LastExit   string     `json:"last_exit"`    // how the last of these ended; "" if none has
	LastExitAt *time.Time `json:"last_exit_at"` // null if none has
	LastOutput string     `json:"last_output"`  // the last 2,000 bytes that it had printed; shown only with a role

	DroppedLines uint64 `json:"dropped_lines"` // of its output, which were too many for the log
}

// Hub is this node's WebSocket hub. Counters are since the node started.
type Hub struct {
	Listen      string `json:"listen"`        // host:port
	Connections int    `json:"connections"`   // sockets
	Channels    int    `json:"channels"`      // with a subscriber
	Messages    uint64 `json:"messages"`      // events published here, one for each channel
	SlowClosed  uint64 `json:"slow_closed"`   // sockets closed because their client did not read
	Pending     int64  `json:"pending_bytes"` // that wait to be written to sockets

	Subscriptions int `json:"subscriptions,omitempty"` // of all sockets together

	// The [websocket] max_pending_bytes in force. In little memory it is less than the default.
	MaxPending int64 `json:"max_pending_bytes,omitempty"`

	Peers        int    `json:"peers"`         // hubs of other nodes that are connected
	History      int64  `json:"history_bytes"` // of events kept for clients that were away
	Gaps         uint64 `json:"gaps"`          // times that a channel was sent pusher:missed
	Drops        uint64 `json:"drops"`         // times that another node could not accept a channel's events at once
	WebhooksLost uint64 `json:"webhooks_lost"` // events dropped because the queue did not accept them

	Limits []HubLimit `json:"limits,omitempty"` // those that have refused or dropped something
}

// HubLimit is a limit that this node's hub has reached since the node started.
type HubLimit struct {
	Name    string    `json:"name"`    // such as "members"
	Effect  string    `json:"effect"`  // what was refused or dropped, for people
	Key     string    `json:"key"`     // to raise, such as "[[websocket.app]] max_members"; "": there is none
	Count   uint64    `json:"count"`   // how often
	LastAt  time.Time `json:"last_at"` // of the last time
	App     string    `json:"app"`     // the id of the app, the last time
	Subject string    `json:"subject"` // the channel, event or address, the last time; may be cut short, or ""
}

// Web describes the pages of this node. It is at most a second old. Counters are since the node started.
type Web struct {
	Mode         string     `json:"mode"`          // "classic" or "worker"; "" in a node built without PHP
	Script       string     `json:"script"`        // absolute path of the worker; "" in classic mode
	Processes    int        `json:"processes"`     // as configured
	Ready        int        `json:"ready"`         // processes that can answer: their worker, if any, has started
	Busy         int        `json:"busy"`          // processes that answer a request
	Waiting      int        `json:"waiting"`       // requests that wait for a process
	Requests     uint64     `json:"requests"`      // that PHP answers or has answered
	Restarts     uint64     `json:"restarts"`      // of the worker, which ended by itself or by exit
	Crashes      uint64     `json:"crashes"`       // exits of the worker by a fatal error, or with a status
	FailedStarts uint64     `json:"failed_starts"` // exits of the worker before it asked for a request
	LastError    string     `json:"last_error"`    // why it did not start; "" if it always did
	LastErrorAt  *time.Time `json:"last_error_at"` // null if it always did

	MaxProcesses     int `json:"max_processes" schema:"optional"`     // the most under load; processes is the least
	CurrentProcesses int `json:"current_processes" schema:"optional"` // that are ready now

	// Pages that got a 5xx, or were cut off; absent in a node built without PHP.
	Failures *uint64 `json:"failures,omitempty"`
}

// PHP is this node's PHP.
type PHP struct {
	Hosts   []Host `json:"hosts"`
	Version string `json:"version"` // "8.4.16"; "" in a node built without PHP, or before a host is up

	ReloadError string `json:"reload_error,omitempty"` // why the last reload has failed, with what PHP said
}

// Host is the PHP processes of a worker, a pool or the pages, or the process of the HTTP server.
type Host struct {
	Name      string     `json:"name"`       // "worker/NAME", "pool/NAME", "pages", or "web", the HTTP server
	Processes int        `json:"processes"`  // as configured; 0: the remaining ones are finishing their work
	Ready     int        `json:"ready"`      // processes that are ready for work
	StartedAt *time.Time `json:"started_at"` // of the oldest of these; null while there is none
	Restarts  int64      `json:"restarts"`   // since the node started: crashes, and failed starts
	LastExit  string     `json:"last_exit"`  // how the last of these ended; "" if none has
	Running   []Process  `json:"running"`    // while they are replaced there are more than processes

	MaxProcesses int `json:"max_processes" schema:"optional"` // the most under load; processes is the least
	Wanted       int `json:"wanted" schema:"optional"`        // how many the node keeps running now

	// Why it does not grow although work waits: memory, processor, failures, budget or "".
	HeldBy string `json:"held_by" schema:"optional"`
}

// Process is one process of a Host.
type Process struct {
	PID   int    `json:"pid"`   // 0 before there is one
	State string `json:"state"` // "starting", "ready" or "draining"
}

// Storage is what the node holds on disk. Sizes are in bytes.
type Storage struct {
	FileBytes       int64  `json:"file_bytes"`         // size of the data file
	FreeBytesInFile int64  `json:"free_bytes_in_file"` // of these, pages that are free for reuse
	LogFirstIndex   uint64 `json:"log_first_index"`    // 0: the log is empty
	LogLastIndex    uint64 `json:"log_last_index"`     //
	LogBytes        int64  `json:"log_bytes"`          // size of the log's files
	SnapshotIndex   uint64 `json:"snapshot_index"`     // 0: there is none
	DiskFreeBytes   int64  `json:"disk_free_bytes"`    // free for this user in data_dir, at most a second ago
	MinFreeBytes    int64  `json:"min_free_bytes"`     // [node] min_free_bytes; 0: no minimum
	LowSpace        bool   `json:"low_space"`          // less than that is free: as leader it refuses pushes

	Syncs           Syncs    `json:"syncs"`
	Failure         string   `json:"failure,omitempty"` // the disk's error: the node waits until it can write again
	Damage          string   `json:"damage,omitempty"`  // why the node is fetching another node's data file
	Streams         []Stream `json:"streams"`           // data files that are being sent or received
	StreamsSent     uint64   `json:"streams_sent"`      // completed since the node started
	StreamsReceived uint64   `json:"streams_received"`  //
	Scrub           Scrub    `json:"scrub"`
	Kept            []string `json:"kept,omitempty"` // folders with data files that differed from the other nodes'

	// Only with ?hash=1.
	StateHash      string `json:"state_hash,omitempty"`       // SHA-256 of the replicated state, hexadecimal
	StateHashIndex uint64 `json:"state_hash_index,omitempty"` // last index that is in it
}

// Stream is a data file that is sent to a node which lags behind the log, or whose own data file is
// unusable.
type Stream struct {
	Node    string    `json:"node"`    // the other one; "" when it is not known
	Sending bool      `json:"sending"` // else this node receives it
	Bytes   int64     `json:"bytes"`   // so far
	Total   int64     `json:"total"`   // 0: not known yet
	Since   time.Time `json:"since"`
}

// Syncs is how long the syncs of the log take. A push waits for one on the leader, and in a cluster
// for one on another node.
type Syncs struct {
	Slow         bool         `json:"slow"`          // the median reached 100 ms, and is not yet below 50
	Recent       int          `json:"recent"`        // how many of the last 16 syncs were in the last 30 s
	MedianMS     float64      `json:"median_ms"`     // the median of those, in milliseconds
	LongestMS    float64      `json:"longest_ms"`    // the longest of those
	Count        uint64       `json:"count"`         // since the node started
	TotalSeconds float64      `json:"total_seconds"` // that all of them took
	Buckets      []TimeBucket `json:"buckets"`       // a cumulative histogram of all of them
}

// Scrub describes the daily reading of everything on the disk, which finds flipped bits.
type Scrub struct {
	Running   bool       `json:"running"`
	Runs      uint64     `json:"runs"`        // completed since the node started
	Bytes     uint64     `json:"bytes"`       // read, since the node started
	LastEndAt *time.Time `json:"last_end_at"` // null: no run has completed
}

// Build is how this binary was made.
type Build struct {
	Version  string `json:"version"`  // of pogod
	Go       string `json:"go"`       // version of Go, such as "go1.27.0"
	PHP      bool   `json:"php"`      // whether it can run PHP
	Revision string `json:"revision"` // of the source, with "-dirty" when it was changed; "" when unknown

	Formats Formats `json:"formats"`
}

// Formats are the newest that this pogod knows. It opens all earlier ones.
type Formats struct {
	Data         int    `json:"data"` // of the data directory
	Log          int    `json:"log"`  // of the log's entries
	Backup       int    `json:"backup"`
	FeatureLevel uint64 `json:"feature_level"`
}

// ReadBuild returns how the running binary was made. The caller supplies the version, and whether
// it has PHP.
func ReadBuild(version string, php bool) Build {
	b := Build{Version: version, Go: runtime.Version(), PHP: php, Formats: Formats{
		Data: storage.FormatVersion, Log: command.EntryVersion, Backup: raftfsm.BackupVersion,
		FeatureLevel: command.MaxLevel(),
	}}
	info, ok := buildInfo()
	if !ok {
		return b
	}

	settings := map[string]string{}
	for _, s := range info.Settings {
		settings[s.Key] = s.Value
	}
	b.Revision = settings["vcs.revision"]
	if settings["vcs.modified"] == "true" && b.Revision != "" {
		b.Revision += "-dirty"
	}
	return b
}

var buildInfo = sync.OnceValues(debug.ReadBuildInfo)

// MarshalJSON writes the document with empty lists where the fields are nil.
func (s Status) MarshalJSON() ([]byte, error) {
	type plain Status // without this method
	p := plain(s)
	p.Notes = lists.OrEmpty(p.Notes)
	p.Problems = lists.OrEmpty(p.Problems)
	p.Node.RestartFor = lists.OrEmpty(p.Node.RestartFor)
	p.Node.Certificates = lists.OrEmpty(p.Node.Certificates)
	p.Raft.Members = lists.OrEmpty(p.Raft.Members)
	p.Clock.Nodes = lists.OrEmpty(p.Clock.Nodes)
	p.Queues = lists.OrEmpty(p.Queues)
	p.Unserved = lists.OrEmpty(p.Unserved)
	p.RemoteWorkers.Workers = lists.OrEmpty(p.RemoteWorkers.Workers)
	p.Times = lists.OrEmpty(p.Times)
	p.Pools = lists.OrEmpty(p.Pools)
	p.Schedules = lists.OrEmpty(p.Schedules)
	p.PHP.Hosts = lists.OrEmpty(p.PHP.Hosts)
	p.Storage.Streams = lists.OrEmpty(p.Storage.Streams)
	p.Storage.Syncs.Buckets = lists.OrEmpty(p.Storage.Syncs.Buckets)

	p.Workers = append([]Worker{}, p.Workers...) // a copy: the caller's stay as they are
	for i := range p.Workers {
		p.Workers[i].Queues = lists.OrEmpty(p.Workers[i].Queues)
	}
	return json.Marshal(p)
}

// Definitions says which configuration defines the queues, by its hash.
type Definitions struct {
	Hash   string `json:"hash"`   // in effect in the cluster; "" before there is one
	Own    string `json:"own"`    // of this node's configuration
	Differ bool   `json:"differ"` // they differ in more than queues that a file only needs
}
