package workers

import (
	"maps"
	"time"
)

// restarts counts how often the scripts of each worker have ended, and keeps the last error. It fills only those
// fields of a WorkerStatus. It has no lock: its owner guards it.
type restarts map[string]WorkerStatus

// add counts a script that has ended.
func (all restarts) add(worker string) {
	s := all[worker]
	s.Restarts++
	all[worker] = s
}

// addReload counts a script that has ended cleanly in a reload.
func (all restarts) addReload(worker string) {
	s := all[worker]
	s.Restarts++
	s.Reloads++
	all[worker] = s
}

// addError counts a script that has ended with an error.
func (all restarts) addError(worker, text string, now time.Time) {
	s := all[worker]
	s.Restarts++
	s.LastError, s.LastErrorAt = text, now
	all[worker] = s
}

// keepOnly forgets the workers that the roster no longer has.
func (all restarts) keepOnly(roster *roster) {
	maps.DeleteFunc(all, func(worker string, _ WorkerStatus) bool { return roster.find(worker) == nil })
}
