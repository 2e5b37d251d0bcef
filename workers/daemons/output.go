package daemons

import (
	"context"
	"log/slog"
	"sync/atomic"
	"time"

	"pogod/internal/proctree"
	"pogod/internal/terminal"
	"pogod/workers/hosts"
)

// Of each period, only the first mostLines are logged.
const (
	mostLines = 1000
	period    = 10 * time.Second
)

// output logs what the processes of one daemon print. It always reads on, so a daemon never waits for its limit.
type output struct {
	log     *slog.Logger
	now     func() time.Time
	dropped atomic.Uint64 // lines

	began time.Time // of the period
	lines int       // in the period, with the dropped ones

	tail proctree.Tail // of the present process
}

// print takes a text from a proctree.Output.
func (o *output) print(text string) {
	for _, line := range o.tail.Add(text) {
		o.logLine(line)
	}
}

func (o *output) logLine(line string) {
	if now := o.now(); now.Sub(o.began) >= period {
		o.began, o.lines = now, 0
	}
	o.lines++

	if o.lines <= mostLines {
		text := terminal.Line(line) // which also replaces what is not UTF-8
		o.log.Log(context.Background(), hosts.PHPLevel(text), text)
		return
	}
	o.dropped.Add(1)
	if o.lines == mostLines+1 {
		o.log.Warn("a daemon prints too much, and its next lines are not logged", "limit", mostLines, "within", period)
	}
}
