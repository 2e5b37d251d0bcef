package handlers

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"pogod/internal/recent"
	"pogod/server/admin/call"
	"pogod/server/api"
)

// freshFor is how old most views may be.
const freshFor = time.Second

// Shared holds the recent views of a node, for all its listeners. Many dashboards ask for the same views again and
// again. So a view is computed when somebody asks, and serves all who ask in the next moments. The zero value is ready.
type Shared struct {
	// changes counts what operators have changed through this node. No view from before a change is shown after it.
	changes atomic.Uint64

	queues   recent.Cache[struct{}, *seenQueues]
	nodes    recent.Cache[struct{}, *seenNodes]
	readings atomic.Uint64 // of both

	groups recent.Cache[string, api.GroupList] // by queue

	// One who tries many searches must not push out the views that everybody asks for.
	plain, searched recent.Cache[string, []byte]
}

// notingChanges makes a handler count its change before the answer is sent. A call that has failed counts too, because
// it may have done a part of its work. An application's changes do not: they come all day, and nobody looks for them.
func (s *Shared) notingChanges(h call.Handler) call.Handler {
	if !h.Route.IsChange() || h.Route.Routine {
		return h
	}
	return call.Handler{Route: h.Route, Serve: func(c *call.Call) error {
		if c.Who.Role != api.RoleApp {
			defer s.changes.Add(1)
		}
		return h.Serve(c)
	}}
}

// view says which document askers share.
type view struct {
	search  string // the parameters that it depends on; "": none
	version uint64 // rises when it must be made again
}

// show answers a call with a view of its route. build makes the document, and says for how long it is good.
func show[A any](c *call.Call, s *Shared, v view, build func() (A, time.Duration, error)) (call.JSON[A], error) {
	answers := &s.plain
	if v.search != "" {
		answers = &s.searched
	}
	return answers.Get(c.Ctx, c.Route.Path+"?"+v.search, v.version, func() ([]byte, time.Duration, error) {
		doc, good, err := build()
		body, err := call.Encode(doc, err)
		return body, good, err
	})
}

// seenQueues is one reading of all queues, from which several views are made. Nobody changes it.
type seenQueues struct {
	reading uint64 // later ones have higher numbers
	all     []api.Queue
	byName  []*api.Queue
	byLoad  func() []*api.Queue
	byWait  func() []*api.Queue
}

// costlyQueues is the number beyond which a reading takes milliseconds, and serves twice as long.
const costlyQueues = 1000

func (s *Shared) seenQueues(ctx context.Context, views Views) (*seenQueues, error) {
	seen, err := s.queues.Get(ctx, struct{}{}, s.changes.Load(), func() (*seenQueues, time.Duration, error) {
		all, err := views.QueuesSeen(ctx)
		seen := &seenQueues{reading: s.readings.Add(1), all: all, byName: pointers(all)}
		seen.byLoad = sync.OnceValue(func() []*api.Queue {
			return slices.SortedFunc(slices.Values(seen.byName), byLoad)
		})
		seen.byWait = sync.OnceValue(func() []*api.Queue {
			return slices.SortedFunc(slices.Values(seen.byName), byWait)
		})
		if len(all) > costlyQueues {
			return seen, 2 * freshFor, err
		}
		return seen, freshFor, err
	})
	return seen, refused("the queues", err)
}

// seenNodes is one round of questions to the members. Nobody changes it.
type seenNodes struct {
	reading uint64 // later ones have higher numbers
	all     []api.NodeView
}

func (s *Shared) seenNodes(ctx context.Context, members Members) (*seenNodes, error) {
	return s.nodes.Get(ctx, struct{}{}, s.changes.Load(), func() (*seenNodes, time.Duration, error) {
		return &seenNodes{s.readings.Add(1), members.Nodes(ctx)}, freshFor, nil
	})
}
