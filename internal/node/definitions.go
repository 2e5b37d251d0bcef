package node

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strings"
	"time"

	"pogod/internal/admin"
	"pogod/internal/command"
	"pogod/internal/config"
	"pogod/internal/datadir"
	"pogod/internal/wake"
	"pogod/queue"
)

// The configuration files of a cluster are changed one after the other, and a node knows only its own. So it proposes
// only those queues and schedules that have changed in its file. To find them it stores what the file said at its last
// successful proposal.

// proposedFile stores that proposal in the data directory: the hash, a line feed, and the encoded definitions.
const proposedFile = "queues.read"

// loadProposed returns what the file holds; nil: this node has proposed nothing yet.
func loadProposed(dir *datadir.Dir) (*queue.Definitions, error) {
	b, err := os.ReadFile(dir.File(proposedFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	hash, encoded, _ := bytes.Cut(b, []byte("\n"))
	if err := queue.CheckDefinitions(encoded, string(hash)); err != nil {
		return nil, fmt.Errorf("%s: %w", dir.File(proposedFile), err)
	}
	d, err := queue.DecodeDefinitions(encoded)
	return &d, err
}

// saveProposed stores the definitions of a successful proposal. reconfiguring is held.
func (n *node) saveProposed(d queue.Definitions) {
	if n.proposed != nil && n.proposed.Equal(d) {
		return
	}
	n.proposed = &d
	encoded, hash := d.Encode()
	if err := datadir.WriteFile(n.dir.File(proposedFile), append([]byte(hash+"\n"), encoded...)); err != nil {
		n.log.Warn("could not save this node's queue settings in the data directory: "+
			"it may propose them again at its next start", "error", err)
	}
}

// proposeChanges proposes what differs between cfg and the last proposal. With whole, or on a
// single node, it proposes all of cfg. undo reverts the change. reconfiguring is held.
func (n *node) proposeChanges(
	ctx context.Context, cfg *config.Config, whole bool,
) (undo func(context.Context) error, err error) {
	former, after := n.definitions(n.current.Load()), n.definitions(cfg)
	n.leader.SetOwn(after.Encode())
	if !whole && n.proposed != nil && n.proposed.Equal(after) {
		return func(context.Context) error { n.leader.SetOwn(former.Encode()); return nil }, nil
	}

	was, is, err := n.redefine(ctx, after, func(now queue.Definitions) queue.Definitions {
		switch {
		case whole || n.cluster == nil:
			return now
		case n.proposed == nil:
			return now.New(after)
		}
		return *n.proposed
	})
	if err != nil {
		n.leader.SetOwn(former.Encode())
		return nil, err
	}

	return func(ctx context.Context) error {
		n.leader.SetOwn(former.Encode())
		_, _, err := n.redefine(ctx, was, func(queue.Definitions) queue.Definitions { return is })
		return err
	}, nil
}

// redefine applies the difference from before(now) to after to the definitions in force. It returns
// the definitions before and after the change.
func (n *node) redefine(
	ctx context.Context, after queue.Definitions, before func(now queue.Definitions) queue.Definitions,
) (was, is queue.Definitions, err error) {
	for {
		if err := n.catchUp(ctx); err != nil {
			return was, is, err
		}

		now, base := n.group.FSM.Definitions()
		next := now.Change(before(now), after)
		encoded, hash := next.Encode()
		if hash == base {
			return now, next, nil
		}

		if err = n.toLeader.Redefine(ctx, encoded, hash, base); err == nil {
			return now, next, n.catchUp(ctx)
		}
		// Another node's change may have come first.
		if n.catchUp(ctx) != nil || n.group.FSM.DefinitionsHash() == base {
			return was, is, err
		}
	}
}

const (
	askEvery  = time.Second
	askWithin = 5 * time.Second
)

// proposeAtEachLevel proposes what has changed in the file while the node was down, until that succeeds or life ends.
// It does so again when the feature level has risen, for the settings that were held back.
func (n *node) proposeAtEachLevel(life context.Context) {
	ticks := time.Tick(askEvery)
	var done uint64 // the level at which it has succeeded
	for {
		if level := n.group.FSM.Level(); level > done && n.proposedOwn(life) {
			done = level
		}
		if done == command.MaxLevel() || !wake.Wait(life, ticks) {
			return
		}
	}
}

func (n *node) proposedOwn(life context.Context) bool {
	ctx, cancel := context.WithTimeout(life, askWithin)
	defer cancel()
	n.reconfiguring.Lock()
	defer n.reconfiguring.Unlock()
	cfg := n.current.Load()
	if _, err := n.proposeChanges(ctx, cfg, false); err != nil {
		n.log.Debug("this node's queue settings are not applied yet", "error", err)
		return false
	}
	n.saveProposed(n.definitions(cfg))
	return true
}

// definitionsDoc says whose definitions of the queues are in force.
func (n *node) definitionsDoc() admin.Definitions {
	own := n.definitions(n.current.Load())
	_, hash := own.Encode()
	return admin.Definitions{Hash: n.group.FSM.DefinitionsHash(), Own: hash, Differ: n.leader.Differs()}
}

// maxNamed is how many queues and schedules a note names.
const maxNamed = 5

// noteDiffers names the queues and schedules that differ from this node's file. It returns "" if none do.
func (n *node) noteDiffers() string {
	if !n.leader.Differs() {
		return ""
	}

	now, _ := n.group.FSM.Definitions()
	names := differingTables(now, n.definitions(n.current.Load()))
	if len(names) == 0 {
		return "" // the definitions have just changed
	}

	more := ""
	if len(names) > maxNamed {
		names, more = names[:maxNamed], fmt.Sprintf(" and %d more", len(names)-maxNamed)
	}
	return fmt.Sprintf(`%s%s of the cluster differ from this node's configuration: another node's file has changed. `+
		`Give this node the newer file and reload it. Or, to undo that change, `+
		`"pogod config reload --queues" resets all queues and schedules to this node's file`,
		strings.Join(names, ", "), more)
}

// differingTables names the queues and schedules that differ, as a file does.
func differingTables(a, b queue.Definitions) []string {
	names := a.Differences(b)
	for i, name := range names {
		if names[i] = config.TableHeader("[queue." + name + "]"); name == "" {
			names[i] = "[queue]"
		}
	}
	for _, name := range a.ScheduleDifferences(b) {
		names = append(names, fmt.Sprintf("[[schedule]] %q", name))
	}
	return names
}

func definitions(cfg *config.Config) queue.Definitions {
	d := queue.Definitions{
		Default: definition(cfg.Queue.Defaults), AutoCreate: cfg.Queue.AutoCreate,
		Queues: map[string]queue.Definition{}, Schedules: schedules(cfg),
	}
	for _, q := range cfg.Queue.Declared {
		d.Queues[q.Name] = definition(q)
	}
	return d
}

func definition(q config.Queue) queue.Definition {
	return queue.Definition{
		MaxMessages: uint64(q.MaxMessages), MaxBytes: uint64(q.MaxBytes), MaxPayloadBytes: uint64(q.MaxPayloadBytes),
		MaxAttempts: uint64(q.MaxAttempts), VisibilityTimeout: q.VisibilityTimeout, Backoff: q.Backoff,
		MaxCrashes: uint64(q.MaxCrashes), MaxFailed: uint64(q.MaxFailed), RetainFailed: q.RetainFailed,
		FailedTo: q.FailedTo, MaxCompleted: uint64(q.MaxCompleted), MaxIdempotencyKeys: uint64(q.MaxIdempotencyKeys),
	}
}
