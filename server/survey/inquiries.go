package survey

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"sync"
	"time"

	"pogod/internal/link"
	"pogod/kv"
	"pogod/queue"
	"pogod/server/api"
	"pogod/server/cluster"
	"pogod/workers"
	"pogod/workers/daemons"
)

// How long a node has for an answer. A host may need half a second for a stack, and is given up after three.
const (
	stackWithin  = 4 * time.Second
	outputWithin = 2 * time.Second
	judgeWithin  = 500 * time.Millisecond // for its hosts; the list of locks waits twice as long for the node
)

// inquiry is a question about what a node's workers do now. One field is set. Nodes send it and its finding to each
// other as JSON, so both only ever gain fields.
type inquiry struct {
	Output  uint64   `json:"output,omitempty"`  // a lease
	Stack   uint64   `json:"stack,omitempty"`   // likewise
	Takers  [][]byte `json:"takers,omitempty"`  // of locks
	Polls   bool     `json:"polls,omitempty"`   // of remote workers
	Daemons bool     `json:"daemons,omitempty"` // those that are failing

	Problems    bool            `json:"problems,omitempty"`    // those that only the node itself can find
	Supervisors json.RawMessage `json:"supervisors,omitempty"` // news of them
}

type finding struct {
	Output      string           `json:"output,omitempty"`
	Stack       link.Stack       `json:"stack,omitzero"`
	Holders     []kv.HolderState `json:"holders,omitempty"`
	Polls       polls            `json:"polls,omitzero"`
	Daemons     []string         `json:"daemons,omitempty"`
	Accepting   []string         `json:"accepting,omitempty"`
	Unavailable string           `json:"unavailable,omitempty"` // why there is no output or stack

	Problems []api.HealthProblem `json:"problems,omitempty"`
}

// Attempts shows the attempts on this node. workers.Inspector implements it.
type Attempts interface {
	Output(lease uint64) (string, error)
	Stack(ctx context.Context, lease uint64) (link.Stack, error)
}

// Inquiries asks any member what its workers do now, which may be this node.
type Inquiries struct {
	Members  *Members
	Attempts Attempts
	// Judge says of each taker of a lock on this node whether it still runs.
	Judge func(ctx context.Context, takers [][]byte) []kv.HolderState
	// Pollers lists the remote workers that have lately polled this node.
	Pollers func() []workers.Poller
	// Coverage says what that list is worth.
	Coverage func() workers.Coverage
	// Daemons lists those of this node.
	Daemons func() []daemons.Status
	// Problems lists those that only this node can find.
	Problems func() []api.HealthProblem
	// HearOfSupervisors takes what another member has passed to TellOfSupervisors.
	HearOfSupervisors func(news []byte) (accepting []string, err error)
	// Leaving reports whether this node is stopping.
	Leaving func() bool
	// Inquire passes a question to AnswerInquiry of another member. It is nil on a single node.
	Inquire func(ctx context.Context, node string, question []byte) ([]byte, error)
}

// JobOutput returns the end of what a running job has printed. An error says why there is nothing to show.
func (in Inquiries) JobOutput(ctx context.Context, j *queue.Job) (string, error) {
	found, err := in.ask(ctx, j.Node, inquiry{Output: j.Lease}, outputWithin)
	return found.Output, err
}

// JobStack returns the PHP stack of a running job. An error says why there is nothing to show.
func (in Inquiries) JobStack(ctx context.Context, j *queue.Job) (link.Stack, error) {
	found, err := in.ask(ctx, j.Node, inquiry{Stack: j.Lease}, stackWithin)
	return found.Stack, err
}

// TellOfSupervisors passes JSON to the members that are up, this one included, and waits only a moment for them.
// It returns what their HearOfSupervisors has. isPartial: one has given no answer.
func (in Inquiries) TellOfSupervisors(ctx context.Context, news []byte) (accepting []string, isPartial bool) {
	if in.Inquire == nil {
		return nil, false
	}
	for _, r := range in.askAll(ctx, inquiry{Supervisors: news}) {
		accepting, isPartial = append(accepting, r.Accepting...), isPartial || r.err != nil
	}
	return accepting, isPartial
}

// AnswerInquiry answers another member.
func (in Inquiries) AnswerInquiry(ctx context.Context, question []byte) ([]byte, error) {
	var q inquiry
	if err := json.Unmarshal(question, &q); err != nil {
		return nil, fmt.Errorf("the question cannot be read: %w", err)
	}
	return json.Marshal(in.find(ctx, q))
}

// find answers for this node.
func (in Inquiries) find(ctx context.Context, q inquiry) (found finding) {
	var err error
	switch {
	case q.Output != 0:
		found.Output, err = in.Attempts.Output(q.Output)
	case q.Stack != 0:
		found.Stack, err = in.Attempts.Stack(ctx, q.Stack)
	case q.Supervisors != nil:
		found.Accepting, err = in.HearOfSupervisors(q.Supervisors)
	case q.Polls:
		found.Polls = pollsOf(in.Pollers())
		found.Polls.cover(in.Coverage())
	case q.Problems:
		found.Problems = in.Problems()
	case q.Daemons && in.Leaving():
		err = errors.New("it has stopped its daemons")
	case q.Daemons:
		found.Daemons = namesOfFailing(in.Daemons())
	default:
		ctx, cancel := context.WithTimeout(ctx, judgeWithin)
		defer cancel()
		found.Holders = in.Judge(ctx, q.Takers)
	}

	if err != nil {
		found.Unavailable = err.Error()
	}
	return found
}

// ask returns a node's finding, or an error that says why there is none.
func (in Inquiries) ask(ctx context.Context, node string, q inquiry, within time.Duration) (found finding, err error) {
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()

	if node == in.Members.ID {
		found = in.find(ctx, q)
	} else if found, err = in.askOther(ctx, node, q); err != nil {
		return found, fmt.Errorf("node %s gave no answer: %w", in.titleOf(node), err)
	}

	if found.Unavailable != "" {
		return found, errors.New(found.Unavailable)
	}
	return found, nil
}

// reply is what one member has found. err says why it has found nothing.
type reply struct {
	member api.Member
	finding
	err error
}

// askAll asks the members that are up, and waits only a moment for them.
func (in Inquiries) askAll(ctx context.Context, q inquiry) (all []reply) {
	for _, m := range in.Members.List() {
		if m.Up {
			all = append(all, reply{member: m})
		}
	}

	var asking sync.WaitGroup
	for i := range all {
		r := &all[i]
		asking.Go(func() { r.finding, r.err = in.ask(ctx, r.member.ID, q, patienceWith(&r.member)) }) // ended by that
	}
	asking.Wait()
	return all
}

func (in Inquiries) askOther(ctx context.Context, node string, q inquiry) (found finding, err error) {
	if in.Inquire == nil {
		return found, errors.New("it is no member")
	}

	question, _ := json.Marshal(q) // plain values: it cannot fail
	text, err := in.Inquire(ctx, node, question)
	switch {
	case errors.Is(err, context.DeadlineExceeded):
		return found, errors.New("it is too slow, or cannot be reached")
	case err != nil:
		return found, errors.New(cluster.ReasonOf(err))
	}
	return found, json.Unmarshal(text, &found)
}

func (in Inquiries) titleOf(node string) string {
	for _, m := range in.Members.List() {
		if m.ID == node {
			return m.Title()
		}
	}
	return node
}
