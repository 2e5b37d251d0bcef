package notices

import (
	"crypto/rand"
	"fmt"
	"slices"
	"strings"
	"time"

	"pogod/internal/lists"
	"pogod/server/subjects"
)

// The states of a notice.
const (
	stateOpen = "open"
	stateOver = "over"
)

const (
	// maxNamed is how many incidents of one kind are open at a time, beside their summary.
	maxNamed = 5
	// Beyond maxNamedBytes only summaries begin. So a ledger stays within the 16 KiB that a completed job keeps.
	maxNamedBytes = 10 << 10
)

// topic is what an incident is about. One incident at a time has it.
type topic struct {
	Kind    string `json:"kind"`
	Subject string `json:"subject"` // the name of its problem; "": a summary
}

func topicOf(p *subjects.Problem) topic { return topic{p.Kind.Name, p.Name} }

// isOf reports whether a topic is that of a kind and a name.
func (t topic) isOf(kind *subjects.Kind, name string) bool {
	return t.Kind == kind.Name && kind.Key(t.Subject) == kind.Key(name)
}

// Kinds are those that cause notices.
type Kinds []*subjects.Kind

// of also has words for a kind that only a later release knows.
func (all Kinds) of(t topic) *subjects.Kind {
	if i := slices.IndexFunc(all, func(k *subjects.Kind) bool { return k.Name == t.Kind }); i >= 0 {
		return all[i]
	}
	return &subjects.Kind{Name: t.Kind, One: t.Kind + " {}", More: t.Kind}
}

func (all Kinds) title(t topic) string {
	if t.Subject == "" {
		return all.of(t).More
	}
	return strings.ReplaceAll(all.of(t).One, "{}", subjects.Quoted(t.Subject))
}

type incident struct {
	ID string `json:"id"`
	topic
	Since time.Time `json:"since"`
}

// Notice says that an incident is open, or over. Both have the same ID.
type Notice struct {
	incident
	State string `json:"state"`
	Text  string `json:"text"`
}

// openIncidents is what the receiver has been told: the ledger.
type openIncidents struct {
	Open []incident `json:"open"`
	// Missed is the latest Happened that was known when its kind's last incident ended. None up to it is news.
	Missed time.Time `json:"missed,omitzero"`
}

func (l openIncidents) has(kind *subjects.Kind, name string) bool {
	return slices.ContainsFunc(l.Open, func(i incident) bool { return i.isOf(kind, name) })
}

func (l openIncidents) count(kind string) (n int) {
	for _, i := range l.Open {
		if i.Kind == kind {
			n++
		}
	}
	return n
}

// isNews reports whether a problem is reason to begin an incident, unless it has one.
func (l openIncidents) isNews(p *subjects.Problem) bool {
	return p.Stage == subjects.Present || p.Happened.After(l.Missed)
}

// behind returns the problems that a topic stands for: its own, or for a summary those without an incident.
func (l openIncidents) behind(t topic, found []subjects.Problem) (own []subjects.Problem) {
	for _, p := range found {
		if t.isOf(p.Kind, p.Name) || t == (topic{Kind: p.Kind.Name}) && !l.has(p.Kind, p.Name) {
			own = append(own, p)
		}
	}
	return own
}

// begin returns the first incident that should begin, and the open ones with it. ok is false if there is none.
func (l openIncidents) begin(found []subjects.Problem) (_ incident, _ openIncidents, ok bool) {
	for _, p := range found {
		if !l.isNews(&p) || l.has(p.Kind, p.Name) || l.has(p.Kind, "") {
			continue
		}

		i := incident{ID: strings.ToLower(rand.Text()), topic: topicOf(&p), Since: p.Since.UTC().Truncate(time.Second)}
		if l.count(i.Kind) >= maxNamed || p.Kind.More != "" && len(encode(l)) > maxNamedBytes {
			i.Subject = ""
		}
		l.Open = append(slices.Clone(l.Open), i)
		return i, l, true
	}
	return incident{}, l, false
}

// end returns the open incidents without that one. Nothing must be left to begin.
func (l openIncidents) end(i incident, found []subjects.Problem) openIncidents {
	l.Open = slices.DeleteFunc(slices.Clone(l.Open), func(other incident) bool { return other.ID == i.ID })
	for _, p := range found {
		if p.Kind.Name == i.Kind && p.Happened.After(l.Missed) {
			l.Missed = p.Happened
		}
	}
	return l
}

// describe returns an open incident with the figures of the moment.
func (l openIncidents) describe(i incident, found []subjects.Problem, kinds Kinds) Notice {
	own := slices.DeleteFunc(l.behind(i.topic, found), func(p subjects.Problem) bool {
		return p.Text == "" || !lasts(p) && !l.isNews(&p)
	})
	switch {
	case len(own) == 0:
		return Notice{i, stateOpen, fmt.Sprintf("Perhaps over, and still watched: %s.", kinds.title(i.topic))}
	case i.Subject != "":
		return Notice{i, stateOpen, strings.TrimSpace(sentence(own[0].Text) + " " + sentence(own[0].Advice))}
	}

	names := lists.Map(own[:min(len(own), maxNamed)], func(p subjects.Problem) string {
		return subjects.Quoted(p.Name)
	})
	list := strings.Join(names, ", ")
	if len(own) > maxNamed {
		list += fmt.Sprintf(" and %d others", len(own)-maxNamed)
	}
	return Notice{i, stateOpen, fmt.Sprintf("There are %s: %s.", kinds.title(i.topic), list)}
}

// lasts reports whether a problem is reason enough for an open incident to stay so.
func lasts(p subjects.Problem) bool { return p.Stage != subjects.Past }

// sentence is for text that begins with an ASCII character.
func sentence(text string) string {
	if text == "" {
		return ""
	}
	return strings.ToUpper(text[:1]) + text[1:] + "."
}
