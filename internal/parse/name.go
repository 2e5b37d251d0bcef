package parse

import (
	"errors"
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"
)

// MaxName is the longest name of a queue or a worker, in bytes.
const MaxName = 128

// CheckName returns nil for a valid name of a queue or a worker: 1 to MaxName bytes of UTF-8
// without control characters, spaces and '/'.
func CheckName(name string) error {
	switch {
	case name == "":
		return errors.New("must not be empty")
	case len(name) > MaxName:
		return fmt.Errorf("must be at most %d bytes, not %d", MaxName, len(name))
	case !utf8.ValidString(name):
		return errors.New("must be UTF-8")
	case strings.Contains(name, "/"),
		strings.ContainsFunc(name, unicode.IsSpace), strings.ContainsFunc(name, unicode.IsControl):
		return fmt.Errorf("must have no '/', no space and no control character, but is %q", name)
	}
	return nil
}
