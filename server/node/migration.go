package node

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"time"

	"pogod/internal/wake"
	"pogod/raftfsm"
	"pogod/server/migrate"
)

const (
	askMembersEvery = 250 * time.Millisecond
	logStepEvery    = 2 * time.Second
)

// migration is how far the node is with data of the first format.
type migration struct {
	standing atomic.Pointer[migrate.Standing] // what the other members are told; nil: this node never had such data
	step     atomic.Pointer[string]           // what it does or waits for
}

// encoded is the answer to other members.
func (m *migration) encoded() []byte {
	b, _ := json.Marshal(m.standing.Load()) // of plain values
	return b
}

// migrate brings the data directory to today's format, if it has the first one. The cluster port is open, if the node
// has one.
func (n *node) migrate(ctx context.Context) error {
	m, err := migrate.Open(n.dir)
	if err == nil && m != nil {
		stop := n.showMigration(ctx)
		err = errors.Join(n.runMigration(ctx, m), m.Close())
		stop()
	}
	if err != nil {
		return n.adviseMigration(err)
	}

	chosen, err := migrate.Chosen(n.dir)
	n.migration.standing.Store(chosen)
	return err
}

func (n *node) runMigration(ctx context.Context, m *migrate.Migration) error {
	if err := m.LogLost(); err != nil {
		return err
	}

	kept := n.dir.File(migrate.Kept)
	if n.cluster != nil {
		chosen, err := n.awaitChoice(ctx, m)
		if err != nil {
			return err
		}
		if chosen.Migrated {
			if err := m.Follow(*chosen); err != nil {
				return err
			}
			n.log.Info("another member has migrated the data, and this node receives its data file",
				"node", chosen.Node, "old_files", kept)
			return nil
		}
	}

	r, err := m.Run(ctx, migrate.Options{Progress: func(done, total int64) {
		if done < total {
			n.migration.step.Store(new(fmt.Sprintf("%d of %d jobs are written", done, total)))
		} else {
			n.migration.step.Store(new(fmt.Sprintf("verifying %d jobs", total)))
		}
	}})
	if err == nil {
		n.log.Info("the data is migrated; delete the old files once you will not go back",
			"jobs", r.Jobs, "queues", r.Queues, "old_files", kept)
	}
	return err
}

// awaitChoice asks the other members until it is known whose data the cluster continues with.
func (n *node) awaitChoice(ctx context.Context, m *migrate.Migration) (*migrate.Standing, error) {
	own := m.Standing()
	n.migration.standing.Store(&own)
	for ticks := time.Tick(askMembersEvery); ; {
		said, failed := n.cluster.Standings(ctx)
		others := map[string]migrate.Standing{}
		for id, b := range said {
			var s *migrate.Standing
			if json.Unmarshal(b, &s) == nil && s != nil {
				others[id] = *s
			} else {
				failed[id] = errors.New("it has no data of the first format")
			}
		}

		chosen, silent, err := migrate.Choose(own, m.Voters(), others)
		if chosen != nil || err != nil {
			return chosen, err
		}
		n.migration.step.Store(new(n.waitsFor(silent, failed)))
		if !wake.Wait(ctx, ticks) {
			return nil, ctx.Err()
		}
	}
}

func (n *node) waitsFor(silent []string, failed map[string]error) string {
	if len(silent) == 0 {
		return "waiting for the member with the newest log, which migrates for all"
	}
	return "waiting for all voters, to find the newest log (if one is lost for good, see `pogod migrate --help`): " +
		strings.Join(mapped(silent, func(id string) string {
			if failed[id] == nil {
				return "node " + id + ": its address is not known, so name it in [cluster] join"
			}
			return fmt.Sprintf("node %s at %s: %v", id, n.cluster.Address(id), failed[id])
		}), "; ")
}

// showMigration tells the log, the admin endpoint and the service manager what the migration does, until stop.
func (n *node) showMigration(ctx context.Context) (stop func()) {
	n.migration.step.Store(new("reading the old files"))
	state := func() error {
		return errors.New("migrating the data from the first format: " + *n.migration.step.Load())
	}
	return n.showWaiting(ctx, "migrating", state)
}

// adviseMigration adds to an error what the operator can do.
func (n *node) adviseMigration(err error) error {
	err = fmt.Errorf("migrate the data from the first format: %w", err)
	if errors.Is(err, raftfsm.ErrLogLost) || errors.Is(err, raftfsm.ErrLogDamaged) {
		return fmt.Errorf("%w; `pogod cluster recover` keeps the remaining data and reports what may be missing. "+
			"In a cluster, run it on another member, see `pogod migrate --help`", err)
	}
	return err
}
