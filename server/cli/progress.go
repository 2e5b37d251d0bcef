package cli

import (
	"context"
	"fmt"
	"strings"
	"sync/atomic"

	"pogod/raftfsm/disk"
	"pogod/server/api"
)

// line is a line of progress that is overwritten in place. Without a terminal nothing is written.
type line struct {
	p       *program
	shown   bool
	written bool
}

func (p *program) newLine() *line { return &line{p: p, shown: p.screen(p.Stderr)} }

func (l *line) write(format string, args ...any) {
	if l.shown {
		l.written = true
		fmt.Fprintf(l.p.Stderr, "\r"+format+clearLine, args...)
	}
}

// end erases the line. A second call does nothing.
func (l *line) end() {
	if l.written {
		l.written = false
		fmt.Fprint(l.p.Stderr, "\r"+clearLine)
	}
}

// while runs do. On a terminal it also calls show each second, unless show is nil.
func (p *program) while(do func() error, show func(l *line)) error {
	l := p.newLine()
	if !l.shown || show == nil {
		return do()
	}

	done := make(chan error, 1)
	go func() { done <- do() }() // ends when do returns
	ticks, stop := p.tick()
	defer stop()
	defer l.end()

	for {
		select {
		case err := <-done:
			return err
		case <-ticks:
			show(l)
		}
	}
}

// countdown returns a call.progress that shows how many jobs of a queue are left.
func (q *question) countdown(ctx context.Context, name, what string, left func(*api.Queue) uint64) func(*line) {
	return func(l *line) {
		if doc, err := q.fetchQueue(ctx, name); err == nil {
			l.write("%s: %d %s", clean(name), left(doc), what)
		}
	}
}

// meter holds the progress of an operation, in bytes.
type meter struct{ done, total atomic.Int64 }

func (m *meter) set(done, total int64) {
	m.done.Store(done)
	m.total.Store(total)
}

// measured runs do, and on a terminal shows its progress in bytes each second.
func (p *program) measured(what string, do func(m *meter) error) error {
	m := &meter{}
	return p.while(func() error { return do(m) }, func(l *line) {
		done, total := m.done.Load(), max(m.total.Load(), 1)
		const width = 30
		full := int(min(done*width/total, width))
		bar := strings.Repeat("#", full) + strings.Repeat(".", width-full)
		l.write("%s  [%s] %3d%%  %s", what, bar, min(done*100/total, 100), disk.Size(done))
	})
}
