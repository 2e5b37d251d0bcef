package history

import (
	"slices"
	"time"
)

const (
	maxMarks = 500 // the oldest are dropped

	// markTolerance is how far two estimates of cluster time may differ only because entries take time to apply.
	markTolerance = time.Second
)

// Mark is something that happened to this node.
type Mark struct {
	At   int64  `json:"at"` // unix seconds
	Kind string `json:"kind" schema:"enum: [start, reload]"`
}

// The kinds of marks.
const (
	Start  = "start"
	Reload = "reload" // of PHP or of the configuration
)

// Marks returns the marks within a range.
func (h *History) Marks(r Range) []Mark { return h.view(r).marks }

// Mark notes that a Start or a Reload happens now. The mark is later than every entry that was applied before it.
func (h *History) Mark(kind string) {
	h.kept.Lock()
	defer h.kept.Unlock()
	h.collect(func() {}) // for the time of the last entry
	h.marks.add(kind, h.clusterTime(), h.lastTime+1, h.clock.Boot())
}

// LastReload returns the cluster time of the last Start or Reload: this node has run its present code since then.
func (h *History) LastReload() time.Time {
	h.kept.Lock()
	defer h.kept.Unlock()
	return time.UnixMilli(h.marks.lastAt).UTC()
}

// PreviousReload returns the Start or Reload before LastReload. It is known to a second if it was before this start.
func (h *History) PreviousReload() (at time.Time, known bool) {
	h.kept.Lock()
	defer h.kept.Unlock()
	return h.marks.previous()
}

// markList has the starts and reloads of this node. Its methods take cluster time, in unix milliseconds.
type markList struct {
	all         []Mark     // oldest first; only these outlast a restart
	lastAt      int64      // when this process made the last mark, in unix milliseconds
	previousAt  int64      // and the one before it; 0: there was none
	early       *earlyMark // the last mark, if it is still to be dated again
	wasUpToDate bool       // the node, at some time since the start
}

// earlyMark is a mark from before the node was first up to date. Until then the node knows only its own clock, or
// entries from the time when it was down. So the mark is dated again, and with it any earlier ones since the start.
type earlyMark struct {
	// boot is when the mark was made, or when the node was last seen to wait for its cluster. That wait does not count:
	// the node runs no job, and cluster time may stand still.
	boot      time.Duration
	notBefore int64 // just after the last entry before the mark, in unix milliseconds
	count     int   // of the marks since the start, this one included
}

func (m *markList) add(kind string, now, notBefore int64, boot time.Duration) {
	m.previousAt = m.lastAt
	m.lastAt = max(now, notBefore)
	m.all = append(m.all, Mark{m.lastAt / 1000, kind})
	m.all = slices.Delete(m.all, 0, max(len(m.all)-maxMarks, 0))
	if m.wasUpToDate {
		return
	}

	if m.early == nil {
		m.early = &earlyMark{}
	}
	m.early.boot = boot
	m.early.notBefore = notBefore
	m.early.count++
}

func (m *markList) previous() (at time.Time, known bool) {
	switch {
	case m.previousAt != 0:
		return time.UnixMilli(m.previousAt).UTC(), true
	case len(m.all) > 1:
		return time.Unix(m.all[len(m.all)-2].At, 0).UTC(), true
	}
	return time.Time{}, false
}

// noteWaiting notes that the node still waits for its cluster.
func (m *markList) noteWaiting(boot time.Duration) {
	if m.early != nil {
		m.early.boot = boot
	}
}

// noteUpToDate dates an early mark again.
func (m *markList) noteUpToDate(now int64, boot time.Duration) {
	m.wasUpToDate = true
	early := m.early
	if early == nil {
		return
	}
	m.early = nil

	ago := boot - early.boot
	at := time.UnixMilli(max(now-ago.Milliseconds(), early.notBefore))
	if at.Sub(time.UnixMilli(m.lastAt)).Abs() <= markTolerance {
		return
	}

	m.lastAt = at.UnixMilli()
	if early.count > 1 {
		m.previousAt = m.lastAt
	}
	for i := max(len(m.all)-early.count, 0); i < len(m.all); i++ {
		m.all[i].At = at.Unix()
	}
}
