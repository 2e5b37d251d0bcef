package api

import (
	"cmp"
	"time"
)

// Level is how bad something is.
type Level string

// The levels, from the best to the worst.
const (
	OK      Level = "ok"      // only a Finding has it
	Hint    Level = "hint"    // it is worth knowing, and needs no attention; only a HealthProblem has it
	Warning Level = "warning" // it works, and could be better
	Broken  Level = "problem" // something does not work, or will not
)

// The kinds of HealthProblem that "pogod doctor" checks itself, or of which it asks more.
const (
	NotReady     = "not_ready" // it repeats the answer of Readiness
	OfMachine    = "machine"
	FailedJobs   = "failed_jobs"
	ManyFailures = "failures"
)

// HealthProblem is something that is wrong with a node or its cluster. Kind and name identify it.
type HealthProblem struct {
	Kind  string    `json:"kind"`  // as in a notice; there are more kinds, and later releases add others
	Name  string    `json:"name"`  // of the queue, node or other thing; may be ""
	About string    `json:"about"` // the check of "pogod doctor", such as "queue mail"
	Level Level     `json:"level"` // "problem", "warning" or "hint"
	Since time.Time `json:"since"` // when it began, or when this node first saw it

	Text   string `json:"text"`   // what is wrong, for people
	Detail string `json:"detail"` // more of it, such as what PHP has printed; may be ""
	Advice string `json:"advice"` // what to do; may be "" if the text says it
	View   string `json:"view"`   // the dashboard's address after "#/"; "": it has no view for it
}

// Finding returns the problem as "pogod doctor" shows it.
func (p *HealthProblem) Finding() Finding {
	f := Finding{
		Check: p.About, Level: p.Level, Text: p.Text, Advice: cmp.Or(p.Advice, "do what the line says"), Since: p.Since,
	}
	if p.Detail != "" {
		f.Text += ": " + p.Detail
	}
	return f
}
