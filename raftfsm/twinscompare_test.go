//go:build !race

package raftfsm_test

import (
	"context"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"pogod/cron"
	tasks "pogod/cron/scheduled"
	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/kv"
	"pogod/queue"
	"pogod/storage"
)

// What must be equal on twins: the outcomes, the files, and all that they show to the rest of a node.

// compareValues compares what the steady replica has with what another one has.
func compareValues(what string, other *replica, steady, others any) *difference {
	if reflect.DeepEqual(steady, others) {
		return nil
	}
	return &difference{
		kind:   fmt.Sprintf("%s differs on the %s replica", what, other.name),
		detail: fmt.Sprintf("steady: %+v\n%s: %+v", steady, other.name, others),
	}
}

// compareTick checks that a lone Tick has work only if each replica, as a leader, would have proposed it. They may
// differ in when a Tick is due, because each knows only a lower bound.
func compareTick(s *step, dueOnAll int64) *difference {
	answers := s.answers()
	if len(answers) != 1 || answers[0].Op != command.Tick || answers[0].result.Count == 0 || dueOnAll <= s.time {
		return nil
	}
	expected := fmt.Sprintf("it expects one at %d ms", dueOnAll-firstTime)
	return &difference{"a replica does not know that a Tick is due", expected}
}

// fileSum is the hash of a data file, and its format, which the hash leaves out.
type fileSum struct {
	hash   [32]byte
	format int
}

// hash commits.
func (r *replica) hash() (sum fileSum) {
	var err error
	sum.hash, _, err = r.fsm.Hash()
	r.must(err)
	r.must(r.fsm.View(func(tx *storage.Tx) error {
		sum.format, err = tx.Format()
		return err
	}))
	return sum
}

// compareFiles commits, compares the files, and checks that the other one agrees with itself.
func (w *twins) compareFiles(other *replica) *difference {
	if w.steady.hash() != other.hash() {
		steady, others := w.steady.records(), other.records()
		return &difference{
			kind: fmt.Sprintf("the file differs on the %s replica", other.name),
			detail: fmt.Sprintf("only steady:\n%s\nonly %s:\n%s",
				onlyIn(steady, others), other.name, onlyIn(others, steady)),
		}
	}

	if err := other.fsm.Inspect((*queue.Reader).Check); err != nil {
		return &difference{fmt.Sprintf("the %s replica contradicts itself", other.name), err.Error()}
	}
	return nil
}

// records returns a line for each value of the file.
func (r *replica) records() map[string]bool {
	all := map[string]bool{}
	r.must(r.fsm.View(func(tx *storage.Tx) error {
		return tx.Walk(func(path [][]byte, key, value []byte) {
			if string(key) != "epoch" { // each file has its own
				all[fmt.Sprintf("    %q %q %.300q", path, key, value)] = true
			}
		})
	}))
	return all
}

func onlyIn(these, others map[string]bool) string {
	lines := slices.DeleteFunc(slices.Sorted(maps.Keys(these)), func(line string) bool { return others[line] })
	return strings.Join(lines[:min(len(lines), 10)], "\n")
}

// sight is something that a replica shows.
type sight struct {
	what  string
	value any
}

// compareSights does not commit.
func (w *twins) compareSights(other *replica) *difference {
	for i, others := range other.sights() {
		if found := compareValues(others.what, other, w.shown[i].value, others.value); found != nil {
			return found
		}
	}
	return nil
}

func (r *replica) sights() []sight {
	f := r.fsm
	_, now := f.NextTick()
	d, hash := f.Definitions()
	all := []sight{
		{"the level", f.Level()},
		{"the time", now},
		{"the counter", f.Counter()},
		{"the last comparison", string(f.Comparison())},
		{"the list of sessions", f.Sessions()},
		{"the list of deliveries", r.deliveries()},
		{"the set of definitions", []any{d, hash}},
		{"the list of queues", f.Queues().Names()},
		{"the list of backlogs", f.Backlogs(nil)},
		{"the next slot", f.NextSlot()},
		{"the list of due schedules", fmt.Sprintf("%+v", f.DueSlots(cron.Never, cron.MaxDue))},
	}
	r.must(f.Schedules(func(s *cron.State, _ int64) { all = append(all, sight{"the status of schedules", s.All()}) }))

	all = append(all, sight{"the list of scheduled tasks", r.scheduledTasks()})

	for _, name := range comparedQueues {
		all = append(all, r.sightsOfQueue(name)...)
	}
	return append(all, r.sightsOfLocks()...)
}

func (r *replica) scheduledTasks() (all []tasks.History) {
	client := tasks.Client{Proposer: noProposer{}, Reader: r.fsm}
	listed, _, err := client.Select(context.Background(), func(*tasks.Status) bool { return true })
	r.must(err)
	for _, t := range listed {
		h, err := client.History(context.Background(), t.ID)
		r.must(err)
		all = append(all, h)
	}
	return all
}

func (r *replica) deliveries() (all []queue.Delivery) {
	for _, session := range slices.Sorted(maps.Keys(r.fsm.Sessions())) {
		all, _ = r.fsm.Reserved(all, session)
	}
	all = append(all, r.fsm.Remote()...)
	for i := range all {
		if len(all[i].Payload) == 0 { // nil means the same
			all[i].Payload = nil
		}
	}
	return all
}

func (r *replica) sightsOfQueue(name string) []sight {
	var stats queue.Stats
	r.must(r.fsm.Inspect(func(s *queue.Reader, tx *storage.Tx) (err error) {
		stats, err = s.Stats(tx, name)
		return err
	}))

	table := r.fsm.Queues()
	maxPayload, declared := table.Declared(name)
	return []sight{
		{"the status of a queue", stats},
		{"the gate of a queue", table.Gate(name)},
		{"the table's entry of a queue", []any{name, table.Ready(name), table.Paused(name), maxPayload, declared}},
	}
}

// noProposer is that of a client that only reads its own replica.
type noProposer struct{ kv.Proposer }

func (noProposer) LastIndex() uint64 { return 0 }

func (r *replica) sightsOfLocks() []sight {
	if r.fsm.Level() < kv.Level {
		return nil
	}
	client := kv.NewClient(kv.Config{Proposer: noProposer{}, Reader: r.fsm, Clock: clock.System()})

	stats, err := client.Stats(context.Background())
	r.must(err)
	locks, _, err := client.Locks(context.Background(), "", "", 10)
	r.must(err)
	return []sight{{"the status of locks and values", stats}, {"the list of locks", locks}}
}
