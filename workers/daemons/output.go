package daemons

import (
	"context"
	"log/slog"
	"strings"
	"sync/atomic"
	"time"

	"pogod/internal/cut"
	"pogod/internal/lists"
	"pogod/internal/terminal"
	"pogod/workers/hosts"
)

const (
	longestLine = 4 << 10 // in bytes; the rest of a line is left out
	keptOutput  = 2000    // the last bytes, for the status

	// Of each period, only the first mostLines are logged.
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

	last   []byte // the last lines of the present process
	inLine bool   // the last text has ended within a line
}

// print takes a text from a children.Output.
func (o *output) print(text string) {
	for line := range strings.Lines(text) {
		isRest := o.inLine
		o.inLine = !strings.HasSuffix(line, "\n")
		line = strings.TrimRight(line, " \t\r\n")
		if isRest || line == "" {
			continue
		}

		if len(line) > longestLine {
			line = cut.First(line, longestLine) + "…"
		}
		o.logLine(line)
		o.last = append(append(o.last, line...), '\n')
		o.last = o.last[max(len(o.last)-2*keptOutput, 0):] // takeLast cuts it between two characters
	}
}

// takeLast returns the last lines of a process whose output has ended.
func (o *output) takeLast() string {
	lines := strings.Split(strings.TrimSuffix(string(o.last), "\n"), "\n")
	o.last, o.inLine = nil, false
	return cut.Last(strings.Join(lists.Map(lines, terminal.Line), "\n"), keptOutput)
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
