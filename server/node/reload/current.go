package reload

import (
	"sync/atomic"

	"pogod/server/config"
)

// Current is what the reloads so far have put into effect. Only a Reloader changes it. It is safe for concurrent use.
type Current struct {
	cfg        atomic.Pointer[config.Config]
	restartFor atomic.Pointer[[]string] // nil: none
	reloads    atomic.Uint64
}

// NewCurrent returns the Current of a node that starts with cfg.
func NewCurrent(cfg *config.Config) *Current {
	c := &Current{}
	c.cfg.Store(cfg)
	return c
}

// Config returns the configuration in effect. The caller must not change it.
func (c *Current) Config() *config.Config { return c.cfg.Load() }

// RestartFor returns the changed keys that take effect at the next start.
func (c *Current) RestartFor() []string {
	if keys := c.restartFor.Load(); keys != nil {
		return *keys
	}
	return nil
}

// Reloads returns how many reloads of PHP or of the configuration have succeeded.
func (c *Current) Reloads() uint64 { return c.reloads.Load() }
