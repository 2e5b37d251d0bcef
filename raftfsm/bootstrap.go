package raftfsm

import (
	"fmt"

	"github.com/hashicorp/raft"
)

// firstConfiguration returns the members of a new group.
func (g *Group) firstConfiguration() (first raft.Configuration) {
	ids := g.cfg.Founders
	if len(ids) == 0 {
		ids = []string{g.cfg.Dir.NodeID()}
	}
	for _, id := range ids {
		first.Servers = append(first.Servers, raft.Server{ID: raft.ServerID(id), Address: raft.ServerAddress(id)})
	}
	return first
}

// finishBootstrap completes a first start that was killed. raft writes term 1 and then the group's configuration as
// entry 1, and without that entry the node would never lead. An empty log with a later term has been lost.
func (g *Group) finishBootstrap(first raft.Configuration, term uint64) error {
	_, last, err := g.log.Indexes()
	if err != nil || last > 0 || g.snaps.marker() != nil {
		return err
	}
	if term > 1 {
		return fmt.Errorf("%w: it is empty, but raft was in term %d", ErrLogLost, term)
	}
	return g.log.StoreLog(&raft.Log{
		Index: 1, Term: 1, Type: raft.LogConfiguration, Data: raft.EncodeConfiguration(first),
	})
}
