//go:build !seeded

package cron

// passes reports that a schedule moves on from a slot that it has fired. It compiles away.
func passes(uint64) bool { return true }
