package raftfsm

import (
	"context"
	"io"
	"log/slog"
	"slices"
	"strings"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
)

// LibraryLog passes the log lines of a raft library to log. Errors get the level errorsAt. Everything else gets the
// debug level, because even a healthy start warns of an election.
func LibraryLog(log *slog.Logger, name string, errorsAt slog.Level) hclog.Logger {
	l := hclog.NewInterceptLogger(&hclog.LoggerOptions{Name: name, Level: hclog.Info, Output: io.Discard})
	l.RegisterSink(sinkAdapter{log, errorsAt})
	return l
}

type sinkAdapter struct {
	log      *slog.Logger
	errorsAt slog.Level
}

// unreached are prefixes of raft's errors about a member that is down or lags. raft logs many a second; package cluster
// and streams report the same once.
var unreached = []string{
	"failed to get log",
	"failed to appendEntries to", "failed to heartbeat to", "failed to make requestVote RPC",
	"failed to pipeline appendEntries", "failed to start pipeline replication to",
}

// Accept implements hclog.SinkAdapter.
func (s sinkAdapter) Accept(name string, level hclog.Level, msg string, args ...any) {
	known := slices.ContainsFunc(unreached, func(begin string) bool { return strings.HasPrefix(msg, begin) })
	isPutOff := slices.Contains(args, any(raft.ErrNothingNewToSnapshot)) // each second, while a member catches up
	at := slog.LevelDebug
	if level >= hclog.Error && !known && !isPutOff {
		at = s.errorsAt
	}
	s.log.Log(context.Background(), at, name+": "+msg, args...)
}
