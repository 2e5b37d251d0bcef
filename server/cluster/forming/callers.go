package forming

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"pogod/internal/lists"
	"pogod/server/cluster/identity"
)

// All nodes of [cluster] join may be wiped while other voters live. Those still dial the addresses that they know, and
// call on each empty node that they find. So the empty nodes found no second cluster.

// listenFor is how long an empty node waits for a call before it agrees to found. Members dial once a second.
const listenFor = 2 * time.Second

var errListening = errors.New("it listens for members of an earlier cluster before it founds one")

// Call tells the empty node at an address that the member self exists. It does nothing without a Key or a Credential.
func (c *Candidate) Call(ctx context.Context, address string, self identity.Peer) error {
	if c.Key == nil && c.Credential == nil {
		return nil
	}
	_, err := c.send(ctx, address, Question{Node: self.ID, Name: self.Name, Caller: self.Address})
	return err
}

// workerCall is the call of a worker node. Such a node admits nobody and answers no question, so its call counts only
// while it is repeated.
type workerCall struct {
	name string
	at   time.Time
}

// workerCallLasts is how long such a call counts.
const workerCallLasts = 10 * time.Second

// checkWorkerCall fails while a worker node of an earlier cluster is calling.
func (c *Candidate) checkWorkerCall() error {
	call := c.lastWorkerCall.Load()
	if call == nil || time.Since(call.at) > workerCallLasts {
		return nil
	}
	return fmt.Errorf("the worker node %s has the data of an earlier cluster, so no new one is founded. First check that "+
		"the voters' volumes are mounted. If their data is lost for ever, stop all worker nodes. To keep the jobs, give "+
		`the data directory of one to a voter, and run "pogod cluster recover" there`, call.name)
}

// noteCall passes a call to the next round. If too many wait, it is dropped: the member calls again.
func (c *Candidate) noteCall(q Question) {
	if q.Caller == "" {
		return
	}
	if q.Credential != "" {
		c.lastWorkerCall.Store(&workerCall{q.Name, time.Now()})
		return
	}
	select {
	case c.calls <- identity.Peer{ID: q.Node, Name: q.Name, Address: q.Caller}:
	default:
	}
}

// askCallers is for a node whose [cluster] join leads only to empty nodes. It returns the answers of the members that
// have called. It fails if there is none, and one of those may still have its data.
func (c *Candidate) askCallers(ctx context.Context, empty []Answer) ([]Answer, error) {
	doc := c.remembered
	doc.Callers = slices.Clone(doc.Callers)
	for range len(c.calls) {
		c.called.Store(true)
		doc.Callers = withCaller(doc.Callers, <-c.calls)
	}

	addresses := lists.Map(doc.Callers, func(p identity.Peer) string { return p.Address })
	answers, _ := c.askAt(ctx, addresses) // a caller that is silent stays on the list

	all := slices.Concat(empty, answers)
	doc.Callers = slices.DeleteFunc(doc.Callers, func(p identity.Peer) bool {
		return slices.ContainsFunc(all, func(a Answer) bool { return a.Name == p.Name && !a.isMember() }) // it is wiped
	})
	if err := c.remember(doc); err != nil {
		return nil, err
	}
	c.called.Store(len(doc.Callers) > 0)

	members := slices.DeleteFunc(answers, func(a Answer) bool { return !a.isMember() })
	if len(members) > 0 {
		return members, nil
	}
	if len(doc.Callers) == 0 {
		return nil, c.checkWorkerCall()
	}
	return nil, fmt.Errorf("node %s at %s is a member of a cluster, has called on this node, and does not answer now: "+
		"start it. If that cluster is lost for ever, delete %s and start this node again",
		doc.Callers[0].Name, doc.Callers[0].Address, c.Dir.File(rememberedFile))
}

// withCaller adds a caller to the list, or gives it its new address.
func withCaller(list []identity.Peer, caller identity.Peer) []identity.Peer {
	i := slices.IndexFunc(list, func(p identity.Peer) bool { return p.ID == caller.ID })
	if i < 0 {
		return append(list, caller)
	}
	list[i] = caller
	return list
}
