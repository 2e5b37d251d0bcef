package config

import (
	"errors"
	"fmt"
)

// Most is how many processes may run the script: max_processes, or processes without it.
func (h *Host) Most() int { return max(h.Processes, h.MaxProcesses) }

// Most is how many processes may answer pages: max_processes, or processes without it.
func (w *Web) Most() int { return max(w.Processes, w.MaxProcesses) }

// Most is how many processes the schedule may have on this node. Only runs that overlap have a use for more.
func (s *Schedule) Most() int {
	if s.Processes == 0 || s.Overlap != OverlapAllow {
		return s.Processes
	}
	return max(s.Processes, s.MaxProcesses)
}

// checkMaxProcesses checks max_processes against a processes that was set. most is 0 if it was not set itself.
func checkMaxProcesses(least, most int) error {
	switch {
	case most == 0:
	case least == 0:
		return errors.New("must not be set with processes = 0, which means that you start the processes: " +
			"remove it, or set processes to 1 or more")
	case most < least:
		return fmt.Errorf("must be at least processes, %d, not %d", least, most)
	}
	return nil
}

// defaultWithin lowers a default of processes to max_processes, so that one file fits every machine and mode.
func defaultWithin(processes, most int) int {
	if most == 0 {
		return processes
	}
	return min(processes, most)
}

func (d *decoder) completePageProcesses() error {
	w := &d.cfg.Web
	if _, set := d.sources[place{"[web]", 0, "processes"}]; !set {
		w.Processes = defaultWithin(w.Processes, w.MaxProcesses)
	}
	return d.blame(checkMaxProcesses(w.Processes, w.MaxProcesses), "[web] max_processes")
}
