package status

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"pogod/internal/lists"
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
	problems []told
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

	for member, problems := range fresh {
		ps.others.keep(member, answer{ps.Now(), lists.Map(problems, func(p api.HealthProblem) told {
			return told{p, member, slices.ContainsFunc(own, func(o subjects.Problem) bool {
				return o.Kind.Name == p.Kind && o.Name == p.Name && worstFirst[o.Level] <= worstFirst[p.Level]
			})}
		})})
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

// all returns the problems of the answers that still count.
func (o *others) all(now time.Time) (all []told) {
	o.mu.Lock()
	defer o.mu.Unlock()
	isVoid := func(_ string, a answer) bool { return len(a.problems) == 0 || now.Sub(a.at) >= toldFor }
	maps.DeleteFunc(o.answers, isVoid)
	for _, a := range o.answers {
		all = append(all, a.problems...)
	}
	return all
}

// problems lists the troubles that this node does not have itself.
func (o *others) problems(now time.Time) (all []subjects.Problem) {
	for _, t := range troubles(slices.DeleteFunc(o.all(now), func(p told) bool { return p.isOwnToo })) {
		all = append(all, t.as(elsewhere, t.name(), subjects.Early)) // only its own node logs it
	}
	return all
}

// nameMembers adds to this node's own problems who else has them.
func (o *others) nameMembers(own []subjects.Problem, now time.Time) {
	for _, t := range troubles(slices.DeleteFunc(o.all(now), func(p told) bool { return !p.isOwnToo })) {
		for i := range own {
			if fullName(own[i].Kind.Name, own[i].Name) == t.name() {
				own[i].Text += t.reporters()
			}
		}
	}
}

// toPost returns the troubles of all members' own that cause notices: those of a posted kind, at the level "problem".
func (ps *Problems) toPost() (all []subjects.Problem) {
	own := lists.Map(ps.Own(), func(p api.HealthProblem) told { return told{p, ps.Title(), true} })
	for _, t := range troubles(append(own, ps.others.all(ps.Now())...)) {
		for _, s := range ps.Subjects {
			i := slices.IndexFunc(s.Posted, func(k *subjects.Kind) bool { return k.Name == t[0].Kind })
			if i >= 0 && t[0].Level == api.Broken {
				all = append(all, t.as(s.Posted[i], cmp.Or(t[0].Name, t[0].About), subjects.Present))
			}
		}
	}
	return all
}
