package status

import (
	"context"
	"crypto/sha256"
	"time"

	"github.com/hashicorp/raft"

	"pogod/cron"
	"pogod/queue"
	"pogod/raftfsm"
	"pogod/raftfsm/disk"
	"pogod/server/cluster"
	"pogod/storage"
	"pogod/workers"
	"pogod/workers/hosts"
)

// State is the node's copy of the replicated state. *raftfsm.FSM implements it.
type State interface {
	Applied() uint64
	Indexes() (applied, committed uint64)
	Level() uint64
	NextTick() (due, now int64)
	Queues() *queue.Table
	Schedules(read func(s *cron.State, now int64)) error
	StoreStats() (storage.Stats, error)
	Hash() (sum [sha256.Size]byte, applied uint64, err error)
}

// Group is the node's log and data file. *raftfsm.Group implements it.
type Group interface {
	KeptFiles() []string
	LogStats() (raftfsm.LogStats, error)
	ScrubStats() raftfsm.ScrubStats
	Streams() (running []raftfsm.Stream, sent, received uint64)
	Syncs() disk.SyncStats
}

// Raft is the part of *raft.Raft that the status shows.
type Raft interface {
	State() raft.RaftState
	LeaderWithID() (raft.ServerAddress, raft.ServerID)
	CurrentTerm() uint64
	CommitIndex() uint64
}

// Session is the node's registration with its cluster. *proposer.Proposer implements it.
type Session interface {
	Session() uint64
	Age(applied uint64) (age time.Duration, known bool)
}

// Cluster is the other members. The parts of a cluster.Cluster implement it together.
type Cluster interface {
	Members() []cluster.Member
	SlowDisks() map[string]time.Duration
	MajorityLost() error
	Split() error
	Certificate() (expires time.Time, err error)
	Unwanted(ctx context.Context, node string, queues []string) (unwanted []string, err error)
}

// Hosts are the node's PHP hosts. *hosts.Hosts implements it.
type Hosts interface {
	Status() []hosts.HostStatus
	Pages() hosts.PageStatus
	NotReady() error
	ReloadError() string
}

// Runners are the node's workers. *workers.Runners implements it.
type Runners interface {
	Status() []workers.WorkerStatus
	Activities() []workers.Activity
}

// QueueStats reads the statistics of queues. *client.Client implements it.
type QueueStats interface {
	Stats(ctx context.Context, name string) ([]queue.Stats, error)
	Seen(name string) ([]queue.Stats, error)
}

// Identity is what does not change about a node once it serves.
type Identity struct {
	ID        string
	Version   string // of pogod
	HasPHP    bool
	DataDir   string
	StartedAt time.Time
}
