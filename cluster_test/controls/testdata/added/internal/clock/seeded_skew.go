package clock

import (
	"os"
	"strings"
	"time"
)

// skewFile is the variable that names a file with the wall clock's offset, a duration in whole
// seconds. The node reads the file periodically, so that a test can set the
// clock of a real process.
const skewFile = "POGOD_SEEDED_CLOCK"

// skewed is the machine's clock, with the offset from that file.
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
