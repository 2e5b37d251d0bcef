package cluster

import (
	"errors"
	"fmt"

	"pogod/internal/command"
	"pogod/server/cluster/identity"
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
	least := max(s.Level(), command.Floor)
	if level >= least {
		return nil
	}
	return fmt.Errorf("its pogod knows feature level %d and the cluster needs level %d: %w", level, least, errOldPogod)
}

var errOldPogod = errors.New("run the newer pogod there, as on the other nodes")

// errUngreeted refuses a process that may lack command.Floor. Its peer connection says why, if it does.
var errUngreeted = errors.New("its feature level is not known yet, or is too low")

// noteGreeted records that the hello of a process has passed checkLevel. That takes one entry for each id of the
// previous release, and none is added once the cluster's level is above that release's.
func (pt *port) noteGreeted(k *conn) {
	if !k.process.hasFloor {
		pt.greeted.Store(k.node, k.process.nonce)
	}
}

// checkFloor keeps raft and the hub from a member that lacks command.Floor, before its data changes. The previous
// release does not say in its handshake that it has that level, so it gets them only after its hello.
//
// Any member may fetch a data file: one that has none says no true level, so nothing tells the releases apart.
func (pt *port) checkFloor(k *conn) error {
	if k.process.hasFloor || k.proto != identity.ProtoRaft && k.proto != identity.ProtoHub {
		return nil
	}
	if nonce, _ := pt.greeted.Load(k.node); nonce != k.process.nonce {
		return errUngreeted
	}
	return nil
}
