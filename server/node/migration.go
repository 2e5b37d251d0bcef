package node

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync/atomic"
	"time"

	"pogod/internal/datadir"
	"pogod/internal/wake"
	"pogod/raftfsm"
	"pogod/server/cluster"
	"pogod/server/node/migrate"
)

const askMembersEvery = 250 * time.Millisecond

// migration is how far the node is with data of the first format.
type migration struct {
	logEnd atomic.Pointer[migrate.LogEnd] // what the other members are told; nil: this node never had such data
	step   atomic.Pointer[string]         // what it does or waits for
}

// encoded is the answer to other members.
func (g *migration) encoded() []byte {
	b, _ := json.Marshal(g.logEnd.Load()) // of plain values
	return b
}

// migrating is what a migration needs of the start.
type migrating struct {
	dir         *datadir.Dir
	cluster     *cluster.Cluster // its port is open; nil on a single node
	log         *slog.Logger
	showWaiting func(ctx context.Context, role string, state func() error) (stop func())
}

// run brings the data directory to today's format, if it has the first one.
func (g *migration) run(ctx context.Context, at migrating) error {
	m, err := migrate.Open(at.dir)
	if err == nil && m != nil {
		g.step.Store(new("reading the old files"))
		stop := at.showWaiting(ctx, "migrating", func() error {
			return errors.New("migrating the data from the first format: " + *g.step.Load())
		})
		err = errors.Join(g.convert(ctx, at, m), m.Close())
		stop()
	}
	if err != nil {
		return adviseMigration(err)
	}

	chosen, err := migrate.Chosen(at.dir)
	g.logEnd.Store(chosen)
	return err
}

func (g *migration) convert(ctx context.Context, at migrating, m *migrate.Migration) error {
	if err := m.LogLost(); err != nil {
		return err
	}

	kept := at.dir.File(migrate.Kept)
	if at.cluster != nil {
		chosen, err := g.awaitChoice(ctx, at.cluster, m)
		if err != nil {
			return err
		}
		if chosen.Migrated {
			if err := m.Follow(*chosen); err != nil {
				return err
			}
			at.log.Info("another member has migrated the data, and this node receives its data file",
				"node", chosen.Node, "old_files", kept)
			return nil
		}
	}

	r, err := m.Run(ctx, migrate.Options{Progress: func(done, total int64) {
		if done < total {
			g.step.Store(new(fmt.Sprintf("%d of %d jobs are written", done, total)))
		} else {
			g.step.Store(new(fmt.Sprintf("verifying %d jobs", total)))
		}
	}})
	if err == nil {
		at.log.Info("the data is migrated; delete the old files once you will not go back",
			"jobs", r.Jobs, "queues", r.Queues, "old_files", kept)
	}
	return err
}

// awaitChoice asks the other members until it is known whose data the cluster continues with.
func (g *migration) awaitChoice(
	ctx context.Context, c *cluster.Cluster, m *migrate.Migration,
) (*migrate.LogEnd, error) {
	own := m.LogEnd()
	g.logEnd.Store(&own)
	for ticks := time.Tick(askMembersEvery); ; {
		said, failed := c.DataFiles.LogEnds(ctx)
		others := map[string]migrate.LogEnd{}
		for id, b := range said {
			var s *migrate.LogEnd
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
		g.step.Store(new(waitsFor(c, silent, failed)))
		if !wake.Wait(ctx, ticks) {
			return nil, ctx.Err()
		}
	}
}

func waitsFor(c *cluster.Cluster, silent []string, failed map[string]error) string {
	if len(silent) == 0 {
		return "waiting for the member with the newest log, which migrates for all"
	}

	var reasons []string
	for _, id := range silent {
		if failed[id] == nil {
			reasons = append(reasons, "node "+id+": its address is not known, so name it in [cluster] join")
		} else {
			reasons = append(reasons, fmt.Sprintf("node %s at %s: %v", id, c.Roster.Address(id), failed[id]))
		}
	}
	return "waiting for all voters, to find the newest log (if one is lost for good, see `pogod migrate --help`): " +
		strings.Join(reasons, "; ")
}

// adviseMigration adds to an error what the operator can do.
func adviseMigration(err error) error {
	err = fmt.Errorf("migrate the data from the first format: %w", err)
	if errors.Is(err, raftfsm.ErrLogLost) || errors.Is(err, raftfsm.ErrLogDamaged) {
		return fmt.Errorf("%w; `pogod cluster recover` keeps the remaining data and reports what may be missing. "+
			"In a cluster, run it on another member, see `pogod migrate --help`", err)
	}
	return err
}
