package harness

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"pogod/server/api"
)

// problemsOf returns the problems of one kind in a document: either its hints or the others. A name may
// follow the kind.
func (n *Node) problemsOf(path, kind string, hints bool) []api.HealthProblem {
	n.T.Helper()
	var doc struct{ Problems []api.HealthProblem }
	if _, body := n.Ask("GET", path, ""); json.Unmarshal([]byte(body), &doc) != nil {
		n.T.Fatalf("%s: %s", path, body)
	}
	return slices.DeleteFunc(doc.Problems, func(p api.HealthProblem) bool {
		return p.Kind != kind && p.Kind+" "+p.Name != kind || (p.Level == api.Hint) != hints
	})
}

// figures are what may change in a text between two questions.
var figures = regexp.MustCompile(`[0-9][0-9.hms]*`)

// AwaitVerdict waits until the status, doctor and the dashboard's overview each have one problem of a kind, at that
// level. Only the overview may have a hint. It returns the problem as a line of doctor, for AwaitCleared.
func (n *Node) AwaitVerdict(kind string, level api.Level) (line string) {
	n.T.Helper()
	isHint, times := level == api.Hint, 1
	if isHint {
		times = 0
	}

	var own, card []api.HealthProblem
	var doctor string
	Until(n.T, func() bool {
		card, own = n.problemsOf(api.GetOverview.Path, kind, isHint), n.problemsOf(api.GetStatus.Path, kind, isHint)
		if len(card) != 1 || card[0].Level != level || len(own) != times || !isHint && own[0].Level != level {
			return false
		}

		said := figures.ReplaceAllString(card[0].About+": "+card[0].Text, "")
		line, doctor = fmt.Sprintf("%s: %s", level, said), n.doctorWithoutFigures()
		return strings.Count(doctor, said) == times && strings.Count(doctor, line) == times
	}, func() string {
		return fmt.Sprintf("no one %s of %s: the status has %+v, the overview %+v, doctor\n%s", level, kind, own, card,
			doctor)
	})
	return line
}

// AwaitCleared waits until none of them has it any more. A hint may remain of what was more than that.
func (n *Node) AwaitCleared(kind, line string) {
	n.T.Helper()
	wasHint := strings.HasPrefix(line, string(api.Hint))
	Eventually(n.T, kind+" is cleared", func() bool {
		return len(n.problemsOf(api.GetOverview.Path, kind, wasHint)) == 0 &&
			len(n.problemsOf(api.GetStatus.Path, kind, false)) == 0 && !strings.Contains(n.doctorWithoutFigures(), line)
	})
}

func (n *Node) doctorWithoutFigures() string {
	found, _ := Doctor(n.T, n.Command("doctor"))
	return figures.ReplaceAllString(found, "")
}
