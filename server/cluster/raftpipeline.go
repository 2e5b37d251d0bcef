package cluster

import (
	"slices"

	"github.com/hashicorp/raft"
)

const (
	// raftInFlight is how many appends may await their answers. Those that reach a member during a sync share its
	// next one, and it hears of commits meanwhile. So there is room for an entry and a commit of each of four nodes.
	raftInFlight = 8
	// bytesInFlight is how many bytes of entries may await their answers when a further append is sent.
	bytesInFlight = 8 << 20
	// sharesSyncsFrom is the feature level from which a member does that. An older one syncs each append alone.
	sharesSyncsFrom = 7
)

// AppendEntriesPipeline implements raft.Transport.
func (t transport) AppendEntriesPipeline(id raft.ServerID, to raft.ServerAddress) (raft.AppendPipeline, error) {
	p, err := t.NetworkTransport.AppendEntriesPipeline(id, to)
	if err != nil {
		return nil, err
	}
	sharesSyncs := func() bool {
		pc := t.roster.connTo(string(id))
		return pc != nil && pc.level >= sharesSyncsFrom
	}
	return &raftPipeline{AppendPipeline: p, sharesSyncs: sharesSyncs}, nil
}

// raftPipeline bounds the entries that await their answers, because raft keeps them until then. Its callers take turns.
type raftPipeline struct {
	raft.AppendPipeline
	sharesSyncs func() bool

	sent  []raft.AppendFuture // the last appends with entries; all earlier ones are answered
	bytes int                 // of their entries
}

// AppendEntries implements raft.AppendPipeline. It returns when there is room for the next append.
func (p *raftPipeline) AppendEntries(
	args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse,
) (raft.AppendFuture, error) {
	future, err := p.AppendPipeline.AppendEntries(args, resp)
	if err != nil || len(args.Entries) == 0 {
		return future, err
	}
	p.sent = append(p.sent, future)
	p.bytes += sizeOfEntries(args)

	most := raftInFlight
	if !p.sharesSyncs() {
		most = 2
	}
	for err == nil && (len(p.sent) >= most || p.bytes > bytesInFlight) {
		err = p.sent[0].Error()
		p.bytes -= sizeOfEntries(p.sent[0].Request())
		p.sent = slices.Delete(p.sent, 0, 1)
	}
	return future, err
}

func sizeOfEntries(args *raft.AppendEntriesRequest) (size int) {
	for _, e := range args.Entries {
		size += len(e.Data)
	}
	return size
}
