// Package lists converts slices for documents, and shortens lists of names for messages.
package lists

import (
	"fmt"
	"strings"
)

// Map applies f to each element of a list. The result is never nil, so its JSON is never null.
func Map[T, U any](list []T, f func(T) U) []U {
	all := make([]U, len(list))
	for i, x := range list {
		all[i] = f(x)
	}
	return all
}

// maxNamed is how many things of one kind a message names.
const maxNamed = 5

// Named returns the first names, as many as a message has room for.
func Named(names []string) []string { return names[:min(len(names), maxNamed)] }

// Abridge joins the first names and counts the others, as in "a, b, c, d, e and 2 more".
func Abridge(names []string) string {
	text := strings.Join(Named(names), ", ")
	if more := len(names) - maxNamed; more > 0 {
		text += fmt.Sprintf(" and %d more", more)
	}
	return text
}

// OrEmpty returns an empty list for nil, whose JSON would be null.
func OrEmpty[T any](list []T) []T {
	if list == nil {
		return []T{}
	}
	return list
}
