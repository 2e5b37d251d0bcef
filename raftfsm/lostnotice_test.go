package raftfsm

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/queue"
	"pogod/storage"
)

// fileReplica is a state machine without raft, which can be closed and opened again.
type fileReplica struct {
	*FSM
	t    *testing.T
	path string
}

func newFileReplica(t *testing.T, level uint64, queues map[string]queue.Definition) *fileReplica {
	r := &fileReplica{t: t, path: filepath.Join(t.TempDir(), stateFile)}
	r.open()
	t.Cleanup(func() { _ = r.Close() })
	encoded, hash := (&queue.Definitions{Queues: queues}).Encode()
	r.enter(command.Command{Op: command.SetLevel, Number: level})
	r.enter(command.Command{Op: command.Define, Definitions: encoded, Hash: hash})
	return r
}

func (r *fileReplica) must(err error) {
	r.t.Helper()
	if err != nil {
		r.t.Fatal(err)
	}
}

func (r *fileReplica) open() {
	var err error
	r.FSM, err = openFile(r.path, clock.NewFake(time.UnixMilli(1000)))
	r.must(err)
}

func (r *fileReplica) restart() {
	r.must(r.Close())
	r.open()
}

// enter applies one entry, and returns the result of its first command.
func (r *fileReplica) enter(commands ...command.Command) command.Result {
	r.t.Helper()
	e := command.Entry{Time: 5000}
	for _, c := range commands {
		var err error
		e.Commands, err = c.Append(e.Commands)
		r.must(err)
	}
	entry := &raft.Log{Index: r.Applied() + 1, Term: 1, Type: raft.LogCommand, Data: command.AppendEntry(nil, e)}
	o := r.ApplyBatch([]*raft.Log{entry})[0].(*Outcome)
	r.must(o.Err)
	return o.Leader[0]
}

func (r *fileReplica) receiveFrom(other *fileReplica) {
	r.must(other.View(func(*storage.Tx) error { return nil })) // it commits
	file, err := os.ReadFile(other.path)
	r.must(err)
	r.must(os.WriteFile(r.path+".received", file, 0o600))
	received, err := os.Open(r.path + ".received")
	r.must(err)
	defer received.Close()
	r.must(r.Restore(&receivedFile{received}))
}

// runningOnce returns a replica in which session 1 runs a job with at_most_once, of a queue with failed_to.
func runningOnce(t *testing.T, level uint64) *fileReplica {
	r := newFileReplica(t, level, map[string]queue.Definition{
		"mail": {FailedTo: "failures", VisibilityTimeout: time.Minute}, "failures": {},
	})
	r.enter(command.Command{Op: command.OpenSession, Node: "n", Number: 1})
	r.enter(command.Command{Op: command.Push, Queue: "mail", Options: (&command.Options{AtMostOnce: true}).Encode()})
	r.enter(command.Command{Op: command.Reserve, Queue: "mail", Session: 1, Worker: "w", Count: 1})
	return r
}

var (
	endOfSession = command.Command{Op: command.EndSession, Session: 1}
	nextSession  = command.Command{Op: command.OpenSession, Node: "n", Number: 2}
	aTick        = command.Command{Op: command.Tick}
)

func TestEveryReplicaPushesTheNoticeOfALostJobOnce(t *testing.T) {
	t.Parallel()
	for name, meanwhile := range map[string]func(steady, other *fileReplica){
		"a restart": func(_, other *fileReplica) { other.restart() },
		"a file":    func(steady, other *fileReplica) { other.receiveFrom(steady) },
		"a later file": func(steady, other *fileReplica) {
			steady.enter(aTick)
			other.receiveFrom(steady)
		},
	} {
		for level := uint64(2); level <= command.MaxLevel(); level++ {
			for _, end := range []command.Command{endOfSession, nextSession} {
				t.Run(fmt.Sprintf("%s, level %d, command %d", name, level, end.Op), func(t *testing.T) {
					steady, other := runningOnce(t, level), runningOnce(t, level)
					steady.enter(end)
					other.enter(end)
					meanwhile(steady, other)

					for _, r := range []*fileReplica{steady, other} {
						r.enter(command.Command{Op: command.Push, Queue: "mail"})
						r.restart()
						if r.enter(aTick); r.Ready("failures") != 1 {
							t.Errorf("%d notices", r.Ready("failures"))
						}
					}
					want, _, _ := steady.Hash()
					if got, _, err := other.Hash(); got != want || err != nil {
						t.Errorf("the replicas differ: %v", err)
					}
				})
			}
		}
	}
}

// At level 2 a replica may run cb473ce5, which pushes the notice after the next command.
func TestWhenTheNoticeOfALostJobIsPushed(t *testing.T) {
	t.Parallel()
	r := runningOnce(t, 3)
	if r.enter(endOfSession); r.Ready("failures") != 1 {
		t.Error("level 3: the end of the session has not pushed it")
	}

	r = runningOnce(t, 2)
	r.enter(endOfSession)
	if due, now := r.NextTick(); r.Ready("failures") != 0 || due > now {
		t.Errorf("level 2: %d notices, and a Tick is due at %d", r.Ready("failures"), due)
	}

	r = runningOnce(t, 2)
	if r.enter(endOfSession, command.Command{Op: command.Reserve}); r.Ready("failures") != 1 {
		t.Error("level 2: the leader's empty Reserve has not pushed it")
	}
}

func TestARestoreKeepsTheNoticeOfALostJob(t *testing.T) {
	t.Parallel()
	for _, endedBefore := range []bool{false, true} {
		r := runningOnce(t, 2)
		if endedBefore {
			r.enter(endOfSession)
		}
		r.must(r.Close())
		_, err := rebase(r.path, clock.NewFake(time.UnixMilli(1000)))
		r.must(err)
		r.open()
		if r.enter(aTick); r.Ready("failures") != 1 {
			t.Errorf("the session had ended before: %v; %d notices", endedBefore, r.Ready("failures"))
		}
	}
}

// An earlier pogod that takes the file back goes on without the notices, and leaves their record as it is.
func TestNoticesOfAnEarlierEntryAreNotPushed(t *testing.T) {
	t.Parallel()
	r := runningOnce(t, 2)
	r.enter(endOfSession)
	r.must(r.Close())

	store, err := storage.Open(r.path)
	r.must(err)
	tx, err := store.Tx()
	r.must(err)
	meta, err := tx.Bucket(metaBucket)
	r.must(err)
	r.must(putNumber(meta, keyApplied, r.Applied()+1))
	r.must(store.Commit())
	r.must(store.Close())

	r.open()
	if r.enter(aTick); r.Ready("failures") != 0 {
		t.Errorf("%d notices", r.Ready("failures"))
	}
}
