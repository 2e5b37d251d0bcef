package harness

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"pogod/server/api"
)

// problemsOf returns the problems of one kind in a document, without hints. A name may follow the kind.
func (n *Node) problemsOf(path, kind string) []api.HealthProblem {
	n.T.Helper()
	var doc struct{ Problems []api.HealthProblem }
	if _, body := n.Ask("GET", path, ""); json.Unmarshal([]byte(body), &doc) != nil {
		n.T.Fatalf("%s: %s", path, body)
	}
	return slices.DeleteFunc(doc.Problems, func(p api.HealthProblem) bool {
		return p.Kind != kind && p.Kind+" "+p.Name != kind || p.Level == api.Hint
	})
}

// figures are what may change in a text between two questions.
var figures = regexp.MustCompile(`[0-9][0-9.hms]*`)

// AwaitVerdict waits until the status, doctor and the dashboard's overview each have one problem of a kind, at that
// level. It returns the line of doctor, for AwaitCleared.
func (n *Node) AwaitVerdict(kind string, level api.Level) (line string) {
	n.T.Helper()
	var own, card []api.HealthProblem
	var doctor string
	Until(n.T, func() bool {
		card, own = n.problemsOf(api.GetOverview.Path, kind), n.problemsOf(api.GetStatus.Path, kind)
		if len(own) != 1 || len(card) != 1 || own[0].Level != level || card[0].Level != level {
			return false
		}

		line = figures.ReplaceAllString(fmt.Sprintf("%s: %s: %s", level, own[0].About, own[0].Text), "")
		doctor = n.doctorWithoutFigures()
		return strings.Count(doctor, line) == 1
	}, func() string {
		return fmt.Sprintf("no one %s of %s: the status has %+v, the overview %+v, doctor\n%s", level, kind, own, card,
			doctor)
	})
	return line
}

// AwaitCleared waits until none of them has it any more.
func (n *Node) AwaitCleared(kind, line string) {
	n.T.Helper()
	Eventually(n.T, kind+" is cleared", func() bool {
		return len(n.problemsOf(api.GetOverview.Path, kind))+len(n.problemsOf(api.GetStatus.Path, kind)) == 0 &&
			!strings.Contains(n.doctorWithoutFigures(), line)
	})
}

func (n *Node) doctorWithoutFigures() string {
	found, _ := Doctor(n.T, n.Command("doctor"))
	return figures.ReplaceAllString(found, "")
}
