// Package view formats tables, colours, ages and counts for people.
package view

import (
	"fmt"
	"io"
	"strconv"
	"strings"

	"pogod/internal/terminal"
)

// Style is an SGR parameter of a terminal; "" is plain.
type Style string

// The styles.
const (
	Bold   Style = "1"
	Dim    Style = "2"
	Red    Style = "31"
	Green  Style = "32"
	Yellow Style = "33"
)

// Paint says whether there are colours.
type Paint bool

// In returns the text in a style.
func (p Paint) In(s Style, text string) string {
	if !p || s == "" || text == "" {
		return text
	}
	return "\x1b[" + string(s) + "m" + text + "\x1b[0m"
}

// Line prints a whole line in one style.
func (p Paint) Line(w io.Writer, s Style, format string, args ...any) {
	fmt.Fprintln(w, p.In(s, fmt.Sprintf(format, args...)))
}

// Cell is one cell of a table.
type Cell struct {
	Text  string
	Style Style
}

// Styled is a cell whose text is already safe for a terminal.
func Styled(text string, s Style) Cell { return Cell{text, s} }

// Plain is a cell without a style, for a text that is not trusted.
func Plain(text string) Cell { return Cell{terminal.Line(text), ""} }

// Excerpt is a cell with the beginning of a text, or a dash.
func Excerpt(text string, most int) Cell { return Plain(Dash(terminal.Cut(terminal.Line(text), most))) }

// Labels returns a function that prints a line with a label of that width.
func Labels(w io.Writer, p Paint, width int) func(name, text string) {
	return func(name, text string) {
		fmt.Fprintf(w, "%s  %s\n", p.In(Dim, terminal.Pad(name, width)), text)
	}
}

// Count is a number, in a style when it is not 0 and dim when it is.
func Count[N int | int64 | uint64](n N, s Style) Cell {
	if n == 0 {
		s = Dim
	}
	return Cell{strconv.FormatInt(int64(n), 10), s}
}

// Table prints rows in columns. A header that begins with '>' aligns its column to the right.
func Table(w io.Writer, p Paint, header []string, rows [][]Cell) {
	head := make([]Cell, len(header))
	for i, h := range header {
		head[i] = Cell{strings.TrimPrefix(h, ">"), Dim}
	}
	rows = append([][]Cell{head}, rows...)

	width := make([]int, len(header))
	for _, r := range rows {
		for i, c := range r {
			width[i] = max(width[i], terminal.Width(c.Text))
		}
	}

	for _, r := range rows {
		var line []string
		for i, c := range r {
			text, pad := p.In(c.Style, c.Text), strings.Repeat(" ", width[i]-terminal.Width(c.Text))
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
