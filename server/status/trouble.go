package status

import (
	"cmp"
	"fmt"
	"slices"

	"pogod/internal/lists"
	"pogod/server/api"
	"pogod/server/subjects"
)

// told is a problem that only its member can find.
type told struct {
	api.HealthProblem
	member   string // its title
	isOwnToo bool   // this node had it when it asked
}

// trouble is one kind and name, once for each member that has it. The worst is first, and of those the oldest.
type trouble []told

// troubles changes its argument.
func troubles(all []told) (found []trouble) {
	slices.SortStableFunc(all, func(a, b told) int {
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Name, b.Name), worstFirst[a.Level]-worstFirst[b.Level],
			a.Since.Compare(b.Since), cmp.Compare(a.member, b.member))
	})
	for _, p := range all {
		switch last := len(found) - 1; {
		case last < 0 || found[last].name() != fullName(p.Kind, p.Name):
			found = append(found, trouble{p})
		case !slices.Contains(found[last].members(), p.member):
			found[last] = append(found[last], p)
		}
	}
	return found
}

func (t trouble) name() string { return fullName(t[0].Kind, t[0].Name) }

func (t trouble) members() []string { return lists.Map(t, func(p told) string { return p.member }) }

// reporters only names the members, because the facts may differ for each.
func (t trouble) reporters() string {
	if len(t) == 0 {
		return ""
	}
	return " (also reported by " + subjects.Listed(t.members()) + ")"
}

// as returns the trouble in the words of its first member.
func (t trouble) as(kind *subjects.Kind, name string, stage subjects.Stage) subjects.Problem {
	first := &t[0]
	return subjects.Problem{
		Kind: kind, Name: name, Stage: stage, Level: first.Level, Since: first.Since, Detail: first.Detail,
		Text:   fmt.Sprintf("member %s says: %s%s", subjects.Quoted(first.member), first.Text, t[1:].reporters()),
		Advice: "on that member, " + first.Finding().Advice,
		Public: `another member has a problem: "pogod doctor" names it`,
	}
}
