// Package backups sends backups, and watches the last good one.
package backups

import (
	"context"
	"io"
	"time"

	"pogod/raftfsm/lastbackup"
	"pogod/server/api"
	"pogod/server/call"
	"pogod/server/config"
	"pogod/server/subjects"
)

// Config is what the subject needs of its node.
type Config struct {
	Start func() (r io.ReadCloser, size int64, err error) // of exactly size bytes; the caller closes it
	Note  func(ctx context.Context, good lastbackup.Record, age time.Duration) error
	Last  func() lastbackup.Record

	ClusterTime func() int64          // in unix milliseconds
	Current     func() *config.Config // the configuration in effect
	IsPeer      func(id string) bool  // another member has that id
}

type subject struct {
	Config
	file subjects.Last[fileCheck]
}

// New returns the subject.
func New(cfg Config) subjects.Subject {
	s := &subject{Config: cfg}
	return subjects.Subject{
		Handlers: func() []call.Handler { return (&backups{start: cfg.Start, note: cfg.Note}).handlers() },
		Status:   s.status, Overview: s.overview, Metrics: putMetrics,
		Problems: s.problems, Posted: []*subjects.Kind{overdue}, Probe: s.checkFile,
	}
}

func (s *subject) status(_ context.Context, st *api.Status) error {
	st.Backup = s.doc()
	return nil
}

func (s *subject) overview(_ context.Context, o *api.Overview) error {
	o.Backup = s.doc()
	return nil
}

// doc returns nil if no backup was reported.
func (s *subject) doc() *api.Backup {
	last := s.Last()
	if last.TakenAt == 0 {
		return nil
	}

	age := time.Duration(max(s.ClusterTime()-last.TakenAt, 0)) * time.Millisecond
	limit := s.Current().Notices.BackupAge
	return &api.Backup{
		TakenAt: time.UnixMilli(last.TakenAt).UTC(), AgeSeconds: int64(age.Seconds()),
		Node: last.Node, File: last.File, Bytes: last.Bytes, Copied: last.Copied,
		Overdue: last.Regular && limit > 0 && age > limit,
	}
}
