package status

import (
	"cmp"
	"context"
	"log/slog"
	"slices"
	"strings"
	"time"

	"pogod/internal/wake"
	"pogod/server/api"
	"pogod/server/subjects"
)

const (
	// CheckEvery is how often a node looks for problems.
	CheckEvery = time.Second
	// checkWithin is how long a subject may wait for a node that lags.
	checkWithin = 250 * time.Millisecond
)

// Watch logs each problem of a node once when it begins, and once when it ends. Only one goroutine may call Check.
type Watch struct {
	Problems *Problems
	Log      *slog.Logger

	logged map[key]subjects.Problem
}

// Probe runs the probes of the subjects until life ends. Nobody must wait for it, because it may hang with a disk.
func (w *Watch) Probe(life context.Context) {
	for goesOn := true; goesOn; goesOn = wake.OnBeat(life, CheckEvery) {
		for _, s := range w.Problems.Subjects {
			if s.Probe != nil {
				s.Probe()
			}
		}
	}
}

// Check logs what has changed. Call it at every CheckEvery.
func (w *Watch) Check(ctx context.Context) {
	for _, s := range w.Problems.Subjects {
		if s.Check != nil {
			soon, cancel := context.WithTimeout(ctx, checkWithin)
			s.Check(soon, w.Problems.Now())
			cancel()
		}
	}

	current := slices.DeleteFunc(w.Problems.current(), isHint)
	before := w.logged
	w.logged = map[key]subjects.Problem{}
	lasting := map[key]bool{}
	shown := listed(slices.Clone(current))
	for _, p := range slices.Concat(current, shown) {
		lasting[keyOf(&p)] = true
	}
	for k, p := range before { // one that is hidden has not ended, and neither may one behind a summary
		if lasting[k] || lasting[key{kind: k.kind}] {
			w.logged[k] = p
		}
	}

	for _, p := range shown {
		was, isLogged := before[keyOf(&p)]
		if !isLogged && p.Stage == subjects.Present || isLogged && p.Kind.LogsChanges && was.Note() != p.Note() {
			w.logged[keyOf(&p)] = p
			w.logBegin(ctx, &p)
		}
	}

	for k, p := range before {
		if _, lasts := w.logged[k]; !lasts {
			over := strings.ReplaceAll(cmp.Or(p.Kind.Over, "a problem is over"), "{}", p.Name)
			w.Log.Info(over, "problem", fullName(p.Kind.Name, p.Name))
		}
	}
}

func (w *Watch) logBegin(ctx context.Context, p *subjects.Problem) {
	level := slog.LevelWarn
	if p.Level == api.Broken {
		level = slog.LevelError
	}

	doc := p.Doc(false)
	text := doc.Finding().Text
	if p.Advice != "" {
		text += ": " + p.Advice
	}
	w.Log.Log(ctx, level, text, "problem", fullName(p.Kind.Name, p.Name))
}
