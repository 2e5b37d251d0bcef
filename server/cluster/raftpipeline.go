package cluster

import "github.com/hashicorp/raft"

const (
	// raftInFlight is how many appends may await their answers. Those that reach a member during a sync share its
	// next one, and it hears of commits meanwhile. So there is room for an entry and a commit of each of four nodes.
	raftInFlight = 8
	// aloneAbove is the size of entries above which nothing follows an append before its answer.
	aloneAbove = 1 << 20
)

// AppendEntriesPipeline implements raft.Transport.
func (t transport) AppendEntriesPipeline(id raft.ServerID, to raft.ServerAddress) (raft.AppendPipeline, error) {
	p, err := t.NetworkTransport.AppendEntriesPipeline(id, to)
	if err != nil {
		return nil, err
	}
	return raftPipeline{p}, nil
}

// raftPipeline waits for the answer to a large append. raft keeps an append until then, so the leader would hold
// raftInFlight of them for each member that lags.
type raftPipeline struct{ raft.AppendPipeline }

// AppendEntries implements raft.AppendPipeline.
func (p raftPipeline) AppendEntries(
	args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse,
) (raft.AppendFuture, error) {
	size := 0
	for _, e := range args.Entries {
		size += len(e.Data)
	}

	future, err := p.AppendPipeline.AppendEntries(args, resp)
	if err == nil && size > aloneAbove {
		err = future.Error()
	}
	return future, err
}
