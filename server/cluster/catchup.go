package cluster

import "context"

// IndexReader is the leader, wherever it runs. See Leader.
type IndexReader interface {
	ReadIndex(ctx context.Context) (uint64, error)
}

// Replica is a node's copy of the replicated state. *raftfsm.FSM implements it.
type Replica interface {
	WaitApplied(ctx context.Context, index uint64) error
}

// CatchUp waits until a replica has applied every command that any node has answered.
func CatchUp(ctx context.Context, replica Replica, leader IndexReader) error {
	index, err := leader.ReadIndex(ctx)
	if err != nil {
		return err
	}
	return replica.WaitApplied(ctx, index)
}
