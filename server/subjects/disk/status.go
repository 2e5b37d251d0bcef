package disk

import (
	"context"

	"pogod/internal/lists"
	"pogod/raftfsm"
	"pogod/raftfsm/disk"
	"pogod/server/api"
)

func (d *subject) status(_ context.Context, st *api.Status) (err error) {
	st.Storage, err = d.storage()
	return err
}

func (d *subject) report(r *api.Report) error {
	s, err := d.storage()
	r.Storage = api.StorageReport{
		FileBytes: s.FileBytes, LogBytes: s.LogBytes, DiskFreeBytes: s.DiskFreeBytes, MinFreeBytes: s.MinFreeBytes,
		LowSpace: s.LowSpace, SyncMedianMS: s.Syncs.MedianMS, Slow: s.Syncs.Slow,
	}
	return err
}

func (d *subject) storage() (api.Storage, error) {
	file, err := d.StoreStats()
	if err != nil {
		return api.Storage{}, err
	}
	log, err := d.Group.LogStats()
	if err != nil {
		return api.Storage{}, err
	}

	doc := api.Storage{
		FileBytes: file.FileBytes, FreeBytesInFile: file.FreeBytes,
		LogFirstIndex: log.First, LogLastIndex: log.Last, LogBytes: log.Bytes, SnapshotIndex: log.SnapshotIndex,
	}
	running, sent, received := d.Group.Streams()
	doc.Streams = lists.Map(running, streamDoc)
	doc.StreamsSent, doc.StreamsReceived = sent, received

	s := d.Group.ScrubStats()
	doc.Scrub = api.Scrub{Running: s.Running, Runs: s.Runs, Bytes: s.Bytes, LastEndAt: api.TimeOrNil(s.LastEnd)}
	doc.Syncs = syncsDoc(d.Group.Syncs())
	doc.Kept = d.listKept()

	if err := d.Failure(); err != nil {
		doc.Failure = err.Error()
	}
	space := d.Space.Measurement()
	doc.DiskFreeBytes = space.Free
	doc.MinFreeBytes = space.Floor
	doc.LowSpace = space.Low
	return doc, nil
}

// syncsDoc shows how long syncs take.
func syncsDoc(s disk.SyncStats) api.Syncs {
	doc := api.Syncs{
		Slow: s.Slow, Recent: s.Recent, MedianMS: api.Milliseconds(s.Median), LongestMS: api.Milliseconds(s.Longest),
		Count: s.Count, TotalSeconds: s.Sum.Seconds(),
	}
	for i, n := range s.Buckets {
		doc.Buckets = append(doc.Buckets, api.TimeBucket{Seconds: disk.Bounds[i].Seconds(), Count: n})
	}
	return doc
}

// streamDoc shows a data file that is being transferred.
func streamDoc(s raftfsm.Stream) api.Stream {
	return api.Stream{Node: s.Peer, Sending: s.Sending, Bytes: s.Bytes, Total: s.Total, Since: s.Since}
}

// Rebuilding returns the Storage of a node that fetches another node's data file.
func Rebuilding(reason error, running func() []raftfsm.Stream) func() api.Storage {
	return func() api.Storage {
		return api.Storage{Damage: reason.Error(), Streams: lists.Map(running(), streamDoc)}
	}
}

// Receiving returns the Storage of a member that catches up, perhaps with the leader's data file.
func Receiving(g *raftfsm.Group) func() api.Storage {
	return func() api.Storage {
		running, _, _ := g.Streams()
		return api.Storage{Streams: lists.Map(running, streamDoc)}
	}
}
