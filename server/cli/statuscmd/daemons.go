package statuscmd

import (
	"io"
	"strconv"
	"time"

	"pogod/internal/terminal"
	"pogod/server/api"
	"pogod/server/cli/view"
)

func daemons(w io.Writer, list []api.Daemon, now time.Time, p view.Paint) {
	var rows [][]view.Cell
	for _, d := range list {
		lastExit := d.LastExit
		if d.LastExitAt != nil {
			lastExit = view.Age(now, d.LastExitAt) + " ago: " + lastExit
		}

		rows = append(rows, []view.Cell{
			view.Plain(d.Name), daemonState(&d), daemonPID(d.PID), view.Plain(view.Age(now, d.StartedAt)),
			view.Count(d.Restarts, view.Yellow), view.Excerpt(lastExit, 100),
		})
	}
	view.Table(w, p, []string{"DAEMON", "STATE", ">PID", ">UP", ">RESTARTS", "LAST EXIT"}, rows)

	for _, d := range list {
		if d.Failing {
			lastError(w, "daemon "+terminal.Line(d.Name)+" printed", view.LastLine(d.LastOutput), d.LastExitAt, now, p)
		}
	}
}

func daemonState(d *api.Daemon) view.Cell {
	cell := view.Plain(d.State)
	switch {
	case d.Failing:
		cell.Text, cell.Style = "failing", view.Red
	case d.State == "running":
		cell.Style = view.Green
	default:
		cell.Style = view.Yellow
	}
	return cell
}

func daemonPID(pid int) view.Cell {
	if pid == 0 {
		return view.Plain("-")
	}
	return view.Plain(strconv.Itoa(pid))
}
