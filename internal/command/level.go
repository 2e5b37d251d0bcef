package command

import (
	"errors"
	"fmt"
)

// A feature level says which commands a version of pogod knows. An unknown command stops a node, so a command above
// level 1 is proposed only when the cluster has reached its level. SetLevel raises the cluster's level once all members
// know the new one.

// founding is the level of the commands of the first version.
const founding = 1

// levels of the commands that came later. Append-only.
var levels = map[Op]uint64{}

// MaxLevel is the feature level of this version: the greatest of its commands.
func MaxLevel() uint64 {
	level := uint64(founding)
	for _, l := range levels {
		level = max(level, l)
	}
	return level
}

// Level is the feature level that a cluster must have for the command.
func (o Op) Level() uint64 { return max(levels[o], founding) }

var (
	// ErrHeldBack is returned by a proposer for a command that is not yet known to all
	// members. Nothing was proposed.
	ErrHeldBack = errors.New("not accepted: not all nodes of the cluster support this yet; " +
		"run the same pogod on all of them")
	// ErrNewerLevel is returned for data that a later version of pogod has written.
	ErrNewerLevel = errors.New("a newer pogod has used this data")
)

// CheckLevel fails with ErrNewerLevel if a cluster's level is higher than this version's.
func CheckLevel(level uint64) error {
	if level <= MaxLevel() {
		return nil
	}
	return fmt.Errorf("%w: the cluster has feature level %d, and this version knows up to %d; "+
		"start the newer pogod again, because a downgrade is not possible", ErrNewerLevel, level, MaxLevel())
}
