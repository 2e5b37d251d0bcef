package definitions

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync/atomic"
	"time"

	"pogod/internal/datadir"
	"pogod/internal/wake"
	"pogod/queue"
	"pogod/server/config"
	"pogod/server/config/definitions/merge"
	"pogod/workers/hosts"
)

// askEvery is the pause between two attempts to propose.
const askEvery = time.Second

// NoteUnsure is the note of a reload whose change the cluster has not confirmed.
const NoteUnsure = "the cluster has not confirmed the change of the queues and schedules: " +
	"this node completes it when a majority is back, unless later reloads have replaced it"

// Config is what a Submitter needs.
type Config struct {
	Editor      *Editor
	Differences *Differences
	Current     func() *config.Config                 // the configuration in effect
	SetOwn      func(definitions []byte, hash string) // see leader.Leader.SetOwn
	Disposable  func() bool                           // this is a worker node with a credential
	AgreedLevel uint64                                // up to which this node lets the feature level rise
	Dir         *datadir.Dir
	Log         *slog.Logger
}

// Submitter brings the changes of this node's file into the definitions in force. The files of a cluster are changed
// one after the other, and a node knows only its own. So it proposes only the queues and schedules that have changed in
// its file, and remembers what the file said at its last proposal to find them.
//
// The reload lock guards it. Only Run and CreateNamed may be called without that lock.
type Submitter struct {
	cfg   Config
	state State

	last *queue.Definitions // the file at the last proposal; nil: none yet
	// first is the file of the start, while last is nil. It is made before the file that is proposed: the feature level
	// may rise in between, and a file without the settings of later levels would seem to remove them.
	first  queue.Definitions
	stored string  // the hash in proposedFile
	unsure *change // a proposal whose outcome is unknown; nil: none
	// early has the queues that were created for starting scripts since the last proposal.
	early map[string]queue.Definition

	offered atomic.Pointer[earlyQueues] // nil unless the hosts of a new configuration are starting
}

// NewSubmitter returns a Submitter. Call Load before its first proposal.
func NewSubmitter(cfg Config) *Submitter { return &Submitter{cfg: cfg, state: cfg.Editor.State} }

// Reload begins to change the definitions to those of next. With whole, the queues and schedules that have not changed
// in this node's file are reset too.
func (s *Submitter) Reload(next *config.Config, whole bool) *Reload {
	r := &Reload{submitter: s, file: s.cfg.Editor.File(next), whole: whole}
	if whole {
		inForce, _ := s.state.Definitions()
		r.resets = differingTables(inForce, r.file)
	}
	return r
}

// Reload is the part of one reload that concerns the definitions. It changes nothing until Commit, but for OfferEarly.
type Reload struct {
	submitter *Submitter
	file      queue.Definitions
	whole     bool
	resets    []string
}

// Resets names the tables that the reload changes although the file may not have changed.
func (r *Reload) Resets() []string { return r.resets }

// Note says how the definitions in force differ from the file after the reload, and is "" if they do not.
func (r *Reload) Note() string {
	if r.submitter.unsure != nil {
		return NoteUnsure
	}
	return r.submitter.cfg.Differences.Note()
}

// Commit puts the changes into effect. After an error nothing has changed. A change whose outcome is unknown counts as
// made, and Submitter.Run completes it.
func (r *Reload) Commit(ctx context.Context) error {
	s := r.submitter

	// A reload of the code alone needs no majority.
	unchanged := !r.whole && s.last != nil && s.last.Equal(r.file)
	if unchanged {
		now, _ := s.state.Definitions()
		if s.cfg.Editor.Replicated(s.merged(now, r.file, r.whole)).Equal(now) {
			return nil
		}
	}

	s.setOwn(r.file)
	err := s.propose(ctx, r.file, r.whole)
	if err == nil || unchanged {
		return nil
	}

	s.setOwn(s.cfg.Editor.File(s.cfg.Current()))
	if errors.Is(context.Cause(ctx), hosts.ErrSuperseded) {
		err = hosts.ErrSuperseded
	}
	return fmt.Errorf("the queues could not be defined: %w", err)
}

func (s *Submitter) setOwn(file queue.Definitions) {
	own := s.cfg.Editor.Replicated(file)
	s.cfg.SetOwn(own.Encode())
}

// propose is Commit, but always asks the leader.
func (s *Submitter) propose(ctx context.Context, file queue.Definitions, whole bool) error {
	if err := s.completeUnsure(ctx); err != nil {
		return err
	}

	unsure, err := s.cfg.Editor.redefine(ctx, func(now queue.Definitions) queue.Definitions {
		return s.merged(now, file, whole)
	})
	switch {
	case unsure != nil && !s.cfg.Editor.Alone: // a single node loses an answer only when it stops
		s.saveUnsure(unsure)
	case err != nil:
		return err
	}
	s.saveProposed(file)
	return nil
}

// completeUnsure repeats a change whose outcome was unknown, as far as that undoes no later one.
func (s *Submitter) completeUnsure(ctx context.Context) error {
	c := s.unsure
	if c == nil {
		return nil
	}

	_, err := s.cfg.Editor.redefine(ctx, func(now queue.Definitions) queue.Definitions {
		if c.seemsLost(s.state.Queues(), now) {
			return merge.Rebase(c.sent, c.base, now)
		}
		return now
	})
	if err == nil {
		s.forgetUnsure()
	}
	return err
}

// seemsLost reports whether the change has not been made, as far as the node can tell.
func (c *change) seemsLost(table *queue.Table, now queue.Definitions) bool {
	if table != c.table { // the node has restarted, or has received another data file
		return now.Equal(c.base)
	}
	// After two changes, this one may have been made and then undone by another node. It must not come back then.
	return table.Defined()-c.defined < 2
}

// Run proposes what has changed in the file while the node was down, until that succeeds. It does so again
// when the feature level has risen, for the settings that were held back, and after a change whose outcome is unknown.
// It ends with life. tryLocked calls its function with the reload lock held, or not at all.
func (s *Submitter) Run(life context.Context, tryLocked func(context.Context, func(context.Context) error) error) {
	var done uint64 // the level at which it has succeeded
	for {
		err := tryLocked(life, func(ctx context.Context) error {
			level := s.state.Level()
			if level == done && s.unsure == nil {
				return nil
			}
			err := s.ProposeCurrent(ctx)
			if err == nil {
				done = level
			}
			return err
		})
		if err != nil {
			s.cfg.Log.Debug("this node's queue settings are not applied yet", "error", err)
		}
		if !wake.Wait(life, time.After(askEvery)) {
			return
		}
	}
}

// ProposeCurrent proposes the file that the node runs with, once.
func (s *Submitter) ProposeCurrent(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, askWithin)
	defer cancel()

	file := s.cfg.Editor.File(s.cfg.Current())
	if c := s.cfg.Differences.Compare(); s.cfg.Editor.Alone && c.InForce == c.Own {
		// It defined them when it began to lead.
		s.saveProposed(file)
		return nil
	}

	// A node that lags may be below the level of its last proposal. Its file would then seem to undo that.
	if s.last != nil && !s.cfg.Editor.Alone && s.state.Level() < s.cfg.AgreedLevel {
		s.setOwn(file)
		if err := s.cfg.Editor.Edit(ctx, func(now queue.Definitions) queue.Definitions { return now }); err != nil {
			return err
		}
		file = s.cfg.Editor.File(s.cfg.Current())
	}
	return s.proposeUnchanged(ctx, file)
}

// proposeUnchanged proposes a file that no reload has changed.
func (s *Submitter) proposeUnchanged(ctx context.Context, file queue.Definitions) error {
	s.first = file
	s.setOwn(file)
	return s.propose(ctx, file, false)
}
