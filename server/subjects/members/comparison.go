package members

import (
	"fmt"
	"time"

	"pogod/server/api"
	"pogod/server/subjects"
)

var (
	differs = &subjects.Kind{
		Name: "state_differs", IsShared: true, One: "the differing state of node {}",
		More: "differing states of more nodes",
	}
	keptElsewhere = &subjects.Kind{Name: "data_file_kept_elsewhere", IsShared: true}
)

// isNewsFor is how long a difference that is over is still told of. A repair may fit between two surveys.
const isNewsFor = time.Minute

func (s *subject) ofComparison() (all []subjects.Problem) {
	c := s.Comparison()
	if c == nil {
		return nil
	}

	open := subjects.Problem{Kind: differs, Level: api.Broken, Text: c.Problem, Advice: c.Advice}
	for _, m := range c.Members {
		p := open
		switch {
		case m.DifferedAt == nil:
			continue
		case m.IsOpen() && c.Problem != "":
		case s.comparisonAt.Get().Sub(*m.DifferedAt).Abs() < isNewsFor:
			p.Level = api.Hint
			p.Text = fmt.Sprintf("node %s had a part in a difference between the nodes' states, which is over",
				subjects.Quoted(c.Title(m)))
			p.Advice = `a node that was repaired keeps its old data file, which may have accepted jobs ` +
				`that the cluster lacks: see "pogod doctor"`
		default:
			continue
		}
		p.Name, p.Since = c.Title(m), *m.DifferedAt
		all = append(all, p)
	}
	if c.Problem != "" { // no member may be to blame; the list has equal texts once
		open.IsQuiet = true
		all = append(all, open)
	}

	if keepers := c.Keepers(s.Members.ID); keepers != "" {
		all = append(all, subjects.Problem{
			Kind: keptElsewhere,
			Text: "a data file that differed is kept on " + keepers +
				": it may have accepted jobs that the cluster lacks",
			Advice: `see "pogod cluster compare --help", and then delete it there`,
		})
	}
	return all
}
