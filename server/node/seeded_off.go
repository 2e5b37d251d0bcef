//go:build !seeded

package node

import "pogod/server/config"

// seededHosts fails no hosts: only builds for tests do. It compiles away.
func seededHosts(*config.Config) error { return nil }
