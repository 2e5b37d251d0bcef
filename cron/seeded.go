//go:build seeded

package cron

import "os"

// passes reports whether a schedule moves on from a slot that it has fired. With the bug
// "slot-twice", one slot in ten is fired again; see raftfsm/seeded.go.
func passes(fired uint64) bool { return os.Getenv("POGOD_SEEDED_BUG") != "slot-twice" || fired%10 > 0 }
