package proctree

import (
	"strings"

	"pogod/internal/cut"
	"pogod/internal/lists"
	"pogod/internal/terminal"
)

// The limits of a Tail, in bytes.
const (
	LongestLine = 4 << 10 // the rest of a line is left out
	TailBytes   = 2000
)

// Tail keeps the last lines that a process has printed.
type Tail struct {
	last   []byte
	inLine bool // the last text has ended within a line
}

// Add takes a text from an Output, and returns its lines that are not empty.
func (t *Tail) Add(text string) (lines []string) {
	for line := range strings.Lines(text) {
		isRest := t.inLine
		t.inLine = !strings.HasSuffix(line, "\n")
		line = strings.TrimRight(line, " \t\r\n")
		if isRest || line == "" {
			continue
		}

		if len(line) > LongestLine {
			line = cut.First(line, LongestLine) + "…"
		}
		lines = append(lines, line)
		t.last = append(append(t.last, line...), '\n')
		t.last = t.last[max(len(t.last)-2*TailBytes, 0):] // Take cuts it between two characters
	}
	return lines
}

// Take returns the last lines as plain text, once the Output has ended. The Tail is empty then.
func (t *Tail) Take() string {
	lines := strings.Split(strings.TrimSuffix(string(t.last), "\n"), "\n")
	*t = Tail{}
	return cut.Last(strings.Join(lists.Map(lines, terminal.Line), "\n"), TailBytes)
}
