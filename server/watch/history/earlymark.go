package history

import "time"

// markTolerance is how far two estimates of cluster time may differ only because entries take time to apply.
const markTolerance = time.Second

// earlyMark is a mark from before the node was first up to date. Until then the node knows only its own clock, or
// entries from the time when it was down. So the mark is dated again.
type earlyMark struct {
	// boot is when the mark was made, or when the node was last seen to wait for its cluster. That wait does not count:
	// the node runs no job, and cluster time may stand still.
	boot      time.Duration
	notBefore int64 // just after the last entry before the mark, in unix milliseconds
}

// noteUpToDate dates an early mark again. kept is held.
func (h *History) noteUpToDate() {
	h.wasUpToDate = true
	if h.early == nil {
		return
	}

	ago := h.clock.Boot() - h.early.boot
	at := time.UnixMilli(max(h.clusterTime()-ago.Milliseconds(), h.early.notBefore))
	h.early = nil
	if at.Sub(time.UnixMilli(h.markedAt)).Abs() <= markTolerance {
		return
	}

	h.markedAt = at.UnixMilli()
	h.markedBefore = min(h.markedBefore, h.markedAt)
	h.marks[len(h.marks)-1].At = at.Unix()
}
