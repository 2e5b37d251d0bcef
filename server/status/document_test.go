package status

import (
	"context"
	"errors"
	"slices"
	"testing"
	"testing/synctest"

	"github.com/hashicorp/raft"

	"pogod/cron"
	"pogod/queue"
	"pogod/raftfsm"
	"pogod/server/api"
	"pogod/server/config/definitions"
	"pogod/storage"
	"pogod/workers/hosts"
	"pogod/workers/tasks"
)

func (*world) Indexes() (applied, committed uint64)           { return 1, 1 }
func (*world) Schedules(func(s *cron.State, now int64)) error { return nil }
func (*world) StoreStats() (storage.Stats, error)             { return storage.Stats{}, nil }
func (*world) LogStats() (raftfsm.LogStats, error)            { return raftfsm.LogStats{}, nil }
func (*world) ScrubStats() raftfsm.ScrubStats                 { return raftfsm.ScrubStats{} }
func (*world) Streams() ([]raftfsm.Stream, uint64, uint64)    { return nil, 0, 0 }
func (worldRaft) State() raft.RaftState                       { return raft.Follower }
func (worldRaft) CurrentTerm() uint64                         { return 1 }
func (worldRaft) CommitIndex() uint64                         { return 1 }
func (worldHosts) Status() []hosts.HostStatus                 { return nil }

// laggingQueues belongs to a node that never applies its own last write.
type laggingQueues struct{}

func (laggingQueues) Stats(ctx context.Context, _ string) ([]queue.Stats, error) {
	<-ctx.Done()
	return nil, ctx.Err()
}

func (laggingQueues) Seen(string) ([]queue.Stats, error) {
	return []queue.Stats{{Name: "mail", Gauges: queue.Gauges{Ready: 3}}}, nil
}

func laggingDocument(t *testing.T) *Document {
	notes := newWorld(t).notes
	notes.Members.Name = func() string { return "first" }
	notes.Processes.Tasks = func() []tasks.TaskPoolStatus { return nil }

	current := notes.Processes.Current
	return &Document{
		Subjects: notes.Subjects, Notes: notes, Times: NewTimes(nil), Current: current,
		Queues:      &Queues{Client: laggingQueues{}, Readiness: notes.Readiness, Current: current},
		RestartFor:  func() []string { return nil },
		Definitions: func() *definitions.Comparison { return &definitions.Comparison{} },
		CatchUp:     func(context.Context) error { return nil },

		RemoteWorkers: func(context.Context) (*api.RemoteWorkerList, error) { return &api.RemoteWorkerList{}, nil },
	}
}

func TestANodeThatLagsShowsWhatItHasAndSaysSo(t *testing.T) {
	t.Parallel()
	d := laggingDocument(t)
	synctest.Test(t, func(t *testing.T) {
		doc, err := d.Status(t.Context(), api.StatusOptions{})
		if err != nil {
			t.Fatal(err)
		}
		if len(doc.Queues) != 1 || doc.Queues[0].Pending != 3 || !slices.Equal(doc.Notes, []string{noteLags}) {
			t.Errorf("queues %+v, notes %q", doc.Queues, doc.Notes)
		}
	})
}

func TestAConsistentStatusFailsRatherThanShowOldFigures(t *testing.T) {
	t.Parallel()
	d := laggingDocument(t)
	synctest.Test(t, func(t *testing.T) {
		consistent := api.StatusOptions{Consistent: true}
		if _, err := d.Status(t.Context(), consistent); !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("while its own writes are missing: %v", err)
		}

		noLeader := errors.New("no leader")
		d.CatchUp = func(context.Context) error { return noLeader }
		if _, err := d.Status(t.Context(), consistent); !errors.Is(err, noLeader) {
			t.Errorf("without a leader: %v", err)
		}
	})
}
