package status

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"sync"
	"time"

	"pogod/internal/lists"
	"pogod/server/api"
	"pogod/server/subjects"
)

// Problems is the one list of what is wrong. The status, doctor, the log, the notices and the dashboard all show it.
type Problems struct {
	Subjects []subjects.Subject
	Ready    func() error
	Leaving  func() bool                  // the node has begun to stop
	IsOpen   func(*subjects.Problem) bool // it has an open incident
	Now      func() time.Time             // monotonic
	Title    func() string                // of this node, as a member
	// Others asks the other members for their Own, and returns the answers by their titles. It is nil on a single node.
	Others func(context.Context) map[string][]api.HealthProblem

	others others

	mu   sync.Mutex        // guards seen
	seen map[key]time.Time // since when each problem was there at each look
}

// key identifies a problem.
type key struct {
	kind *subjects.Kind
	name string
}

func keyOf(p *subjects.Problem) key { return key{p.Kind, p.Kind.Key(p.Name)} }

func fullName(kind, name string) string { return strings.TrimSpace(kind + " " + name) }

// An election or a start ends within its patience.
var notReady = &subjects.Kind{
	Name: api.NotReady, View: "cluster", Over: "the node is ready again", Patience: 10 * time.Second, LogsChanges: true,
}

func whyNotReady(err error) subjects.Problem {
	const text = "this node is not ready"
	return subjects.Problem{
		Kind: notReady, Level: api.Broken, Text: text, Detail: api.WithOutput(err).Error(),
		Public: text + ": " + err.Error(),
		Advice: "do what the line says; if that does not help, read the node's log",
	}
}

// all returns the problems at all stages. Those that do not say since when get a time before now.
func (ps *Problems) all(now time.Time) (all []subjects.Problem) {
	if err := ps.Ready(); err != nil {
		all = append(all, whyNotReady(err))
		if ps.Leaving() {
			all[0].Stage = subjects.Early
		}
	}
	for _, s := range ps.Subjects {
		if s.Problems != nil {
			all = append(all, s.Problems()...)
		}
	}
	all = append(all, ps.others.problems(ps.Now())...)

	ps.mu.Lock()
	defer ps.mu.Unlock()
	before, own := ps.seen, ps.Now()
	ps.seen = make(map[key]time.Time, len(all))
	for i := range all {
		p := &all[i]
		first := cmp.Or(before[keyOf(p)], own)
		ps.seen[keyOf(p)] = first

		lasted := own.Sub(first)
		if p.Since.IsZero() {
			p.Since = now.Add(-lasted)
		}
		if p.Stage == subjects.Present && lasted < p.Kind.Patience {
			p.Stage = subjects.Early
		}
	}
	return all
}

// Survey implements notices.Config.Survey.
func (ps *Problems) Survey(ctx context.Context, r subjects.Round) ([]subjects.Problem, error) {
	for _, s := range ps.Subjects {
		if s.Survey == nil {
			continue
		}
		if err := s.Survey(ctx, r); err != nil {
			return nil, err
		}
	}
	ps.AskOthers(ctx)
	shared := slices.DeleteFunc(ps.all(r.Now), func(p subjects.Problem) bool { return !p.Kind.IsShared })
	return append(shared, ps.toPost()...), nil
}

// current returns the problems that are not over.
func (ps *Problems) current() []subjects.Problem {
	return slices.DeleteFunc(ps.all(ps.Now()), func(p subjects.Problem) bool {
		return p.Stage >= subjects.Fading && (p.Text == "" || !ps.IsOpen(&p))
	})
}

// List returns the problems that are shown, the worst first. It waits for nothing.
func (ps *Problems) List() []subjects.Problem {
	all := listed(ps.current())
	ps.others.nameMembers(all, ps.Now())
	return all
}

var worstFirst = map[api.Level]int{api.Broken: -1, api.Hint: 1}

func listed(all []subjects.Problem) []subjects.Problem { return subjects.Abridge(distinct(all)) }

// distinct has each trouble once, the worst first. It changes its argument.
func distinct(all []subjects.Problem) []subjects.Problem {
	hidden, said := map[key]bool{}, map[string]bool{}
	for _, p := range all {
		hidden[key{p.Kind.Hides, p.Name}] = true
	}
	all = slices.DeleteFunc(all, func(p subjects.Problem) bool {
		isRepeat := said[p.Text] && !p.Kind.HasID
		said[p.Text] = true
		return isRepeat || hidden[key{p.Kind, p.Name}]
	})

	slices.SortStableFunc(all, func(a, b subjects.Problem) int { return worstFirst[a.Level] - worstFirst[b.Level] })
	return all
}

func isHint(p subjects.Problem) bool { return p.Level == api.Hint }

// notesOf returns the public sentences of all but the hints.
func notesOf(all []subjects.Problem) (notes []string) {
	for _, p := range all {
		if note := p.Note(); !isHint(p) && !slices.Contains(notes, note) {
			notes = append(notes, note)
		}
	}
	return notes
}

func docsOf(all []subjects.Problem, isPublic bool) []api.HealthProblem {
	return lists.OrEmpty(lists.Map(all, func(p subjects.Problem) api.HealthProblem { return p.Doc(isPublic) }))
}
