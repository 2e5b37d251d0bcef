package cluster

import "github.com/hashicorp/raft"

// aloneAbove is the size of entries above which an append travels alone.
const aloneAbove = 8 << 20

// AppendEntriesPipeline implements raft.Transport.
func (t transport) AppendEntriesPipeline(id raft.ServerID, to raft.ServerAddress) (raft.AppendPipeline, error) {
	p, err := t.NetworkTransport.AppendEntriesPipeline(id, to)
	if err != nil {
		return nil, err
	}
	return raftPipeline{p}, nil
}

// raftPipeline waits for the answer to a large append. raft keeps an append until then, and the member does not read
// the next one earlier. So the leader would hold two of them for each member that lags, and gain nothing.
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
