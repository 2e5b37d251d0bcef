// Package misspelt finds the values of a [[web.rule]] that are valid, but surely do not do what their writer meant.
// Most are in the syntax of PHP, of a framework's routes or of another server.
//
// It names them and never corrects them: a rule that had no effect must not begin to work because of an upgrade.
// "pogod config check" refuses what it names. So a value that may well be meant as it is passes, and each finding
// says how to write the literal meaning.
//
// Its tables are compiled at their first use, because most commands see no rule.
package misspelt

import (
	"fmt"
	"strconv"
	"strings"
)

// Use is what a rule does with the paths that it matches.
type Use int

// Values of Use.
const (
	Guards Use = iota // also sees a script's path as it was written
	Labels            // sets headers, and sees the same paths
	Steers            // sees only the cleaned path
)

// Finding is what is wrong with a value.
type Finding struct {
	Reason  string // continues a sentence after "but"
	Meant   string // the value in the right spelling; "" if Reason says what to do
	Literal string // how to write it if it is meant as it is; "" if it has no such meaning
}

// String returns the reason and the advice, to follow "but".
func (f *Finding) String() string {
	text := f.Reason
	if f.Meant != "" {
		text += ": write " + Quote(f.Meant)
	}
	if f.Literal != "" {
		text += " (" + f.Literal + ")"
	}
	return text
}

// withoutClosingAll takes back the advice for a guard if it would close the whole site.
func (f *Finding) withoutClosingAll(use Use, matchesAll func(value string) bool) *Finding {
	if use == Guards && f.Meant != "" && matchesAll(f.Meant) {
		f.Reason += ": name the paths that you mean"
		f.Meant = ""
	}
	return f
}

// Quote returns a value as it is best written in the file. Double quotes would double each backslash.
func Quote(value string) string {
	if strings.Contains(value, `\`) && !strings.Contains(value, "'") && strconv.CanBackquote(value) {
		return "'" + value + "'"
	}
	return fmt.Sprintf("%q", value)
}
