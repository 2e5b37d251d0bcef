package tasks

import (
	"time"
)

// taskFigures count the outcomes of a pool's tasks since the node started.
type taskFigures struct {
	TaskPoolStatus        // its counters, and the last error; Status adds the rest
	begun, ended   uint64 // tasks given to runners; those of them that no longer run
	waited, ran    time.Duration
}

// TaskPoolStatus is the status of a pool.
type TaskPoolStatus struct {
	Name        string
	Script      string
	Size        int // processes, as configured
	Max         int // the most processes; Size if their number is fixed
	Waiting     int // runners that are free
	Running     int // runners that run a task
	Queued      int // tasks that wait for a runner
	Done        uint64
	Failed      uint64        // the envelope reports an error, the worker failed, or the pool was full
	TimedOut    uint64        // past the caller's time-out or the pool's max_wait
	Cancelled   uint64        // their caller has ended
	Wait        time.Duration // for a runner, on average
	Run         time.Duration // on average
	Restarts    uint64        // scripts that ended, other than cleanly because the load fell
	Reloads     uint64        // those of them that ended cleanly in a reload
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
		s := f.TaskPoolStatus
		s.Name, s.Script, s.Size, s.Max = p.Name, p.Script, p.Size, max(p.Size, p.Max)
		s.Waiting, s.Queued = len(p.free), p.queue.Len()
		s.Running = int(f.begun - f.ended)

		if f.begun > 0 {
			s.Wait = f.waited / time.Duration(f.begun)
		}
		if f.ended > 0 {
			s.Run = f.ran / time.Duration(f.ended)
		}
		all = append(all, s)
	}
	return all
}
