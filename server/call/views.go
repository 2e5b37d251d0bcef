package call

import (
	"sync/atomic"
	"time"

	"pogod/internal/recent"
	"pogod/server/api"
)

// FreshFor is how old most views may be.
const FreshFor = time.Second

// Views holds the recent views of a node, for all its listeners. Many dashboards ask for the same views again and
// again. So a view is computed when somebody asks, and serves all who ask in the next moments. The zero value is ready.
type Views struct {
	// changes counts what operators have changed through this node. No view from before a change is shown after it.
	changes atomic.Uint64

	// One who tries many searches must not push out the views that everybody asks for.
	plain, searched recent.Cache[string, []byte]
}

// Changes is the version of a view that must show what an operator has just done.
func (s *Views) Changes() uint64 { return s.changes.Load() }

// NotingChanges makes a handler count its change before the answer is sent. A call that has failed counts too, because
// it may have done a part of its work. An application's changes do not: they come all day, and nobody looks for them.
func (s *Views) NotingChanges(h Handler) Handler {
	if !h.Route.IsChange() || h.Route.Routine {
		return h
	}
	return Handler{Route: h.Route, Serve: func(c *Call) error {
		if c.Who.Role != api.RoleApp {
			defer s.changes.Add(1)
		}
		return h.Serve(c)
	}}
}

// View says which document askers share.
type View struct {
	Search  string // the parameters that it depends on; "": none
	Version uint64 // rises when it must be made again
}

// Show answers a call with a view of its route. build makes the document, and says for how long it is good.
func Show[A any](c *Call, s *Views, v View, build func() (A, time.Duration, error)) (JSON[A], error) {
	answers := &s.plain
	if v.Search != "" {
		answers = &s.searched
	}
	return answers.Get(c.Ctx, c.Route.Path+"?"+v.Search, v.Version, func() ([]byte, time.Duration, error) {
		doc, good, err := build()
		body, err := Encode(doc, err)
		return body, good, err
	})
}
