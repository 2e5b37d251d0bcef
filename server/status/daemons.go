package status

import (
	"pogod/internal/lists"
	"pogod/server/api"
	"pogod/workers/daemons"
)

func (ps *Processes) daemons() []api.Daemon { return lists.Map(ps.Daemons(), daemonDoc) }

func daemonDoc(d daemons.Status) api.Daemon {
	return api.Daemon{
		Name: d.Name, State: string(d.State), PID: d.PID, StartedAt: timeOrNil(d.StartedAt), Failing: d.Failing,
		Restarts: d.Restarts, LastExit: d.LastExit, LastExitAt: timeOrNil(d.LastExitAt), LastOutput: d.LastOutput,
		DroppedLines: d.DroppedLines,
	}
}

// daemonNotes has a note for each daemon that is failing.
func (ps *Processes) daemonNotes() (all []string) {
	for _, d := range ps.daemons() {
		if d.Failing {
			all = append(all, d.Note())
		}
	}
	return all
}
