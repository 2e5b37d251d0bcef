package queuecmd

import (
	"context"
	"fmt"
	"strconv"
	"strings"

	"pogod/queue/search"
	"pogod/server/api"
	"pogod/server/cli/remote"
	"pogod/server/cli/view"
)

// Without --wide, --search takes fewer jobs than "queue search" finds. That must hold with a node of any release.

const wideHelp = `--search 'user: 7' takes the jobs with that text, or with that value in the field user.
"queue search" also finds the id in user_id, in an object, in a model User in any field
and in the tag user:7, and it reads the headers of Symfony's mails. Such jobs are left
out and counted, in JSON as left_out. --wide takes them too.`

// lastNarrowLevel is the feature level of release 0.5. A later node that does not know api.Wide is always wide.
const lastNarrowLevel = 4

// countAsWideAsAsked is count, and settles whether the requests carry api.Wide.
func (m *manyJobs) countAsWideAsAsked(ctx context.Context) (api.Period, error) {
	if !search.NamesField(strings.TrimSpace(string(m.which.words))) {
		return m.count(ctx)
	}

	// It is also sent if it is false, so that a node which would take more refuses the request.
	m.filter[api.Wide] = strconv.FormatBool(m.which.wide)
	period, err := m.count(ctx)
	if !remote.LacksParameter(err, api.Wide) {
		return period, err
	}

	if !m.which.wide {
		if err := m.checkNodeIsNarrow(ctx); err != nil {
			return period, err
		}
	}
	delete(m.filter, api.Wide)
	return m.count(ctx)
}

// checkNodeIsNarrow is for a node that does not know api.Wide.
func (m *manyJobs) checkNodeIsNarrow(ctx context.Context) error {
	status, err := remote.Fetch(ctx, m.Node, remote.To(api.GetStatus).Expecting("build"))
	if err != nil || status.Build.Formats.FeatureLevel <= lastNarrowLevel {
		return err
	}
	return fmt.Errorf(`the node at %s would take all jobs that "queue search" finds, so nothing was %s: `+
		"upgrade the node, or add --wide if you mean them all", m.Node, m.done)
}

// noteLeftOut says how many more jobs --wide would take. It keeps off the standard output, which scripts read.
func (m *manyJobs) noteLeftOut() {
	if m.leftOut > 0 {
		fmt.Fprintf(m.Stderr, "left out: %s that \"queue search\" also finds; --wide takes all\n",
			view.Counted(m.leftOut, m.which.kind()))
	}
}
