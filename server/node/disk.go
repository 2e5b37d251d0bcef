package node

import (
	"fmt"
	"time"

	"pogod/internal/wake"
	"pogod/raftfsm/disk"
	"pogod/server/admin"
)

// spaceEvery is how often the free disk space is checked.
const spaceEvery = 250 * time.Millisecond

// watchSpace polls the free disk space. Nobody waits for its goroutine, which may hang with the disk.
func (n *node) watchSpace() {
	n.space = disk.NewSpace(n.dir.Path, n.cfg.Node.MinFreeBytes)
	go func() { // ended by life, or with the process
		ticks := time.Tick(spaceEvery)
		for wake.Wait(n.life, ticks) {
			n.space.Refresh()
		}
	}()
}

// lowNote says that there is too little space; "" while there is enough.
func (n *node) lowNote() string {
	err := n.space.CheckSpace()
	if err == nil {
		return ""
	}
	if n.leader.Leading() {
		return err.Error() + ": pushes are refused with code 5 until there is more space"
	}
	return err.Error() + ": if this node were the leader, pushes would be refused"
}

// slowNote says that the disk is slow; "" while it is not.
func (n *node) slowNote() string {
	s := n.group.Syncs()
	if !s.Slow {
		return ""
	}

	note := "the disk is slow: a sync of the log in %s takes %s (median of the last %d, the longest %s); " +
		"pushes wait for it"
	if !n.leader.Leading() {
		note += " unless another follower is faster"
	}
	return fmt.Sprintf(note, n.dir.Path, s.Median.Round(time.Millisecond), s.Recent, s.Longest.Round(time.Millisecond))
}

// statusSyncs shows how long syncs take.
func statusSyncs(s disk.SyncStanding) admin.Syncs {
	doc := admin.Syncs{
		Slow: s.Slow, Recent: s.Recent, MedianMS: milliseconds(s.Median), LongestMS: milliseconds(s.Longest),
		Count: s.Count, TotalSeconds: s.Sum.Seconds(),
	}
	for i, n := range s.Buckets {
		doc.Buckets = append(doc.Buckets, admin.TimeBucket{Seconds: disk.Bounds[i].Seconds(), Count: n})
	}
	return doc
}
