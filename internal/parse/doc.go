// Package parse reads the values that people type into a file, a variable, a flag or a query: durations, rates,
// sizes, integers, booleans, times, addresses and words from a list.
//
// A form with one meaning is accepted, in any letter case and with spaces around it. For any other, the error names
// the cause, and suggests nothing that could mean something else. Errors begin with a verb, so that the name of the
// key or flag can come first: "--delay" + " must be a duration".
package parse

import "fmt"

// refuse makes the error for a text that is not what is wanted. why may be empty.
func refuse(want, text, why string) error {
	if why != "" {
		why = ": " + why
	}
	return fmt.Errorf("must be %s, not %.80q%s", want, text, why)
}

// aboutComma is the cause for a number with a comma.
const aboutComma = "a comma could mark a fraction or thousands: " +
	"write a fraction with a point, and thousands without a mark"
