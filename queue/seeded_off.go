//go:build !seeded

package queue

// seeded reports that this build has no seeded bug. It compiles away.
func seeded(string) bool { return false }
