package queuecmd

import (
	"fmt"

	"pogod/server/cli/view"
)

// Without --wide, --search takes fewer jobs than "queue search" finds.

const wideHelp = `--search 'user: 7' takes the jobs with that text, or with that value in the field user.
"queue search" also finds the id in user_id, in an object, in a model User in any field
and in the tag user:7, and it reads the headers of Symfony's mails. Such jobs are left
out and counted, in JSON as left_out. --wide takes them too.`

// noteLeftOut says how many more jobs --wide would take. It keeps off the standard output, which scripts read.
func (m *manyJobs) noteLeftOut() {
	if m.leftOut > 0 {
		fmt.Fprintf(m.Stderr, "left out: %s that \"queue search\" also finds; --wide takes all\n",
			view.Counted(m.leftOut, m.which.kind()))
	}
}
