package cli

import (
	"fmt"
	"io"
	"os"
	"strconv"
	"strings"

	"golang.org/x/sys/unix"

	"pogod/internal/terminal"
)

// isTerminal reports whether w is a terminal.
func isTerminal(w io.Writer) bool {
	f, ok := w.(*os.File)
	if !ok {
		return false
	}
	_, err := unix.IoctlGetWinsize(int(f.Fd()), unix.TIOCGWINSZ)
	return err == nil
}

// style is an SGR parameter of a terminal; "" is plain.
type style string

const (
	bold   style = "1"
	dim    style = "2"
	red    style = "31"
	green  style = "32"
	yellow style = "33"
)

// paint says whether there are colours.
type paint bool

func (p paint) the(s style, text string) string {
	if !p || s == "" || text == "" {
		return text
	}
	return "\x1b[" + string(s) + "m" + text + "\x1b[0m"
}

// line prints a whole line in one style.
func (p paint) line(w io.Writer, s style, format string, args ...any) {
	fmt.Fprintln(w, p.the(s, fmt.Sprintf(format, args...)))
}

// cell is one cell of a table.
type cell struct {
	text  string
	style style
}

func plain(text string) cell { return cell{clean(text), ""} }

// excerpt is a cell with the beginning of a text, or a dash.
func excerpt(text string, most int) cell { return plain(dash(cut(clean(text), most))) }

func lastLine(text string) string {
	text = strings.TrimSpace(text)
	return text[strings.LastIndexByte(text, '\n')+1:]
}

// labels returns a function that prints a line with a label of that width.
func labels(w io.Writer, p paint, width int) func(name, text string) {
	return func(name, text string) {
		fmt.Fprintf(w, "%s  %s\n", p.the(dim, terminal.Pad(name, width)), text)
	}
}

// count is a number, in a style when it is not 0 and dim when it is.
func count[N int | int64 | uint64](n N, s style) cell {
	if n == 0 {
		s = dim
	}
	return cell{strconv.FormatInt(int64(n), 10), s}
}

// span is a number of processes, or their range if they follow the load.
func span(least, most int) cell {
	if most <= least {
		return count(least, "")
	}
	return plain(fmt.Sprintf("%d-%d", least, most))
}

// table prints rows in columns. A header that begins with '>' aligns its column to the right.
func table(w io.Writer, p paint, header []string, rows [][]cell) {
	head := make([]cell, len(header))
	for i, h := range header {
		head[i] = cell{strings.TrimPrefix(h, ">"), dim}
	}
	rows = append([][]cell{head}, rows...)

	width := make([]int, len(header))
	for _, r := range rows {
		for i, c := range r {
			width[i] = max(width[i], terminal.Width(c.text))
		}
	}

	for _, r := range rows {
		var line []string
		for i, c := range r {
			text, pad := p.the(c.style, c.text), strings.Repeat(" ", width[i]-terminal.Width(c.text))
			if strings.HasPrefix(header[i], ">") {
				text = pad + text
			} else if i < len(r)-1 { // the last column is not padded
				text += pad
			}
			line = append(line, text)
		}
		fmt.Fprintln(w, strings.Join(line, "  "))
	}
}

// cut shortens a text to at most that many columns.
func cut(s string, most int) string { return terminal.Cut(s, most) }

// clean turns untrusted text into one line that cannot move the cursor.
func clean(s string) string { return terminal.Line(s) }
