package notices

import (
	"fmt"
	"time"
)

// failingWorker finds a command that keeps crashing under some supervisors.
func failingWorker(name string, supervisors []string, now time.Time) finding {
	return finding{
		topic: topic{WorkerFailing, name}, since: now, begins: true, lasts: true,
		text: func() string {
			where := "supervisor " + quoted(supervisors[0])
			if others := uint64(len(supervisors) - 1); others > 0 {
				where += " and " + counted(others, "other")
			}
			return fmt.Sprintf("Worker %s keeps crashing under %s. The supervisor's output says why.", quoted(name), where)
		},
	}
}
