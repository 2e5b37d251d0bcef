package api

import "time"

// The operations for cluster time and "pogod bench". They also work on a single node.
var (
	GetClock = get[Clock](v1+"/cluster/clock", Readers, Route{
		ID: "getClock", Tag: "cluster", Summary: "Get cluster time and the nodes' clocks",
	})
	ResetClock = post[Empty, ClockReset](v1+"/cluster/clock/reset", Admins, Route{
		ID: "resetClock", Tag: "cluster", Summary: "Set cluster time back to the clocks",
		Problems: []int{409},
	})
	ReadBench = get[NodeList](v1+"/cluster/bench", Readers, Route{
		ID: "readBench", Tag: "cluster", Summary: "Read the members' usage for pogod bench",
		Description: "The list of nodes, but never from a cache.",
	})
	CreateBenchQueue = post[Empty, BenchQueue](v1+"/cluster/bench", Admins, Route{
		ID: "createBenchQueue", Tag: "cluster", Summary: "Make a queue for pogod bench",
		Description: "Removing this queue deletes its jobs too. Unused, it is removed in about a minute.",
	})
)

// ClockOff is the distance from the median at which a clock counts as wrong.
const ClockOff = time.Second

// Clock is cluster time and the clocks that it comes from, as the answering node measures them.
// While cluster time is ahead of the median, it runs at half speed.
type Clock struct {
	Time    *time.Time  `json:"time"`     // cluster time; null: there is none yet
	Median  *time.Time  `json:"median"`   // of the voters' clocks; null: no majority was measured recently
	AheadMS int64       `json:"ahead_ms"` // how far time is ahead of the median
	Nodes   []NodeClock `json:"nodes"`    // sorted by id
}

// NodeClock is the clock of one node.
type NodeClock struct {
	Node     string   `json:"node"`
	Self     bool     `json:"self"`      // it is the node that answers
	Voter    bool     `json:"voter"`     // only the clocks of voters count
	OffsetMS *float64 `json:"offset_ms"` // from the median, above 0: ahead; null: not known
	ErrorMS  float64  `json:"error_ms"`  // the largest error of offset_ms, in either direction
	AgeMS    *int64   `json:"age_ms"`    // since it was measured; null: no recent measurement
}

// ClockReset is the answer of ResetClock.
type ClockReset struct {
	BackMS int64     `json:"back_ms"` // how far cluster time was set back
	Time   time.Time `json:"time"`    // cluster time now
}

// BenchQueue says where a run may push.
type BenchQueue struct {
	Queue  string `json:"queue"`
	Socket string `json:"socket"` // the path of [node] socket
}

// Usage is what a node has used of its machine.
//
// Except for cores, only the difference of two readings has a meaning. What cannot be read is 0.
type Usage struct {
	Seconds     float64 `json:"seconds"`      // on a steady clock
	Syncs       uint64  `json:"syncs"`        // of the log
	SyncSeconds float64 `json:"sync_seconds"` // that they took
	NodeSeconds float64 `json:"node_seconds"` // processor time of the node's process
	Cores       int     `json:"cores"`        // on which it may run
	BusySeconds float64 `json:"busy_seconds"` // of those cores, for any process
	Periods     uint64  `json:"periods"`      // of its cgroup's processor quota
	Throttled   uint64  `json:"throttled"`    // periods in which the quota ran out
}

// A run of "pogod bench" never stores more than this at once, because the data file does not shrink.
const (
	MaxBenchJobs  = 20_000
	MaxBenchBytes = 16 << 20 // of payloads
)
