package raftfsm

import (
	"context"
	"log/slog"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"pogod/internal/bubble"
)

// A damaged data file leaves the log as the only copy of what the voters have lost.
func TestRebuildKeepsWhatTheVotersHaveLost(t *testing.T) {
	t.Parallel()
	bubble.Test(t, func(t *testing.T) {
		p := newPool(t, withMarks)
		w := p.join(nil)
		rollBack := p.snapshot()
		p.share(w, 5)
		last := w.group.Proof.committedEntry(w.group.FSM.Applied())
		p.stop(w)
		p.must(os.WriteFile(w.dir.File(damagedFile), []byte("a page is damaged"), 0o600))

		rollBack()
		p.commitMany()
		ctx, cancel := context.WithCancel(t.Context())
		cancel() // it tries once, and does not wait for another file
		w.wire = p.wire(w.id)
		peers := w.wire.transport()
		defer func() { p.must(peers.Close()) }()
		var err error
		w.group, err = Open(ctx, Config{
			Dir: w.dir, Clock: p.clock, Log: slog.New(slog.DiscardHandler), Transport: peers,
			Joins: true, Worker: true, Peers: p, LogBytes: p.logBytes,
		})
		p.stop(w)
		if err == nil || !strings.Contains(err.Error(), "which this node has applied") {
			t.Error("it starts with", err)
		}

		stopped, kept := OpenStopped(w.dir), false
		stopped.Entries(last.Index, func(l *raft.Log) bool {
			kept = sameEntry(l, last)
			return false
		})
		p.must(stopped.Close())
		if !kept {
			t.Errorf("entry %d is in no directory; the worker node is refused with %v", last.Index, w.dir.Refused())
		}
	})
}

// A history that has forgotten a term says nothing against it.
func TestALongOutageOvertakesNobody(t *testing.T) {
	t.Parallel()
	bubble.Test(t, func(t *testing.T) {
		p := newPool(t, withMarks)
		away := p.newHost()
		away.open(true)
		p.must(p.leader().group.Raft.AddNonvoter(raft.ServerID(away.id), away.id, 0, 0).Error())
		p.share(away, 3)
		away.separate(true)

		at := p.voter.group.FSM.extent()
		for n := uint64(1); n <= maxTerms; n++ { // real elections would take minutes
			l := &raft.Log{Index: at.index + n, Term: at.term + n, Data: entryOf(0), AppendedAt: time.Now()}
			p.must(p.voter.group.FSM.ApplyBatch([]*raft.Log{l})[0].(*Outcome).Err)
		}
		p.stop(p.voter)

		p.must(away.group.Proof.mayInstall(p.voter.dir.File(stateFile)))
		if err := away.dir.Refused(); err != nil {
			t.Error(err)
		}
	})
}

// A cluster stays without marks while one member is a release, or holds its level.
func TestALaggingWorkerNodeNeedsNoMarks(t *testing.T) {
	t.Parallel()
	bubble.Test(t, func(t *testing.T) {
		p := newPool(t, withoutMarks)
		w := p.join(nil)
		for range maxKept + 2 {
			w.separate(true)
			p.trim()
			w.separate(false)
			p.share(w, 1)
			p.until("the voter no longer keeps its log for the worker node", func() bool {
				return !p.commit(0).group.streams.holding()
			})
			p.share(w, 1)
		}
	})
}

func TestASoundWorkerNodeRebuilds(t *testing.T) {
	t.Parallel()
	for _, level := range []uint64{withoutMarks, withMarks} {
		bubble.Test(t, func(t *testing.T) {
			p := newPool(t, level)
			w := p.join(nil)
			w.peers = p
			// The log has the first marked term; not the term's beginning; a later term.
			for _, before := range []func(){func() {}, func() {}, p.restart} {
				before()
				p.share(w, 2)
				p.stop(w)
				p.must(os.WriteFile(w.dir.File(damagedFile), []byte("a page is damaged"), 0o600))
				p.commit(0)
				w.open(true)
			}
			p.share(w, 1)
		})
	}
}
