package doctor

import (
	"slices"

	"pogod/server/api"
)

// daemons reports those that are failing. The text begins as their note does, so the dashboard shows only one of them.
func (p *patient) daemons(check string, all []api.Daemon) {
	for _, d := range all {
		if d.Failing {
			p.problem(check, "fix its command; the node's log has its output, and the node keeps trying",
				"daemon %s keeps failing: %s", d.Name, d.LastExit)
		}
	}
}

// isDaemonNote reports whether a note says only what the check of daemons says too.
func isDaemonNote(note string, all []api.Daemon) bool {
	return slices.ContainsFunc(all, func(d api.Daemon) bool { return d.Failing && d.Note() == note })
}
