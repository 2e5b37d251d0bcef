package console

import (
	"bytes"
	"context"
	"fmt"
	"strings"
	"sync/atomic"

	"pogod/internal/wake"
	"pogod/raftfsm/disk"
)

// Line is a line of progress that is overwritten in place. Without a terminal nothing is written.
type Line struct {
	con     *Console
	shown   bool
	written bool
}

// NewLine begins a line of progress on standard error.
func (con *Console) NewLine() *Line { return &Line{con: con, shown: con.IsTerminal(con.Stderr)} }

// Write replaces the text of the line.
func (l *Line) Write(format string, args ...any) {
	if l.shown {
		l.written = true
		fmt.Fprintf(l.con.Stderr, "\r"+format+clearLine, args...)
	}
}

// End erases the line. A second call does nothing.
func (l *Line) End() {
	if l.written {
		l.written = false
		fmt.Fprint(l.con.Stderr, "\r"+clearLine)
	}
}

// EraseLine erases a line of progress that is being shown, so that other output can take its place.
func (con *Console) EraseLine() {
	if con.IsTerminal(con.Stderr) {
		fmt.Fprint(con.Stderr, "\r"+clearLine)
	}
}

// While runs do. On a terminal it also calls show each second, unless show is nil.
func (con *Console) While(do func() error, show func(l *Line)) error {
	l := con.NewLine()
	if !l.shown || show == nil {
		return do()
	}

	done := make(chan error, 1)
	go func() { done <- do() }() // ends when do returns
	ticks, stop := con.Tick()
	defer stop()
	defer l.End()

	for {
		select {
		case err := <-done:
			return err
		case <-ticks:
			show(l)
		}
	}
}

// Meter holds the progress of an operation, in bytes.
type Meter struct{ Done, Total atomic.Int64 }

// Set may be called from any goroutine.
func (m *Meter) Set(done, total int64) {
	m.Done.Store(done)
	m.Total.Store(total)
}

// Measured runs do, and on a terminal shows its progress in bytes each second.
func (con *Console) Measured(what string, do func(m *Meter) error) error {
	m := &Meter{}
	return con.While(func() error { return do(m) }, func(l *Line) {
		done, total := m.Done.Load(), max(m.Total.Load(), 1)
		const width = 30
		full := int(min(done*width/total, width))
		bar := strings.Repeat("#", full) + strings.Repeat(".", width-full)
		l.Write("%s  [%s] %3d%%  %s", what, bar, min(done*100/total, 100), disk.Size(done))
	})
}

// Terminal escape sequences.
const (
	clearScreen = "\x1b[2J"
	home        = "\x1b[H"
	clearLine   = "\x1b[K"
	clearBelow  = "\x1b[J"
)

// Watch shows what look returns, each second, and returns nil when the context ends. After its
// first answer, the node may go down and come back.
func (con *Console) Watch(ctx context.Context, asJSON bool, look func() ([]byte, error)) error {
	redraw := con.IsTerminal(con.Stdout) && !asJSON
	ticks, stop := con.Tick()
	defer stop()

	for first := true; ; first = false {
		text, err := look()
		switch {
		case ctx.Err() != nil:
			return nil
		case err != nil && first:
			return err
		case err != nil && redraw:
			text = fmt.Appendf(nil, "%v\n\ntrying again each second, until interrupted\n", err)
		case err != nil:
			con.Warn(err.Error())
		}

		if redraw { // drawn over the last view, without flicker
			text = append(bytes.ReplaceAll(text, []byte("\n"), []byte(clearLine+"\n")), clearBelow...)
			text = append([]byte(home), text...)
			if first {
				text = append([]byte(clearScreen), text...)
			}
		} else if !asJSON && !first && len(text) > 0 {
			text = append([]byte("\n"), text...)
		}
		if _, err := con.Stdout.Write(text); err != nil {
			return err
		}

		if !wake.Wait(ctx, ticks) {
			return nil
		}
	}
}
