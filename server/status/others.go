package status

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"pogod/server/api"
	"pogod/server/subjects"
)

// elsewhere is a problem of other members. Its name is the kind and the name that it has there.
var elsewhere = &subjects.Kind{Name: "elsewhere", View: "cluster", IsShared: true}

// toldFor is how long the members' answers count. A node that is out of touch does not ask again.
const toldFor = 15 * time.Second

// told is what the other members have said at a time.
type told struct {
	at       time.Time
	problems []subjects.Problem
}

// Own returns the problems that only this node can find, for the other members. It leaves out what may yet pass.
func (ps *Problems) Own() []api.HealthProblem {
	return docsOf(slices.DeleteFunc(ps.List(), func(p subjects.Problem) bool {
		return p.Kind.IsShared || p.Stage != subjects.Present || isHint(p)
	}), false)
}

// AskOthers renews the problems of the other members. It waits only a moment for them.
func (ps *Problems) AskOthers(ctx context.Context) {
	if ps.Others == nil {
		return
	}

	byMember := ps.Others(ctx)
	first, members := map[string]api.HealthProblem{}, map[string][]string{}
	for _, member := range slices.Sorted(maps.Keys(byMember)) {
		for _, p := range byMember[member] {
			name := fullName(p.Kind, p.Name)
			if members[name] == nil {
				first[name] = p
			}
			members[name] = append(members[name], member)
		}
	}

	var all []subjects.Problem
	for _, name := range slices.Sorted(maps.Keys(first)) {
		p := first[name]
		all = append(all, subjects.Problem{
			Kind: elsewhere, Name: name, Level: p.Level, Since: p.Since, Detail: p.Detail, Advice: p.Advice,
			Stage:  subjects.Early, // only its own node logs it
			Text:   fmt.Sprintf("member %s says: %s", subjects.FirstOf(members[name]), p.Text),
			Public: `another member has a problem: "pogod doctor" names it`,
		})
	}
	if ctx.Err() == nil { // otherwise answers are missing
		ps.told.Set(told{ps.Now(), all})
	}
}

func (ps *Problems) ofOthers() []subjects.Problem {
	if last := ps.told.Get(); ps.Now().Sub(last.at) < toldFor {
		return last.problems
	}
	return nil
}
