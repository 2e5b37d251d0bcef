package command

import "os"

// What a later version might add, for tests of mixed versions. The node has it, as one more
// level, if POGOD_SEEDED_LEVEL is "next". Otherwise it acts as today's version.
const (
	// Probe is a command that does nothing.
	Probe Op = 255
	// SkippedNumbers is a rule: each push takes one more number from the counter.
	SkippedNumbers Rule = 63
)

// seededLevels has the command, the rule, and one more field on Push: Reason, which the job gets as its payload.
func seededLevels() []Features {
	if os.Getenv("POGOD_SEEDED_LEVEL") != "next" {
		return nil
	}
	return []Features{{Commands: map[Op]Set{Probe: 0, Push: bits(tagReason)}, Rules: bits(SkippedNumbers)}}
}
