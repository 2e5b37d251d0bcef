package tray

import "time"

const (
	// MostJobs is how many jobs may wait in a tray, and how many one call settles.
	MostJobs = 256
	// firstJobs is the window while nothing is known of the jobs.
	firstJobs = 4
	// horizon is the time for which the jobs of a window last.
	horizon = 25 * time.Millisecond
)

// window is how many jobs are to wait in a tray: as many as its process begins within horizon.
type window struct {
	size       int
	since      time.Time
	begun      int  // since then
	wasStarved bool // likewise, so its pace says nothing
}

// restart begins a new measurement.
func (w *window) restart(now time.Time) { *w = window{size: max(w.size, firstJobs), since: now} }

// starved is for a process that has found its tray empty.
func (w *window) starved() {
	w.size, w.wasStarved = min(2*w.size, MostJobs), true
}

// measure reports whether the jobs are short enough for a tray.
func (w *window) measure(now time.Time) bool {
	took := now.Sub(w.since)
	if took < horizon {
		return true
	}

	size := w.size
	if !w.wasStarved {
		size = min(int(time.Duration(w.begun)*horizon/took), MostJobs)
	}
	*w = window{size: size, since: now}
	return size > 1
}
