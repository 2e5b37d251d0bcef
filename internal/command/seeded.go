//go:build seeded

package command

import "os"

// Probe is a command of level 2 that does nothing, for tests of mixed versions. A build with the
// tag "seeded" knows it if POGOD_SEEDED_LEVEL is 2, and otherwise acts as an older version.
const Probe Op = 255

func init() {
	if os.Getenv("POGOD_SEEDED_LEVEL") == "2" {
		levels[Probe] = 2
		known[Probe].name = "probe"
	}
}
