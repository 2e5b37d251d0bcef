// Package terminal makes users' text, in any script, fit for a line of a terminal.
package terminal

import (
	"strings"
	"unicode"

	"github.com/rivo/uniseg"
)

// Line turns untrusted text into one line that cannot move the cursor.
func Line(text string) string {
	return strings.Map(func(r rune) rune {
		if r == '\n' || r == '\t' {
			return ' '
		}
		return Harmless(r)
	}, text)
}

// Harmless returns U+FFFD for a character that can move the cursor, or reverse the rest of a line. It returns all
// others as they are: words need joiners and marks of direction, and a terminal may know newer characters than Go.
func Harmless(r rune) rune {
	if unicode.In(r, unicode.Cc, unicode.Zl, unicode.Zp, reordering) {
		return unicode.ReplacementChar
	}
	return r
}

// reordering has the embeddings, overrides and isolates of direction.
var reordering = &unicode.RangeTable{R16: []unicode.Range16{
	{Lo: 0x202A, Hi: 0x202E, Stride: 1},
	{Lo: 0x2066, Hi: 0x2069, Stride: 1},
}}

// Width returns how many columns a line takes.
func Width(line string) int { return uniseg.StringWidth(line) }

// Pad appends spaces to a line until it takes that many columns.
func Pad(line string, width int) string { return line + strings.Repeat(" ", max(width-Width(line), 0)) }

// Cut shortens a line to at most that many columns, and ends it with an ellipsis if it does.
// A letter keeps its accents.
func Cut(line string, width int) string {
	used, kept := 0, 0
	for letters := uniseg.NewGraphemes(line); letters.Next(); {
		used += letters.Width()
		if used > width {
			return line[:kept] + "…"
		}
		if used < width {
			_, kept = letters.Positions()
		}
	}
	return line
}
