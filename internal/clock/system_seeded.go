//go:build seeded

package clock

import (
	"os"
	"strings"
	"time"
)

// skewFile is the variable that names a file with the wall clock's offset, a duration in whole
// seconds. A build with the tag "seeded" reads the file periodically, so that a test can set the
// clock of a real process.
const skewFile = "POGOD_SEEDED_CLOCK"

// System returns the machine's clock, with the offset from the file that POGOD_SEEDED_CLOCK names.
func System() Clock { return skewed }

var skewed = func() *Skewed {
	c := &Skewed{}
	path := os.Getenv(skewFile)
	if path == "" {
		return c
	}

	read := func() {
		if b, err := os.ReadFile(path); err == nil {
			if d, err := time.ParseDuration(strings.TrimSpace(string(b))); err == nil {
				c.Set(d)
			}
		}
	}

	read()
	go func() { // ended with the process
		for range time.Tick(20 * time.Millisecond) {
			read()
		}
	}()
	return c
}()
