// Package queuetest runs the queue's state machine for tests, without a log.
package queuetest

import (
	"context"
	"path/filepath"
	"strconv"
	"testing"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/storage"
)

// Tester is what testing.TB and rapid.T have in common.
type Tester interface {
	Helper()
	Fatalf(format string, args ...any)
}

// Machine is a State over a Store, with what raftfsm keeps beside them: the time,
// the counter and the sessions.
type Machine struct {
	T       Tester
	Path    string
	Store   *storage.Store
	State   *queue.State
	Now     int64
	Budget  int // of each entry
	Level   uint64
	Counter uint64
	Live    map[uint64]bool
	buf     []byte
}

// NewMachine returns an empty machine over a data file.
func NewMachine(t Tester, path string) *Machine {
	t.Helper()
	m := &Machine{T: t, Path: path, State: queue.NewState(), Budget: queue.EntryBudget, Live: map[uint64]bool{}}
	m.Level = command.MaxLevel()
	m.Open()
	return m
}

// Open opens the data file.
func (m *Machine) Open() {
	m.T.Helper()
	var err error
	if m.Store, err = storage.Open(m.Path); err != nil {
		m.T.Fatalf("%v", err)
	}
}

// Close closes it, and drops what is not committed.
func (m *Machine) Close() {
	m.T.Helper()
	m.OK(m.Store.Close())
}

// OK ends the test if there is an error.
func (m *Machine) OK(err error) {
	m.T.Helper()
	if err != nil {
		m.T.Fatalf("%v", err)
	}
}

// Tx returns the open transaction.
func (m *Machine) Tx() *storage.Tx {
	m.T.Helper()
	tx, err := m.Store.Tx()
	m.OK(err)
	if command.At(m.Level).Follows(command.LargeValuesApart) {
		tx.StoreLargeApart()
	}
	return tx
}

// Env returns that of a new entry.
func (m *Machine) Env() *queue.Env {
	m.T.Helper()
	return &queue.Env{
		Tx: m.Tx(), Now: m.Now, Counter: &m.Counter, Live: m.IsLive, Node: NodeOf, Budget: m.Budget,
		Features: command.At(m.Level),
	}
}

// NodeOf names the node of a session.
func NodeOf(session uint64) string { return strconv.FormatUint(session, 10) }

// IsLive reports whether a session has not ended.
func (m *Machine) IsLive(session uint64) bool { return m.Live[session] }

// Apply takes c through the codec, as the log does, and overwrites the encoded bytes
// afterwards: a state that kept a reference to them would show it.
func (m *Machine) Apply(c *command.Command) command.Result {
	m.T.Helper()
	var err error
	m.buf, err = c.Append(m.buf[:0])
	m.OK(err)
	var d command.Command
	rest, err := d.Decode(m.buf)
	m.OK(err)
	if len(rest) > 0 {
		m.T.Fatalf("%d bytes follow a command", len(rest))
	}
	r, err := m.State.Apply(m.Env(), &d)
	m.OK(err)
	for i := range m.buf {
		m.buf[i] = 0xAA
	}
	return r
}

// OpenSession returns a new session.
func (m *Machine) OpenSession() uint64 {
	m.Counter++
	m.Live[m.Counter] = true
	return m.Counter
}

// EndSession ends a session, and frees its jobs.
func (m *Machine) EndSession(session uint64) {
	m.T.Helper()
	delete(m.Live, session)
	m.OK(m.State.EndSession(m.Env()))
}

// SetTime sets cluster time ahead or back.
func (m *Machine) SetTime(millis int64) {
	m.State.MoveLeases(millis)
	m.Now += millis
}

// Commit writes the state to the file.
func (m *Machine) Commit() {
	m.T.Helper()
	m.OK(m.State.Flush(m.Tx()))
	m.OK(m.Store.Commit())
}

// Load makes the state anew from what is committed.
func (m *Machine) Load() {
	m.T.Helper()
	m.State = queue.NewState()
	m.OK(m.Store.View(func(tx *storage.Tx) error { return m.State.Load(tx, m.IsLive) }))
}

// Restart commits, then comes back from the file.
func (m *Machine) Restart() {
	m.T.Helper()
	m.Commit()
	m.Crash()
}

// Crash drops what is not committed and comes back from the file.
func (m *Machine) Crash() {
	m.T.Helper()
	m.Close()
	m.Open()
	m.Load()
}

// Define applies the definitions of all queues.
func (m *Machine) Define(d *queue.Definitions) {
	m.T.Helper()
	b, hash := d.Encode()
	m.Apply(&command.Command{Op: command.Define, Definitions: b, Hash: hash})
}

// Push pushes a job, which must be accepted.
func (m *Machine) Push(name, payload string) command.JobID {
	m.T.Helper()
	r := m.Apply(&command.Command{Op: command.Push, Queue: name, Payload: []byte(payload)})
	if r.Code != command.Accepted {
		m.T.Fatalf("push to %s: code %d", name, r.Code)
	}
	return r.Job
}

// Reserve returns the deliveries of one Reserve.
func (m *Machine) Reserve(name string, session, n uint64) []queue.Delivery {
	m.T.Helper()
	before := m.Counter
	m.Apply(&command.Command{Op: command.Reserve, Queue: name, Session: session, Count: n, Worker: "jobs"})
	return m.Newer(session, before)
}

// Newer lists the deliveries of a session with a lease over last, oldest first.
func (m *Machine) Newer(session, last uint64) (fresh []queue.Delivery) {
	for _, d := range m.State.Reserved(nil, session) {
		if d.Lease > last {
			fresh = append(fresh, d)
		}
	}
	return fresh
}

// Tick applies a Tick at a time, and returns how many jobs it has moved.
func (m *Machine) Tick(now int64) uint64 {
	m.T.Helper()
	m.Now = now
	return m.Apply(&command.Command{Op: command.Tick}).Count
}

// Stats returns those of a queue.
func (m *Machine) Stats(name string) queue.Stats {
	m.T.Helper()
	st, err := m.State.Stats(m.Tx(), name)
	m.OK(err)
	return st
}

// Client reads what the machine holds. Its lists commit.
func (m *Machine) Client() *client.Client {
	n := &Node{Machine: m}
	return n.NewClient()
}

// Failed lists the failed jobs.
func (m *Machine) Failed(name string, limit int) []*queue.Job {
	m.T.Helper()
	jobs, err := m.Client().Failed(context.Background(), name, limit)
	m.OK(err)
	return jobs
}

// Check compares the indexes with the jobs.
func (m *Machine) Check() {
	m.T.Helper()
	m.OK(m.State.Check(m.Tx()))
}

// Settle builds a settling command for a delivery.
func Settle(op command.Op, d *queue.Delivery) *command.Command {
	return &command.Command{Op: op, Queue: d.Queue, Job: d.Job, Lease: d.Lease}
}

// MachineOf returns a machine in a directory of its own, with queue "q" as defined.
func MachineOf(t testing.TB, def queue.Definition) *Machine {
	t.Helper()
	m := NewMachine(t, filepath.Join(t.TempDir(), "data"))
	t.Cleanup(func() { _ = m.Store.Close() })
	m.Now = 1_000_000
	m.Define(&queue.Definitions{Queues: map[string]queue.Definition{"q": def}})
	return m
}

// ClaimReceipts makes an outbox count so many receipts that it does not have. Millions would take too long to push.
func (m *Machine) ClaimReceipts(outbox string, count uint64) {
	m.T.Helper()
	const tagReceipts = 2
	m.OK(m.Tx().Put([]byte("outboxes"), []byte(outbox), tagged.Uint(nil, tagReceipts, count)))
}
