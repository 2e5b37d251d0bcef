package node

import (
	"fmt"
	"slices"
	"time"

	"pogod/internal/admin"
	"pogod/raftfsm/disk"
)

// spaceEvery is how often the free space is asked for.
const spaceEvery = 250 * time.Millisecond

// watchSpace polls the free disk space. Nobody waits for its goroutine, which may hang with the disk.
func (n *node) watchSpace() {
	n.space = disk.NewSpace(n.dir.Path, n.cfg.Node.MinFreeBytes)
	go func() { // ended by life, or with the process
		t := time.NewTicker(spaceEvery)
		defer t.Stop()
		for nextTick(n.life, t) {
			n.space.Refresh()
		}
	}()
}

const (
	noteRefuses = "pushes are refused, with 5, until there is more"
	noteLow     = "if this node led, pushes would be refused"

	noteSlow = "the disk is slow: a sync of the log in %s takes %s (median of the last %d, the longest %s); " +
		"pushes wait for %s"
	slowLeader = "it"
	slowOther  = "it while no other node that follows is quicker"
)

// lowNote says that there is too little space; "" while there is enough.
func (n *node) lowNote() string {
	err := n.space.CheckSpace()
	if err == nil {
		return ""
	}
	what := noteLow
	if n.leader.Leading() {
		what = noteRefuses
	}
	return err.Error() + ": " + what
}

// slowNote says that the disk is slow; "" while it is not.
func (n *node) slowNote() string {
	s, who := n.group.Syncs(), slowOther
	if !s.Slow {
		return ""
	}
	if n.leader.Leading() {
		who = slowLeader
	}
	round := func(d time.Duration) string { return d.Round(time.Millisecond).String() }
	return fmt.Sprintf(noteSlow, n.dir.Path, round(s.Median), s.Recent, round(s.Longest), who)
}

// diskNotes are what is wrong with the disk of a node that serves all the same.
func (n *node) diskNotes() []string {
	return slices.DeleteFunc([]string{n.lowNote(), n.slowNote()}, func(s string) bool { return s == "" })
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
