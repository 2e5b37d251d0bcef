package queues

import (
	"cmp"
	"time"

	"pogod/internal/terminal"
	"pogod/queue/queuejson"
	"pogod/server/api"
	"pogod/server/subjects"
)

var namePaused = &subjects.Kind{Name: "name_paused", About: about, View: paused.View, IsShared: true}

// pausedName is a name that is paused in a queue.
type pausedName struct{ queue, name string }

// ofNamePauses has a problem for each name that is paused. The state does not say since when its jobs wait, so
// the node counts from the reading at which it first saw some.
func (s *subject) ofNamePauses(queues []api.Queue, now time.Time) (all []subjects.Problem) {
	before, since := s.asideSince.Get(), map[pausedName]time.Time{}
	for i := range queues {
		q := &queues[i]
		for _, pause := range q.PausedNames {
			p, key := ofNamePause(q.Queue, pause), pausedName{q.Queue, pause.Name}
			if pause.Jobs > 0 {
				p.Since = cmp.Or(before[key], now)
				since[key] = p.Since
				if now.Sub(p.Since) > forgottenAfter {
					p.Level = api.Warning
				}
			}
			all = append(all, p)
		}
	}
	s.asideSince.Set(since)
	return all
}

func ofNamePause(in string, pause queuejson.PausedName) subjects.Problem {
	p := subjects.Problem{
		Kind: namePaused, Name: in, Level: api.Hint,
		Text:   "the name " + subjects.Quoted(pause.Name) + " is paused in queue " + subjects.Quoted(in),
		Advice: `"pogod queue resume ` + in + " --name " + terminal.ShellWord(pause.Name) + `" lets its jobs start`,
		Public: `the jobs of a name are paused: "pogod queue ls" says which`,
	}
	if pause.Until != nil {
		p.Text += " until " + pause.Until.Format(time.RFC3339)
	}
	if pause.Jobs > 0 {
		p.Text += ", with " + subjects.Counted(pause.Jobs, "waiting job")
	}
	return p
}
