// Package disk shows the node's files, its free space, and how long its syncs take.
package disk

import (
	"time"

	"pogod/raftfsm"
	"pogod/raftfsm/disk"
	"pogod/server/config"
	"pogod/server/subjects"
	"pogod/storage"
)

// Config is what the subject needs of its node.
type Config struct {
	Group      Group
	StoreStats func() (storage.Stats, error)
	Space      *disk.Space
	SlowDisks  func() map[string]time.Duration // of all members, by name: the time of a sync
	Copies     func() (text, advice string)    // about old copies of the data; it reads the directory

	Current func() *config.Config // the configuration in effect
	Leading func() bool
	Failure func() error // why the node cannot continue, or nil
}

// Group is the node's log and data file. *raftfsm.Group implements it.
type Group interface {
	KeptFiles() []string
	LogStats() (raftfsm.LogStats, error)
	ScrubStats() raftfsm.ScrubStats
	Streams() (running []raftfsm.Stream, sent, received uint64)
	Syncs() disk.SyncStats
}

type subject struct {
	Config
	kept   subjects.Last[[]string] // the data files that have differed
	copies subjects.Last[subjects.Problem]
}

// New returns the subject.
func New(cfg Config) subjects.Subject {
	d := &subject{Config: cfg}
	return subjects.Subject{
		Status: d.status, Report: d.report, Metrics: Metrics,
		Problems: d.problems, Posted: []*subjects.Kind{slow, low}, Probe: func() { d.listKept() },
	}
}
