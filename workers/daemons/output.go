package daemons

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"io"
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
}

// copy logs the lines of r until that ends, and returns the last of them. Only one copy may run at a time.
func (o *output) copy(r io.Reader) string {
	in := bufio.NewReaderSize(r, longestLine+len("\n"))
	var last []byte
	for {
		line, err := readLine(in)
		if len(line) > 0 {
			o.logLine(line)
			last = append(append(last, line...), '\n')
			last = last[max(len(last)-2*keptOutput, 0):] // the text below cuts it between two characters
		}
		if err != nil {
			break
		}
	}

	lines := strings.Split(strings.TrimSuffix(string(last), "\n"), "\n")
	return cut.Last(strings.Join(lists.Map(lines, terminal.Line), "\n"), keptOutput)
}

// readLine returns a line without the space at its end. It is valid until the next read.
func readLine(in *bufio.Reader) ([]byte, error) {
	line, err := in.ReadSlice('\n')
	if !errors.Is(err, bufio.ErrBufferFull) {
		return bytes.TrimRight(line, " \t\r\n"), err
	}

	line = append(bytes.Clone(cut.First(line, longestLine)), "…"...)
	for errors.Is(err, bufio.ErrBufferFull) {
		_, err = in.ReadSlice('\n')
	}
	return line, err
}

func (o *output) logLine(line []byte) {
	if now := o.now(); now.Sub(o.began) >= period {
		o.began, o.lines = now, 0
	}
	o.lines++

	if o.lines <= mostLines {
		text := terminal.Line(string(line)) // which also replaces what is not UTF-8
		o.log.Log(context.Background(), hosts.PHPLevel(text), text)
		return
	}
	o.dropped.Add(1)
	if o.lines == mostLines+1 {
		o.log.Warn("a daemon prints too much, and its next lines are not logged", "limit", mostLines, "within", period)
	}
}
