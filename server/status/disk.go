package status

import (
	"fmt"
	"time"

	"pogod/internal/lists"
	"pogod/raftfsm"
	"pogod/raftfsm/disk"
	"pogod/server/api"
)

// Disk shows the node's files, its free space, and how long its syncs take.
type Disk struct {
	Path    string // of the data directory
	Group   Group
	State   State
	Space   *disk.Space
	Leading func() bool
	Failure func() error // why the node cannot continue, or nil
}

// storage returns that part of the status. kept are the data files that have differed.
func (d *Disk) storage(kept []string) (api.Storage, error) {
	file, err := d.State.StoreStats()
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
	doc.Scrub = api.Scrub{Running: s.Running, Runs: s.Runs, Bytes: s.Bytes, LastEndAt: timeOrNil(s.LastEnd)}
	doc.Syncs = syncsDoc(d.Group.Syncs())
	doc.Kept = kept

	if err := d.Failure(); err != nil {
		doc.Failure = err.Error()
	}
	space := d.Space.Measurement()
	doc.DiskFreeBytes = space.Free
	doc.MinFreeBytes = space.Floor
	doc.LowSpace = space.Low
	return doc, nil
}

// lowNote says that there is too little space; "" while there is enough.
func (d *Disk) lowNote() string {
	err := d.Space.CheckSpace()
	if err == nil {
		return ""
	}
	if d.Leading() {
		return err.Error() + ": pushes are refused as failed (5) until there is more space"
	}
	return err.Error() + ": if this node were the leader, pushes would be refused"
}

// slowNote says that the disk is slow; "" while it is not.
func (d *Disk) slowNote() string {
	s := d.Group.Syncs()
	if !s.Slow {
		return ""
	}

	note := "the disk is slow: a sync of the log in %s takes %s (median of the last %d, the longest %s); " +
		"pushes wait for it"
	if !d.Leading() {
		note += " unless another follower is faster"
	}
	return fmt.Sprintf(note, d.Path, s.Median.Round(time.Millisecond), s.Recent, s.Longest.Round(time.Millisecond))
}

// syncsDoc shows how long syncs take.
func syncsDoc(s disk.SyncStats) api.Syncs {
	doc := api.Syncs{
		Slow: s.Slow, Recent: s.Recent, MedianMS: milliseconds(s.Median), LongestMS: milliseconds(s.Longest),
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
