//go:build seeded

package queue

import "os"

var seededBug = os.Getenv("POGOD_SEEDED_BUG")

// seeded reports whether this process must have a bug that tests must find; see raftfsm/seeded.go.
func seeded(bug string) bool { return bug == seededBug }
