package raftfsm

import (
	"maps"
	"slices"

	"github.com/hashicorp/raft"

	"pogod/cron"
	"pogod/internal/command"
	"pogod/storage"
)

// A restored or recovered data file has the schedules of another group, and a copy of production must not fire those.
// So the first node of the new group fits them to its configuration. It does that before raft first runs: nothing can
// have fired, and no other node has the file, so the change needs no entry of the log.

// fitInherited does that, if this node is about to begin a group with such a file. After a crash it does so again.
func (g *Group) fitInherited() error {
	_, last, err := g.log.Indexes()
	if err != nil {
		return err
	}
	if g.cfg.Schedules == nil || last > 0 || g.FSM.Applied() > 0 || !g.isOnlyMemberOf(g.snaps.marker()) {
		return nil
	}

	var fitted fitting
	err = storage.Guard(func() (err error) {
		fitted, err = g.FSM.fitSchedules(g.cfg.Schedules())
		return err
	})
	if err != nil {
		return err
	}

	for _, id := range fitted.removed {
		g.cfg.Log.Warn("a schedule of the restored or recovered data is removed: this node's configuration lacks it",
			"schedule", id)
	}
	for _, name := range fitted.keptRuns {
		g.cfg.Log.Warn(`the runs of a former schedule are kept for a node that has it: "pogod queue peek" and `+
			`"pogod queue failed" show them, and "pogod queue clear" deletes those that wait`, "queue", name)
	}
	return nil
}

func (g *Group) isOnlyMemberOf(m *marker) bool {
	if m == nil {
		return false
	}
	members := m.Meta.Configuration.Servers
	return len(members) == 1 && members[0].ID == raft.ServerID(g.cfg.Dir.NodeID())
}

// fitting is what fitSchedules has done.
type fitting struct {
	removed  []string // ids of schedules
	keptRuns []string // queues of runs that have jobs, and no schedule any more
}

// fitSchedules removes the stored schedules that own lacks, gives the others the settings of own, and commits. It adds
// none: cluster time is still that of the backup, so a new schedule would catch up. No entry is applied meanwhile.
func (f *FSM) fitSchedules(own map[string]string) (done fitting, err error) {
	f.mu.Lock()
	defer f.mu.Unlock()

	stored, next := f.cron.Definitions(), map[string]string{}
	for _, id := range slices.Sorted(maps.Keys(stored)) {
		if encoded, stays := own[id]; stays {
			next[id] = cron.Within(encoded, f.Features())
		} else {
			done.removed = append(done.removed, id)
		}
	}
	if maps.Equal(stored, next) {
		return done, nil
	}

	tx, err := f.store.Tx()
	if err != nil {
		return done, err
	}
	f.env.Tx, f.env.Now = tx, f.now
	env := f.cronEnv()
	env.Queues = keepingRuns{scheduleQueues{f}, &done.keptRuns}
	if err := f.cron.Define(env, next); err != nil {
		f.stopOnError(err) // or Close would commit half of it
		return done, err
	}
	f.cron.Tasks.Prune()

	d := f.queue.Definitions()
	d.Schedules = next
	_, hash := d.Encode()
	f.queue.SetDefinitionsHash(hash)
	f.commitOrStop()
	return done, f.err
}

// keepingRuns is a cron.Queues that deletes no accepted job. A member that joins later may have the schedule.
type keepingRuns struct {
	scheduleQueues
	kept *[]string
}

func (k keepingRuns) DropRuns(name string) error {
	if k.f.queue.HasRuns(name) {
		*k.kept = append(*k.kept, name)

		// A restore may have paused it. Such a member adds the schedule without a pause, so nobody would resume it.
		_, err := k.f.queue.Apply(&k.f.env, &command.Command{Op: command.Resume, Queue: name})
		return err
	}
	return k.scheduleQueues.DropRuns(name)
}
