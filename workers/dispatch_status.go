package workers

import (
	"time"
)

// taskFigures count what became of a pool's tasks since the node started.
type taskFigures struct {
	done, failed, timedOut, cancelled uint64
	begun, ended                      uint64 // given to runners; of these, no longer with one
	waited, ran                       time.Duration
	restarts                          uint64
	lastError                         string
	lastErrorAt                       time.Time
}

// TaskPoolStatus is the status of a pool.
type TaskPoolStatus struct {
	Name        string
	Script      string
	Size        int // processes, as configured
	Waiting     int // runners that are free
	Running     int // runners that run a task
	Queued      int // tasks that wait for a runner
	Done        uint64
	Failed      uint64        // their envelope says so, or their worker broke, or the pool was full
	TimedOut    uint64        // past the caller's time-out or the pool's max_wait
	Cancelled   uint64        // their caller has ended
	Wait        time.Duration // for a runner, on average
	Run         time.Duration // on average
	Restarts    uint64        // scripts that ended
	LastError   string
	LastErrorAt time.Time
}

// Status of all pools, in the order of the configuration.
func (d *Dispatch) Status() []TaskPoolStatus {
	d.mu.Lock()
	defer d.mu.Unlock()
	all := make([]TaskPoolStatus, 0, len(d.order))
	for _, p := range d.order {
		f := &p.figures
		s := TaskPoolStatus{
			Name: p.Name, Script: p.Script, Size: p.Size, Waiting: len(p.free), Queued: p.length,
			Done: f.done, Failed: f.failed, TimedOut: f.timedOut, Cancelled: f.cancelled,
			Restarts: f.restarts, LastError: f.lastError, LastErrorAt: f.lastErrorAt,
		}

		if f.begun > 0 {
			s.Wait = f.waited / time.Duration(f.begun)
		}
		if f.ended > 0 {
			s.Run = f.ran / time.Duration(f.ended)
		}
		for _, t := range d.running {
			if t.pool == p {
				s.Running++
			}
		}
		all = append(all, s)
	}
	return all
}
