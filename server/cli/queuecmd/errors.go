package queuecmd

import (
	"fmt"
	"io"

	"pogod/internal/terminal"
	"pogod/queue/queuejson"
	"pogod/queue/reason"
	"pogod/server/api"
	"pogod/server/cli/view"
)

// attemptReasonWidth is the columns of a reason in the table of attempts.
const attemptReasonWidth = 50

// printErrors prints the errors of a job and its trail for which a table has no room, oldest first.
func printErrors(w io.Writer, job *api.JobWithTrail, p view.Paint) {
	for _, earlier := range job.Trail {
		printErrorsOf(w, earlier.History, " of "+earlier.ID, p)
	}
	printErrorsOf(w, job.History, "", p)
}

func printErrorsOf(w io.Writer, attempts []queuejson.AttemptStatus, whose string, p view.Paint) {
	for _, a := range attempts {
		line := terminal.Line(reason.Line(a.Reason))
		if a.OwnLine == "" && terminal.Width(line) <= attemptReasonWidth {
			continue
		}

		fmt.Fprintf(w, "\n%s %s\n", p.In(view.Dim, terminal.Line(titleOf(&a, whose))+":"), line)
		if a.OwnLine != "" {
			fmt.Fprintf(w, "  %s %s\n", p.In(view.Dim, "in your code:"), terminal.Line(a.OwnLine))
		}
	}
}
