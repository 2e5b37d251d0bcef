// Package phpini writes settings in the syntax of php.ini, so that PHP reads each as it is meant.
//
// In php.ini the quotes tell text from a switch or a constant. In TOML all three are strings, so the
// setting and the value decide: a value is text, unless it is a switch such as "Off" or an expression
// such as "E_ALL & ~E_DEPRECATED". In a setting that holds free text, those are text too.
package phpini

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
)

// Text returns the settings as lines of a php.ini. Each must pass Check.
func Text(settings map[string]string) string {
	var text strings.Builder
	for _, name := range slices.Sorted(maps.Keys(settings)) {
		fmt.Fprintf(&text, "%s=%s\n", name, spell(name, settings[name]))
	}
	return text.String()
}

// Check refuses what php.ini cannot express. PHP stops reading at a line that it does not understand.
// The error continues a sentence about a table of settings.
func Check(name, value string) error {
	bare := strings.TrimSpace(value)
	switch {
	case !isName(name) || isSwitch(name) || isNothing(name):
		return fmt.Errorf("must have names of php.ini settings, not %q", name)
	case strings.ContainsRune(value, 0):
		return fmt.Errorf("must have values without NUL, but the value of %q has one", name)
	case name == "error_reporting" && bare != "" && !isMeant(name, bare): // PHP would take it for 0
		return fmt.Errorf(`must have a number or constants for "error_reporting", such as "E_ALL & ~E_DEPRECATED", `+
			"not %q", value)
	}
	return nil
}

var (
	// isName also allows an element of an array, such as a[b].
	isName    = regexp.MustCompile(`^[^\pC\pZ=;&|^$~(){}!"\[]+(\[[\w.-]*\])?$`).MatchString
	isSwitch  = regexp.MustCompile(`^(?i:on|off|yes|no|true|false)$`).MatchString
	isNothing = regexp.MustCompile(`^(?i:none|null)$`).MatchString
)

// spell returns a value as php.ini has it.
func spell(name, value string) string {
	if bare := strings.TrimSpace(value); isMeant(name, bare) {
		return strings.Join(strings.Fields(bare), " ")
	}

	// Single quotes keep every byte, but cannot be empty and cannot hold a single quote. PHP joins
	// adjacent pieces.
	pieces := strings.Split(value, "'")
	for i, piece := range pieces {
		if piece != "" {
			pieces[i] = "'" + piece + "'"
		}
	}
	return strings.Join(pieces, `"'"`)
}

// isMeant reports whether a value is meant for PHP to evaluate, and is not text.
func isMeant(name, value string) bool {
	switch {
	case slices.Contains(freeText, name):
		return false
	case isNothing(value):
		return slices.Contains(optional, name)
	}
	return isSwitch(value) || isExpression(value)
}

// operand is a number or a constant. The constants that php.ini knows have an underscore.
const operand = `[~!(\s]*(?:[-+]?\d+|[A-Z][A-Z0-9]*_[A-Z0-9_]+)[)\s]*`

var alternates = regexp.MustCompile(`^` + operand + `(?:[&|^]` + operand + `)*$`).MatchString

// isExpression reports whether PHP's parser accepts a value as numbers and constants with operators
// between them.
func isExpression(value string) bool {
	open := 0
	for _, c := range value {
		switch c {
		case '(':
			open++
		case ')':
			open--
		}
		if open < 0 {
			return false
		}
	}
	return open == 0 && len(value) <= maxExpression && alternates(value)
}

// maxExpression, in bytes, keeps the nesting of an expression within the stack of PHP's parser.
const maxExpression = 1000
