//go:build php

package phpext

import (
	"log/slog"
	"net/http"
	"sync/atomic"
	"time"

	"pogod/internal/cut"
	"pogod/internal/link"
	"pogod/phpext/ext"
)

// A host logs the stack of a slow page or task. The node does that for jobs, because only it knows them all.

// work is a page or a task that runs.
type work struct {
	id    any // comparable, and never used twice; nil: nothing runs
	age   time.Duration
	attrs []any // name it in the log
}

// slowLog logs each work that takes longer than limit, once. Work sets no timer: the log wakes when the earliest
// possible work would be slow.
type slowLog struct {
	limit   time.Duration
	message string
	current func() work
	log     *slog.Logger
	logged  any // the id of the last slow work
}

// watch runs until gone is closed.
func (s *slowLog) watch(gone <-chan struct{}) {
	for {
		select {
		case <-time.After(s.look()):
		case <-gone:
			return
		}
	}
}

// look logs the current work if it has become slow, and returns when to look again.
func (s *slowLog) look() time.Duration {
	w := s.current()
	switch {
	case w.id == nil || w.id == s.logged:
		return s.limit
	case w.age < s.limit:
		return s.limit - w.age
	}

	s.logged = w.id
	stack := ext.Stack()
	if s.current().id != w.id {
		stack = link.Stack{} // it may be that of the next work
	}
	s.log.Warn(s.message, append(w.attrs, "after", s.limit.String(), stack.Attr())...)
	return 0
}

// watchTasks starts the slow log of a pool's host, if the node asks for one.
func (h *host) watchTasks() {
	if h.spec.Slow == 0 {
		return
	}

	current := func() work {
		number, age := ext.Attempt()
		if number == 0 {
			return work{}
		}
		return work{number, age, []any{"pool", h.spec.Job.Name}}
	}
	slow := &slowLog{limit: h.spec.Slow, message: "a task is slow", current: current, log: h.log}
	go slow.watch(h.gone) // ended with the node, or with the process
}

// slowPages knows which page runs. It is nil if slow pages are not logged.
type slowPages struct{ running atomic.Pointer[runningPage] }

type runningPage struct {
	request *http.Request
	began   time.Time
}

// maxSlowPath bounds the method and the path of a page in the log, in bytes.
const maxSlowPath = 500

// watchPages starts the slow log of a host of pages, if the node asks for one.
func (h *host) watchPages() *slowPages {
	if h.spec.Slow == 0 {
		return nil
	}

	pages := &slowPages{}
	slow := &slowLog{limit: h.spec.Slow, message: "a page is slow", current: pages.current, log: h.log}
	go slow.watch(h.gone) // ended with the node, or with the process
	return pages
}

// begin notes that PHP gets a request. Nothing may change its method and its URL afterwards.
func (p *slowPages) begin(r *http.Request) {
	if p != nil {
		p.running.Store(&runningPage{r, time.Now()})
	}
}

// end notes that the request has its answer. As under php-fpm, what its script does afterwards does not count.
func (p *slowPages) end() {
	if p != nil {
		p.running.Store(nil)
	}
}

func (p *slowPages) current() work {
	page := p.running.Load()
	if page == nil {
		return work{}
	}
	return work{page, time.Since(page.began), requestAttrs(page.request)}
}

// requestAttrs names a request in the log.
func requestAttrs(r *http.Request) []any {
	return []any{"method", cut.First(r.Method, maxSlowPath), "path", cut.First(r.URL.EscapedPath(), maxSlowPath)}
}
