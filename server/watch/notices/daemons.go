package notices

import (
	"fmt"
	"time"
)

// failingDaemon finds a daemon that is failing on some nodes. The text leaves out what it has printed, which may quote
// the application's data.
func failingDaemon(name string, nodes []string, now time.Time) finding {
	return finding{
		topic: topic{DaemonFailing, name}, since: now, begins: true, lasts: true,
		text: func() string {
			where := "node " + quoted(nodes[0])
			if others := uint64(len(nodes) - 1); others > 0 {
				where += " and " + counted(others, "other")
			}
			return fmt.Sprintf(`Daemon %s keeps failing on %s. There, "pogod status" says why.`, quoted(name), where)
		},
	}
}
