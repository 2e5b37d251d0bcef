package cluster

import (
	"context"
	"slices"
)

// MaxReport bounds a member's report, in bytes. The answers to pushes wait behind it on the connection.
const MaxReport = 256 << 10

// queuesPerRequest is how many queues one request names. The answer has a bit for each.
const queuesPerRequest = 64

// Questions sends requests to one other member. A change of the leader does not affect them. They fail with
// ErrDeclined when that node cannot be reached or is still starting, and while not all members know the request.
// This package does not look into questions and answers that are bytes.
type Questions struct{ roster *Roster }

// Report asks a member what it says about itself.
func (q *Questions) Report(ctx context.Context, node string) ([]byte, error) {
	report, err := q.ask(ctx, node, newFrame(opReport, 0))
	switch {
	case err != nil:
		return nil, err
	case len(report) > MaxReport:
		return nil, declined("its report has more than %d bytes", MaxReport)
	}
	return report, nil
}

// Pages asks a member about the pages that it has served.
func (q *Questions) Pages(ctx context.Context, node string, question []byte) ([]byte, error) {
	return q.ask(ctx, node, appendBytes(newFrame(opPages, len(question)+4), question))
}

// Inquire asks a member what its PHP processes do now.
func (q *Questions) Inquire(ctx context.Context, node string, question []byte) ([]byte, error) {
	return q.ask(ctx, node, appendBytes(newFrame(opInquire, len(question)+8), question))
}

// Digest asks a member how far it is with hashing its state at an entry.
func (q *Questions) Digest(ctx context.Context, node string, entry uint64) ([]byte, error) {
	return q.ask(ctx, node, appendUint(newFrame(opDigest, 16), entry))
}

// Reload asks another member to start new PHP hosts, and waits for the result.
func (q *Questions) Reload(ctx context.Context, node string) error {
	pc := q.roster.connTo(node)
	if pc == nil {
		return declined("node %s is not a reachable member: `pogod cluster members` lists the members", node)
	}
	_, err := pc.requestOf(newFrame(opReload, 0)).wait(ctx)
	return err
}

// Unwanted asks another member from which of these queues it takes no jobs.
func (q *Questions) Unwanted(ctx context.Context, node string, queues []string) (unwanted []string, err error) {
	pc := q.roster.connTo(node)
	if pc == nil {
		return nil, declined("node %s is not a reachable member", node)
	}

	// One request at a time leaves the connection's room to pushes.
	for some := range slices.Chunk(queues, queuesPerRequest) {
		b := appendUint(newFrame(opUnwanted, 256), uint64(len(some)))
		for _, name := range some {
			b = appendBytes(b, name)
		}
		a, err := pc.requestOf(b).wait(ctx)
		if err != nil {
			return nil, err
		}

		for i, name := range some {
			if a.value>>i&1 != 0 {
				unwanted = append(unwanted, name)
			}
		}
	}
	return unwanted, nil
}

// ask sends a request to a member, and returns the text of its answer.
func (q *Questions) ask(ctx context.Context, node string, request []byte) ([]byte, error) {
	pc := q.roster.connTo(node)
	if pc == nil {
		return nil, declined("it cannot be reached")
	}
	a, err := pc.requestOf(request).wait(ctx)
	return []byte(a.text), err
}
