package view

import (
	"io"
	"slices"
)

// NameWidth is how much of a job's name a list shows. Names are often classes, with their namespace.
const NameWidth = 60

// GroupWidth is how much of a job's group a list shows. A UUID fits.
const GroupWidth = 40

// Columns makes the header and the rows of a table, one column at a time.
type Columns[T any] struct {
	Of     []T
	None   string // the line that takes the place of a table without rows; "": nothing
	header []string
	rows   [][]Cell
}

// Add adds a column. Its name is a header as for Table.
func (c *Columns[T]) Add(name string, value func(*T) Cell) {
	if c.rows == nil {
		c.rows = make([][]Cell, len(c.Of))
	}
	c.header = append(c.header, name)
	for i := range c.Of {
		c.rows[i] = append(c.rows[i], value(&c.Of[i]))
	}
}

// AddText adds a column of excerpts, unless all of them are empty.
func (c *Columns[T]) AddText(name string, width int, text func(*T) string) {
	if slices.ContainsFunc(c.Of, func(row T) bool { return text(&row) != "" }) {
		c.Add(name, func(row *T) Cell { return Excerpt(text(row), width) })
	}
}

// Print prints the table.
func (c *Columns[T]) Print(w io.Writer, p Paint) {
	if len(c.Of) > 0 {
		Table(w, p, c.header, c.rows)
	} else if c.None != "" {
		p.Line(w, Dim, "%s", c.None)
	}
}
