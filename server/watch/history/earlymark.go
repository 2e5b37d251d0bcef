package history

import "time"

// markTolerance is how far two estimates of cluster time may differ only because entries take time to apply.
const markTolerance = time.Second

// earlyMark is a mark from before the node was first up to date. Until then the node knows only its own clock, or
// entries from the time when it was down. So the mark is dated again, and with it any earlier ones since the start.
type earlyMark struct {
	// boot is when the mark was made, or when the node was last seen to wait for its cluster. That wait does not count:
	// the node runs no job, and cluster time may stand still.
	boot      time.Duration
	notBefore int64 // just after the last entry before the mark, in unix milliseconds
	count     int   // of the marks since the start, this one included
}

// noteEarlyMark is called for each mark until the node is up to date. kept is held.
func (h *History) noteEarlyMark() {
	if h.early == nil {
		h.early = &earlyMark{}
	}
	h.early.boot = h.clock.Boot()
	h.early.notBefore = h.lastTime + 1
	h.early.count++
}

// noteUpToDate dates an early mark again. kept is held.
func (h *History) noteUpToDate() {
	h.wasUpToDate = true
	early := h.early
	if early == nil {
		return
	}
	h.early = nil

	ago := h.clock.Boot() - early.boot
	at := time.UnixMilli(max(h.clusterTime()-ago.Milliseconds(), early.notBefore))
	if at.Sub(time.UnixMilli(h.markedAt)).Abs() <= markTolerance {
		return
	}

	h.markedAt = at.UnixMilli()
	if early.count > 1 {
		h.markedBefore = h.markedAt
	}
	for i := max(len(h.marks)-early.count, 0); i < len(h.marks); i++ {
		h.marks[i].At = at.Unix()
	}
}
