package cli

import "slices"

// nameWidth is how much of a job's name a list shows. Names are often classes, with their namespace.
const nameWidth = 60

// groupWidth is how much of a job's group a list shows. A UUID fits.
const groupWidth = 40

// columns makes the header and the rows of a table, one column at a time.
type columns[T any] struct {
	of     []T
	header []string
	rows   [][]cell
}

func (c *columns[T]) add(name string, value func(*T) cell) {
	if c.rows == nil {
		c.rows = make([][]cell, len(c.of))
	}
	c.header = append(c.header, name)
	for i := range c.of {
		c.rows[i] = append(c.rows[i], value(&c.of[i]))
	}
}

// addText adds a column of excerpts, unless all of them are empty.
func (c *columns[T]) addText(name string, width int, text func(*T) string) {
	if slices.ContainsFunc(c.of, func(row T) bool { return text(&row) != "" }) {
		c.add(name, func(row *T) cell { return excerpt(text(row), width) })
	}
}
