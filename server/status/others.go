package status

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"pogod/server/api"
	"pogod/server/subjects"
)

// elsewhere is a problem of other members. Its name is the kind and the name that it has there.
var elsewhere = &subjects.Kind{Name: "elsewhere", View: "cluster", IsShared: true}

const (
	// toldFor is how long a member's answer counts. The next may be lost, and a node that is out of touch does not ask.
	toldFor = 15 * time.Second
	// passesWithin is longer than the start of a node, and than that of its scripts.
	passesWithin = time.Minute
	// mostTold is how many problems an answer has. The member that asks abridges them.
	mostTold = 50
)

// others is what the other members have said.
type others struct {
	mu      sync.Mutex        // guards answers
	answers map[string]answer // by member
}

type answer struct {
	at       time.Time
	problems []api.HealthProblem
}

// own returns the problems that only this node can find, without what may yet pass.
func (ps *Problems) own() []subjects.Problem {
	return slices.DeleteFunc(distinct(ps.current()), func(p subjects.Problem) bool {
		mayPass := p.Stage != subjects.Present || p.Kind == notReady
		return p.Kind.IsShared || isHint(p) || mayPass && (ps.Leaving() || ps.Now().Sub(p.Since) < passesWithin)
	})
}

// Own is the answer for another member's AskOthers.
func (ps *Problems) Own() []api.HealthProblem {
	own := ps.own()
	return docsOf(own[:min(len(own), mostTold)], false)
}

// AskOthers renews the problems of the other members. It waits only a moment for them.
func (ps *Problems) AskOthers(ctx context.Context) {
	if ps.Others == nil {
		return
	}
	own := ps.current() // also before the wait, during which a problem may end on all nodes
	fresh := ps.Others(ctx)
	own = append(own, ps.current()...)

	isOwnToo := func(p api.HealthProblem) bool {
		return slices.ContainsFunc(own, func(o subjects.Problem) bool {
			return o.Kind.Name == p.Kind && o.Name == p.Name && worstFirst[o.Level] <= worstFirst[p.Level]
		})
	}
	for member, problems := range fresh {
		ps.others.keep(member, answer{ps.Now(), slices.DeleteFunc(slices.Clone(problems), isOwnToo)})
	}
}

func (o *others) keep(member string, a answer) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.answers == nil {
		o.answers = map[string]answer{}
	}
	o.answers[member] = a
}

// problems lists those of the answers that still count.
func (o *others) problems(now time.Time) []subjects.Problem {
	o.mu.Lock()
	defer o.mu.Unlock()
	isVoid := func(_ string, a answer) bool { return len(a.problems) == 0 || now.Sub(a.at) >= toldFor }
	maps.DeleteFunc(o.answers, isVoid)
	return merge(o.answers)
}

// merge has each trouble once, by its full name, in the words of the member that has it worst.
func merge(answers map[string]answer) (all []subjects.Problem) {
	found, members := map[string]subjects.Problem{}, map[string][]string{}
	for _, member := range slices.Sorted(maps.Keys(answers)) {
		for _, p := range answers[member].problems {
			name := fullName(p.Kind, p.Name)
			if slices.Contains(members[name], member) { // its worst has come first
				continue
			}
			if was, has := found[name]; has && worstFirst[was.Level] <= worstFirst[p.Level] {
				members[name] = append(members[name], member)
				continue
			}
			members[name] = slices.Insert(members[name], 0, member)
			found[name] = subjects.Problem{
				Kind: elsewhere, Name: name, Level: p.Level, Since: p.Since, Text: p.Text, Detail: p.Detail,
				Stage:  subjects.Early, // only its own node logs it
				Advice: "on that member, " + p.Finding().Advice,
				Public: `another member has a problem: "pogod doctor" names it`,
			}
		}
	}

	for _, name := range slices.Sorted(maps.Keys(found)) {
		p := found[name]
		p.Text = fmt.Sprintf("member %s says: %s", subjects.FirstOf(members[name]), p.Text)
		all = append(all, p)
	}
	return all
}
