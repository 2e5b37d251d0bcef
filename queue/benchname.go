package queue

import (
	"fmt"
	"strings"
)

const (
	benchPrefix = "pogod-bench-"
	benchDigits = 16
)

// BenchName returns the name of a queue for one run of "pogod bench". To the state machine it is like any other.
func BenchName(run uint64) string { return fmt.Sprintf("%s%0*x", benchPrefix, benchDigits, run) }

// IsBench reports whether BenchName can return that name. Such a queue raises no alarm, and is left out of the history.
func IsBench(name string) bool {
	run, is := strings.CutPrefix(name, benchPrefix)
	return is && len(run) == benchDigits && strings.Trim(run, "0123456789abcdef") == ""
}
