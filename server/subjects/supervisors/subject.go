package supervisors

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"pogod/internal/lists"
	"pogod/server/subjects"
)

// Subject returns the subject of a Registry.
func Subject(all Supervisors) subjects.Subject {
	return subjects.Subject{
		Handlers: supervisors{all}.handlers, Run: all.Run, Posted: []*subjects.Kind{failing, silent},
		Problems: func() []subjects.Problem {
			return append(ofFailing(all.Failing()), lists.Map(all.Silent(), ofSilence)...)
		},
	}
}

var (
	failing = &subjects.Kind{
		Name: "worker_failing", View: "workers", IsShared: true,
		One: "the crashes of worker {}", More: "crashes of more workers",
	}
	silent = &subjects.Kind{
		Name: "supervisor_silent", View: "workers", Patience: 30 * time.Second, IsShared: true,
		One: "the silence of supervisor {}", More: "more silent supervisors",
	}
)

func ofFailing(under map[string][]string) (all []subjects.Problem) {
	for _, name := range slices.Sorted(maps.Keys(under)) {
		all = append(all, subjects.Problem{
			Kind: failing, Name: name, Advice: "the supervisor's output says why",
			Text: fmt.Sprintf("worker %s keeps crashing under supervisor %s",
				subjects.Quoted(name), subjects.Listed(under[name])),
		})
	}
	return all
}

func ofSilence(s Silence) subjects.Problem {
	p := subjects.Problem{
		Kind: silent, Name: s.Supervisor, Since: time.Now().Add(-s.For),
		Text: fmt.Sprintf("supervisor %s has been silent for %s, and holds %s",
			subjects.Quoted(s.Supervisor), subjects.Lasting(s.For), subjects.Counted(uint64(s.Jobs), "job")),
		Advice: `see whether its machine is up and reaches the nodes, and whether "pogod work --check" passes there`,
		Public: `a supervisor of remote workers is silent: "pogod doctor" names it`,
	}
	if !s.IsCertain {
		p.Stage = subjects.Fading
	}
	return p
}
