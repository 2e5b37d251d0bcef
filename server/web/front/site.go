package front

import (
	"net/http"
	"sync/atomic"

	"pogod/internal/link"
	"pogod/server/web"
	"pogod/server/web/rules"
)

// site answers requests from the public root of the generation that the pages run.
type site struct {
	spec  *link.WebSpec
	rules *rules.Set
	pages *Pages
	now   atomic.Pointer[web.Handler]
}

func newSite(spec *link.WebSpec, set *rules.Set, pages *Pages) *site {
	s := &site{spec: spec, rules: set, pages: pages}
	s.move(spec.Root, 0)
	return s
}

// move switches to another document root, and to PHP processes of that generation or a newer one.
func (s *site) move(root string, generation uint64) {
	s.pages.pool.since(generation)
	s.now.Store(web.NewFor(s.spec, root, s.rules, s.pages, s.pages.log))
}

// handler returns the site, with compression if that is on.
func (s *site) handler() http.Handler {
	if !s.spec.Compress {
		return s
	}
	return web.Compress(s, s.pages.admitEncoder)
}

// ServeHTTP implements http.Handler.
func (s *site) ServeHTTP(w http.ResponseWriter, r *http.Request) { s.now.Load().ServeHTTP(w, r) }
