package subjects

import (
	"cmp"
	"fmt"
	"net/url"
	"strings"
	"sync/atomic"
	"time"

	"pogod/internal/cut"
	"pogod/server/api"
)

// Kind is what problems of one cause share. In its texts, {} stands for a problem's name.
type Kind struct {
	Name  string // receivers of notices and stored ledgers have it, so it never changes
	About string // the check of "pogod doctor"; "": "node"
	View  string // the dashboard's address after "#/"
	Over  string // the log's line at a problem's end; "": a general one

	// One names an incident in the notice of its end, and More the summary of many. Only a posted kind has them.
	One, More string

	// Patience is how long a problem stays Early.
	Patience time.Duration
	// Hides is a kind that says less of the same trouble. Its problem of the same name is left out of the list.
	Hides *Kind

	IsShared    bool // all members list it, so their reports leave it out
	LogsChanges bool // its notes have no figures, so a new one is news
	HasID       bool // its names are made by WithID
}

// ViewOf returns the view for a problem, or "" if that needs a name and there is none.
func (k *Kind) ViewOf(name string) string {
	if name == "" && strings.Contains(k.View, "{}") {
		return ""
	}
	return strings.ReplaceAll(k.View, "{}", url.QueryEscape(k.Key(name)))
}

// WithID makes the name of a thing that its id identifies. Its own name may change, or be that of another.
func WithID(name, id string) string { return name + " #" + id }

// Key returns the part of a name that identifies a problem.
func (k *Kind) Key(name string) string {
	if k.HasID {
		return name[strings.LastIndex(name, "#")+1:]
	}
	return name
}

// Stage says how far a problem has come.
type Stage int

// The stages. An incident is what a notice has begun; all but Past keep it open.
const (
	Present Stage = iota // it is listed, logged and posted
	Early                // it is listed, but may pass by itself
	Fading               // it is below its limit, or unknown: it is listed only if it has a text and an open incident
	Past                 // the same, for what has Happened and is over
)

// Problem is something that is wrong, or a sign of that.
type Problem struct {
	Kind  *Kind
	Name  string    // of the thing
	Level api.Level // "": a warning
	Stage Stage
	Since time.Time // zero: since the node has seen it

	// Text and Advice begin in lower case, and have no full stop at their end.
	Text, Advice string
	// Detail may quote the application or its visitors, so it is never public, and never posted.
	Detail string
	// Public replaces the name, the text and the advice for a caller who may not read jobs. "": everybody may see
	// those.
	Public string

	IsQuiet  bool      // it causes no notice, although its kind does
	Happened time.Time // causes a notice once, at any stage
}

// Note is the problem for everybody.
func (p *Problem) Note() string {
	if p.Public != "" || p.Advice == "" {
		return cmp.Or(p.Public, p.Text)
	}
	return p.Text + ": " + p.Advice
}

// mostDetail is in bytes.
const mostDetail = 1000

// Doc is the problem as the API shows it.
func (p *Problem) Doc(isPublic bool) api.HealthProblem {
	doc := api.HealthProblem{
		Kind: p.Kind.Name, Level: cmp.Or(p.Level, api.Warning),
		Since: p.Since.UTC().Round(time.Second),
	}
	if isPublic && p.Public != "" {
		doc.Text = p.Public
	} else {
		doc.Name = p.Name
		doc.Text, doc.Advice = p.Text, p.Advice
	}
	if !isPublic {
		first, _, _ := strings.Cut(strings.TrimSpace(p.Detail), "\n")
		doc.Detail = cut.First(first, mostDetail)
	}

	doc.About = strings.TrimSpace(strings.ReplaceAll(cmp.Or(p.Kind.About, "node"), "{}", doc.Name))
	doc.View = p.Kind.ViewOf(doc.Name)
	return doc
}

// Abridge keeps the first problems of each kind and level. One without a name stands for the rest.
func Abridge(all []Problem) (kept []Problem) {
	type class struct {
		kind  *Kind
		level api.Level
	}
	counts, summaries := map[class]int{}, map[class]int{}
	for _, p := range all {
		c := class{p.Kind, p.Level}
		if p.Name != "" {
			counts[c]++
		}

		if p.Name == "" || counts[c] <= api.MostNamed {
			kept = append(kept, p)
		} else if counts[c] == api.MostNamed+1 {
			summaries[c] = len(kept)
			kept = append(kept, p)
		}
	}

	for c, i := range summaries {
		kept[i] = Summary(&kept[i], counts[c]-api.MostNamed)
	}
	return kept
}

// Summary stands for so many problems, of which that is the first.
func Summary(first *Problem, count int) Problem {
	return Problem{
		Kind: first.Kind, Level: first.Level, Stage: first.Stage, Since: first.Since,
		Text:   fmt.Sprintf("and %d more of the kind %s", count, first.Kind.Name),
		Advice: "they are named when the first ones are over",
	}
}

// Last holds what was found last. Its zero value holds that of T, and it is safe for concurrent use.
type Last[T any] struct{ value atomic.Pointer[T] }

// Set takes a value that nobody changes afterwards.
func (l *Last[T]) Set(value T) { l.value.Store(&value) }

// Get returns that value.
func (l *Last[T]) Get() (value T) {
	if p := l.value.Load(); p != nil {
		return *p
	}
	return value
}
