package progress

import (
	"errors"
	"os"
	"path/filepath"
	"strings"

	"pogod/queue"
	"pogod/workers/tray"
)

// trayPrefix begins the name of a tray's notes, which lie beside the record.
const trayPrefix = File + ".tray-"

// NewTray returns a tray whose notes count as a part of the record. Those of a nil Record end with the node.
func (r *Record) NewTray() (*tray.Tray, error) {
	if r == nil {
		return tray.InMemory("")
	}
	return tray.Create(filepath.Dir(r.cfg.Path), trayPrefix, "")
}

// seizeTrays returns what has begun in the trays of the last process. Their scripts may still run, and begin no more.
func (r *Record) seizeTrays() (map[uint64]stage, error) {
	dir, stages := filepath.Dir(r.cfg.Path), map[uint64]stage{}
	files, failed := os.ReadDir(dir)
	for _, file := range files {
		if !strings.HasPrefix(file.Name(), trayPrefix) {
			continue
		}

		path := filepath.Join(dir, file.Name())
		notes, err := tray.Seize(path)
		r.trays, failed = append(r.trays, path), errors.Join(failed, err)
		for id, isDone := range notes.IsDone {
			_, lease, _ := queue.ParseDeliveryID(id) // no job has the lease 0
			stages[lease] = max(stages[lease], begun)
			if isDone {
				stages[lease] = done
			}
		}
	}
	return stages, failed
}

// removeTrays deletes those of the last process. mu is held.
func (r *Record) removeTrays() {
	for _, path := range r.trays {
		_ = os.Remove(path) // what is left names only leases that have ended
	}
	r.trays = nil
}
