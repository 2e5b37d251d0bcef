package node

import (
	"context"
	"maps"
	"math"
	"sync"
	"sync/atomic"

	"pogod/internal/link"
	"pogod/phpext/api"
	"pogod/queue"
)

// The hosts of a new configuration start before its definitions are committed, and their scripts may already use a new
// queue. Such a queue is created early, by the first call that names it. It stays if the reload is refused.

// keepAll is max_completed of a removed queue that was created early. No file may have that value.
const keepAll = math.MaxInt32

// earlyQueues creates the new queues of a file while its hosts start. It acts for the holder of the turn.
type earlyQueues struct {
	n    *node
	file queue.Definitions

	mu     sync.Mutex        // held while a queue is created
	create func(name string) // nil when closed
}

// offerEarly lets calls create the new queues of file. End ctx before you call close.
func (n *node) offerEarly(ctx context.Context, file queue.Definitions, whole bool) *earlyQueues {
	e := &earlyQueues{n: n, file: file}
	e.create = func(name string) {
		_, err := n.redefine(ctx, func(now queue.Definitions) queue.Definitions {
			q, wanted := n.merged(now, file, whole).Queues[name]
			if _, open := n.group.FSM.Queues().Declared(name); open || !wanted {
				return now
			}
			now.Queues = maps.Clone(now.Queues)
			now.Queues[name] = n.noteEarly(name, q)
			return now
		})
		n.warnIf(err, "a new queue was not created for a PHP host that starts")
	}
	n.early.Store(e)
	return e
}

// noteEarly returns the definition that a queue has until the commit.
func (n *node) noteEarly(name string, q queue.Definition) queue.Definition {
	q.Origin = queue.FromNeed
	if _, removed := n.group.FSM.Queues().Number(name); removed { // it may have kept jobs, and must lose none
		q.MaxFailed, q.RetainFailed, q.MaxCompleted = 0, 0, keepAll
	}
	if n.proposals.early == nil {
		n.proposals.early = map[string]queue.Definition{}
	}
	n.proposals.early[name] = q
	return q
}

// close waits for a creation in progress, and allows no more.
func (e *earlyQueues) close() {
	e.n.early.Store(nil)
	e.mu.Lock()
	defer e.mu.Unlock()
	e.create = nil
}

// serve creates the new queues that the fields of a call name.
func (e *earlyQueues) serve(f link.Fields) {
	for f.More() {
		name := f.Bytes()
		if _, inFile := e.file.Queues[string(name)]; !inFile {
			continue
		}
		if _, open := e.n.group.FSM.Queues().Declared(string(name)); open {
			continue
		}

		e.mu.Lock()
		if e.create != nil {
			e.create(string(name))
		}
		e.mu.Unlock()
	}
}

// earlyCalls shows the calls of PHP to earlyQueues before it answers them.
type earlyCalls struct {
	*api.Server
	early *atomic.Pointer[earlyQueues]
}

// Serve implements link.Handler.
func (h earlyCalls) Serve(c *link.Conn, op link.Op, f *link.Fields) error {
	// The frames of hosts and of their loops name workers, which often have the names of their queues. So may a key.
	inLoop := op == link.Next || op == link.Wait || op == link.Accept || op == link.Revision || op == link.Ended
	if e := h.early.Load(); e != nil && c.Peer.Role != link.RoleHost && !inLoop && !op.ForKV() {
		e.serve(*f)
	}
	return h.Server.Serve(c, op, f)
}
