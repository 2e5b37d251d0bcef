package front

import (
	"net/http"
	"sync/atomic"

	"pogod/internal/link"
	"pogod/phpext/web"
)

// site answers requests from the public root of the generation that the pages run.
type site struct {
	spec  *link.WebSpec
	pages *Pages
	now   atomic.Pointer[web.Handler]
}

func newSite(spec *link.WebSpec, pages *Pages) *site {
	s := &site{spec: spec, pages: pages}
	s.move(spec.Root, 0)
	return s
}

// move switches to another document root, and to PHP processes of that generation or a newer one.
func (s *site) move(root string, generation uint64) {
	s.pages.pool.since(generation)
	if s.spec.Worker != "" {
		s.now.Store(web.NewWorker(root, s.spec.Index, s.pages))
	} else {
		s.now.Store(web.New(root, s.spec.Index, s.pages, s.pages.log))
	}
}

// ServeHTTP implements http.Handler.
func (s *site) ServeHTTP(w http.ResponseWriter, r *http.Request) { s.now.Load().ServeHTTP(w, r) }
