package harness

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// TestCheckFamilies changes the record of a root that is retried for its second child. An event is what happened, its
// name, id and lease, and any outcomes. A retry has made the jobs whose ids have a prime.
func TestCheckFamilies(t *testing.T) {
	t.Parallel()
	const (
		done  = "done 1/0@a b 10; "
		woke  = "on 1 a 30 completed:10 failed:20; "
		retry = "began 1/1@a c' 40; done 1/1@a c' 40; "
		anew  = "began 1/1@a' d 40; done 1/1@a' d 40; "
		good  = "pushed 1 a 0; began 1/0@a b 10; " + done + "began 1/1@a c 20; fails 1/1@a c 20; " + woke + retry +
			"on 1 a' 50 completed:10 completed:40; done 1 a' 50"
	)

	for name, c := range map[string]struct {
		plan    FamilyPlan
		changes []string // old and new, in turn
		want    Kind
	}{
		"all is well":            {SomeFail, nil, ""},
		"delivered again":        {SomeFail, []string{done, "began 1/0@a b 11; " + done}, ""},
		"two jobs":               {SomeFail, []string{done, "began 1/0@a x 11; " + done}, ChildTwice},
		"failed, and pushed":     {SomeFail, []string{retry, anew}, ChildTwice},
		"cancelled, and pushed":  {ChildDeleted, []string{retry, anew, "failed:20", "cancelled:"}, ""},
		"cancelled by nobody":    {SomeFail, []string{"failed:20", "cancelled:"}, WentOnEarly},
		"done only later":        {SomeFail, []string{done, "", woke, woke + done}, WentOnEarly},
		"a sibling's result":     {SomeFail, []string{"completed:40", "completed:10"}, OutcomeWrong},
		"no result":              {SomeFail, []string{"completed:40", "completed:"}, OutcomeWrong},
		"another reason":         {SomeFail, []string{"failed:20", "failed:21"}, OutcomeWrong},
		"an outcome is missing":  {SomeFail, []string{" failed:20", ""}, OutcomeWrong},
		"read again":             {SomeFail, []string{retry, retry + woke}, ""},
		"changed for one job":    {SomeFail, []string{"on 1 a' ", "on 1 a "}, OutcomeChanged},
		"a retry loses a result": {ChildDeleted, []string{"50 completed:10", "50 cancelled:"}, OutcomeChanged},
		"no end":                 {SomeFail, []string{"; done 1 a' 50", ""}, NeverEnded},
	} {
		text := strings.NewReplacer(c.changes...).Replace(good)
		if (text == good) != (c.changes == nil) {
			t.Errorf("%s: nothing was changed", name)
		}

		var record []FamilyEvent
		for line := range strings.SplitSeq(text, "; ") {
			record = append(record, familyEventOf(t, c.plan, line))
		}
		f := CheckFamilies(record, nil)
		found := slices.Concat(f.Violations, f.Missing)
		if (len(found) == 0) != (c.want == "") ||
			slices.ContainsFunc(found, func(v Violation) bool { return v.Kind != c.want }) {
			t.Errorf("%s: %v, want %q", name, found, c.want)
		}
	}
}

func familyEventOf(t *testing.T, plan FamilyPlan, line string) FamilyEvent {
	e := FamilyEvent{Plan: plan, Children: 2}
	if _, err := fmt.Sscan(line, &e.What, &e.Name, &e.ID, &e.Lease); err != nil {
		t.Fatal(line, err)
	}
	e.Retried = strings.HasSuffix(e.ID, "'")

	for key, outcome := range strings.Fields(line)[4:] {
		state, text, _ := strings.Cut(outcome, ":")
		e.What = ParentWentOn
		e.Outcomes = append(e.Outcomes, ChildOutcome{fmt.Sprint(key), state, text, text})
	}
	return e
}
