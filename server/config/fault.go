package config

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"pogod/internal/terminal"
)

// ErrInvalid is returned when the configuration has an unknown key, a value of the wrong type, or a
// bad value.
var ErrInvalid = errors.New("invalid configuration")

// Error is what is wrong with a configuration, and where.
type Error struct {
	File    string // as it was named; "" when the value came from elsewhere
	Line    int    // from 1; 0 if the error is not about a line
	Column  int    // from 1, in characters
	Text    string // the line, made printable
	Width   int    // how many characters the caret spans, at least 1
	Message string // one line, ends with what to do
}

// Error returns `file:line:column: message`, and below it the line with a
// caret. The first line can stand alone.
func (e *Error) Error() string {
	switch {
	case e.File == "":
		return e.Message
	case e.Line == 0:
		return e.File + ": " + e.Message
	}

	text, column := window([]rune(e.Text), e.Column-1)
	width := max(1, min(e.Width, len(text)-column))
	pad := strings.Map(func(r rune) rune { // tabs stay, so that the caret is below its text
		if r == '\t' {
			return r
		}
		return ' '
	}, string(text[:column]))

	n := fmt.Sprint(e.Line)
	return fmt.Sprintf("%s:%d:%d: %s\n  %s | %s\n  %*s | %s%s",
		e.File, e.Line, e.Column, e.Message, n, string(text), len(n), "", pad, strings.Repeat("^", width))
}

// Unwrap returns ErrInvalid.
func (e *Error) Unwrap() error { return ErrInvalid }

const (
	maxShown   = 120 // characters of a line that are shown
	maxMessage = 600 // characters of a message
)

// window cuts a long line around a column. It also returns the column's position in the cut line.
func window(text []rune, column int) ([]rune, int) {
	column = max(0, min(column, len(text)))
	if len(text) <= maxShown {
		return text, column
	}
	from := max(0, min(column-maxShown/4, len(text)-maxShown))
	to := min(len(text), from+maxShown)
	shown := slices.Clone(text[from:to])
	if from > 0 {
		shown[0] = '…'
	}
	if to < len(text) {
		shown[len(shown)-1] = '…'
	}
	return shown, column - from
}

// document is a file's bytes, and its name in messages.
type document struct {
	name string
	dir  string // where its relative paths start
	data []byte
	ends []int // the offsets of its line feeds; line fills it at its first call
}

// span is a range of a document. Without a range it means the whole document, and the zero span is nowhere.
type span struct {
	doc      *document
	from, to int
}

// text returns what is written there.
func (s span) text() string { return string(s.doc.data[s.from:s.to]) }

// where returns the file and the line, such as "pogod.toml:3".
func (s span) where() string { return fmt.Sprintf("%s:%d", s.doc.name, s.doc.line(s.from)) }

// line returns the number, from 1, of the line that holds an offset.
func (d *document) line(offset int) int {
	if d.ends == nil {
		d.ends = []int{}
		for i, c := range d.data {
			if c == '\n' {
				d.ends = append(d.ends, i)
			}
		}
	}
	before, _ := slices.BinarySearch(d.ends, offset)
	return 1 + before
}

// invalid makes an error that is not about the file.
func invalid(format string, args ...any) *Error {
	return fault(span{}, format, args...)
}

// fault makes an error about a place in a document.
func fault(s span, format string, args ...any) *Error {
	e := &Error{Message: printable(fmt.Sprintf(format, args...)), Width: 1}
	if r := []rune(e.Message); len(r) > maxMessage { // someone else's text may be in it
		e.Message = string(r[:maxMessage]) + "…"
	}

	d := s.doc
	if d == nil {
		return e
	}
	e.File = d.name
	if s.to == 0 {
		return e
	}

	s.from = max(0, min(s.from, len(d.data)))
	s.to = max(s.from, min(s.to, len(d.data)))
	start := 1 + bytes.LastIndexByte(d.data[:s.from], '\n')
	line, _, _ := bytes.Cut(d.data[start:], []byte("\n"))

	e.Line = d.line(s.from)
	e.Column = 1 + utf8.RuneCount(d.data[start:s.from])
	e.Width = max(1, utf8.RuneCount(d.data[s.from:min(s.to, start+len(line))]))
	e.Text = strings.TrimRight(printable(masked(string(line))), " ")
	return e
}

// printable replaces each character that could move a terminal's cursor. It keeps tabs, and drops a
// final carriage return.
func printable(s string) string {
	return strings.Map(func(r rune) rune {
		if r == '\t' {
			return r
		}
		return terminal.Harmless(r)
	}, strings.TrimSuffix(s, "\r"))
}
