//go:build !seeded

package command

// seededLevels adds no level: only builds for tests have one more.
func seededLevels() []Features { return nil }
