package cluster

import (
	"fmt"

	"pogod/internal/command"
)

// ownLevel is the feature level that this node agrees to. hold is Config.HoldLevel, which cannot take back a level
// that was reached.
func (s *Services) ownLevel(hold uint64) uint64 {
	if hold > 0 {
		return min(max(hold, s.Level()), command.MaxLevel())
	}
	return command.MaxLevel()
}

// features returns what the cluster may use now.
func (s *Services) features() *command.Features { return command.At(s.Level()) }

// checkLevel returns an error if a node with that feature level cannot be a member. Such a node
// would stop at the first command that it does not know.
func (s *Services) checkLevel(level uint64) error {
	if level >= s.Level() {
		return nil
	}
	return fmt.Errorf("its pogod knows feature level %d and the cluster has level %d: "+
		"run the newer pogod there, as on the other nodes", level, s.Level())
}
