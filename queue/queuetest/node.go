package queuetest

import (
	"context"
	"errors"
	"testing"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/storage"
)

// Node is a Proposer and a Reader over one machine: what raftfsm is, without a
// log. It is not safe for concurrent use.
type Node struct {
	*Machine
	Proposed []command.Command // in order, refused ones too
	Err      error             // what Propose answers, nothing applied
	Unknown  bool              // apply, then answer that the outcome is unknown
	late     []func()          // see AnswerLate
	During   func()            // called while Propose waits
	Waited   uint64            // what WaitApplied was asked for last
	Lags     error             // what it answers
}

// LastIndex is the number of proposals.
func (n *Node) LastIndex() uint64 { return uint64(len(n.Proposed)) }

// Consult implements client.Reader.
func (n *Node) Consult(f func(s *queue.Reader, tx *storage.Tx) error) error { return n.Inspect(f) }

// WaitApplied implements client.Reader.
func (n *Node) WaitApplied(_ context.Context, index uint64) error {
	n.Waited = index
	return n.Lags
}

// Propose implements client.Proposer.
func (n *Node) Propose(_ context.Context, c *command.Command) (command.Result, error) {
	n.Proposed = append(n.Proposed, *c)
	if n.During != nil {
		n.During()
	}
	if n.Err != nil {
		return command.Result{}, n.Err
	}
	r := n.Apply(c)
	if n.Unknown {
		return command.Result{}, command.ErrOutcomeUnknown
	}
	return r, nil
}

// ProposeAll implements client.Proposer.
func (n *Node) ProposeAll(
	ctx context.Context, all []*command.Command, applied func([]command.Result),
) ([]command.Result, error) {
	if applied == nil {
		applied = func([]command.Result) {}
	}

	var err error
	unknown := n.Unknown
	n.Unknown = false
	results := make([]command.Result, len(all))
	for i, c := range all {
		results[i], err = n.Propose(ctx, c)
	}
	n.Unknown = unknown

	switch {
	case err != nil:
		return nil, err
	case unknown:
		n.late = append(n.late, func() { applied(results) })
		return nil, command.ErrOutcomeUnknown
	}
	n.AnswerLate()
	if applied != nil {
		applied(results)
	}
	return results, nil
}

// AnswerLate hands over the results of the calls of ProposeAll whose outcome was unknown.
func (n *Node) AnswerLate() {
	for _, applied := range n.late {
		applied()
	}
	n.late = nil
}

// Start implements client.Proposer.
func (n *Node) Start(ctx context.Context, c *command.Command, then func(command.Result, error)) {
	then(n.Propose(ctx, c))
}

// Post implements client.Proposer.
func (n *Node) Post(c *command.Command, _ command.Urgency, then func(command.Result, error)) {
	then(n.Propose(context.Background(), c))
}

// Queues implements client.Reader.
func (n *Node) Queues() *queue.Table { return n.State.Table() }

// Inspect implements client.Reader.
func (n *Node) Inspect(f func(s *queue.Reader, tx *storage.Tx) error) error {
	return f(&n.State.Reader, n.Tx())
}

// Marked implements client.Reader.
func (n *Node) Marked(f func(s *queue.Reader, now queue.Mark)) error {
	f(&n.State.Reader, queue.Mark{Counter: n.Counter, Time: n.Now})
	return nil
}

// View implements client.Reader.
func (n *Node) View(f func(tx *storage.Tx) error) error {
	if n.Store.Dirty() {
		n.Commit()
	}
	return n.Store.View(f)
}

// NewClient returns a client over a node with the queue "q" as defined, and a live
// session.
func NewClient(t *testing.T, def queue.Definition) (c *client.Client, n *Node, session uint64) {
	t.Helper()
	n = &Node{Machine: MachineOf(t, def)}
	return n.NewClient(), n, n.OpenSession()
}

// NewClient returns a client that follows the machine's time.
func (n *Node) NewClient() *client.Client {
	c := client.New(n, n)
	c.Now = func() int64 { return n.Now }
	return c
}

// Deliver pushes a job and reserves it.
func (n *Node) Deliver(session uint64) *queue.Delivery {
	n.T.Helper()
	n.Push("q", "payload")
	got := n.Machine.Reserve("q", session, 1)
	if len(got) != 1 {
		n.T.Fatalf("%d deliveries", len(got))
	}
	return &got[0]
}

// Want fails the test when err is not want.
func Want(t *testing.T, what string, err, want error) {
	t.Helper()
	if !errors.Is(err, want) || (want == nil && err != nil) {
		t.Errorf("%s: %v, want %v", what, err, want)
	}
}

// DeleteJob is Operator.Delete without its first result.
func DeleteJob(t *testing.T, c *client.Client, name, id string) error {
	_, err := c.Delete(t.Context(), name, id)
	return err
}
