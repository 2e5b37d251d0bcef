package raftfsm

import (
	"maps"
	"math"
	"slices"
	"time"

	"github.com/hashicorp/raft"

	"pogod/raftfsm/transport"
)

// heldFor is how long the receiver of a data file may take to make up a tenth of its lag. Then the log is no longer
// kept for it: a member that never catches up must not make the log grow forever.
const heldFor = 30 * time.Second

// logHold keeps the entries that came while a member received the data file.
type logHold struct {
	until time.Time
	lag   uint64 // in entries, when until was set
}

// unusedFor is how long a node remembers that a member has made no use of its file. It is far longer than any pause
// between two transfers.
const unusedFor = 5 * maxBackoff

// holdFor keeps the log for a member that was sent a whole file, unless it has made no use of the one before. A member
// that fetches a file does not say whether it has taken it, and may ask again and again. mu is held.
func (s *streams) holdFor(peer string) {
	now := s.clock.Now()
	maps.DeleteFunc(s.unused, func(_ string, at time.Time) bool { return now.Sub(at) > unusedFor })
	if _, again := s.unused[peer]; !again {
		s.held[peer] = logHold{now.Add(heldFor), math.MaxUint64}
	}
	s.unused[peer] = now
}

// follows notes that a member gets entries from the log, and how many applied ones it still lacks.
func (s *streams) follows(peer string, lag uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.unused, peer)
	if h, held := s.held[peer]; lag == 0 {
		delete(s.held, peer)
	} else if held && lag < h.lag-h.lag/10 {
		s.held[peer] = logHold{s.clock.Now().Add(heldFor), lag}
	}
}

// holding reports whether the log must be kept as it is.
func (s *streams) holding() bool {
	now := s.clock.Now()
	s.mu.Lock()
	defer s.mu.Unlock()
	maps.DeleteFunc(s.held, func(_ string, h logHold) bool { return now.After(h.until) })
	return len(s.held) > 0 || slices.ContainsFunc(s.active, func(t *stream) bool { return t.sending })
}

func (t streamed) appended(id raft.ServerID, args *raft.AppendEntriesRequest) {
	last := transport.LastOf(args)
	if last > 0 { // a heartbeat names no entry
		t.streams.follows(string(id), max(t.applied(), last)-last)
	}
}

// AppendEntries implements raft.Transport.
func (t streamed) AppendEntries(
	id raft.ServerID, to raft.ServerAddress, args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse,
) error {
	err := t.Member.AppendEntries(id, to, args, resp)
	if err == nil && resp.Success {
		t.appended(id, args)
	}
	return err
}

// AppendEntriesPipeline implements raft.Transport. raft opens one after any accepted append, however far the member
// lags.
func (t streamed) AppendEntriesPipeline(id raft.ServerID, to raft.ServerAddress) (raft.AppendPipeline, error) {
	p, err := t.Member.AppendEntriesPipeline(id, to)
	if err != nil {
		return nil, err
	}
	return streamedPipeline{p, t, id}, nil
}

type streamedPipeline struct {
	raft.AppendPipeline
	of streamed
	id raft.ServerID
}

// AppendEntries implements raft.AppendPipeline.
func (p streamedPipeline) AppendEntries(
	args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse,
) (raft.AppendFuture, error) {
	p.of.appended(p.id, args)
	return p.AppendPipeline.AppendEntries(args, resp)
}
