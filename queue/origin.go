package queue

import (
	"strings"

	"pogod/internal/command"
)

// OriginStatus is where a job came from, in JSON.
type OriginStatus struct {
	Kind  string `json:"kind"`  // page, job, schedule, command or api
	Name  string `json:"name"`  // see command.OriginKind
	Queue string `json:"queue"` // of the job that pushed it, like ID; otherwise ""
	ID    string `json:"id"`
}

// OriginStatus returns where the job came from, or nil if that is not known.
func (j *Job) OriginStatus() *OriginStatus {
	o, ok := command.DecodeOrigin(j.PushedBy)
	if !ok {
		return nil
	}
	s := &OriginStatus{Kind: o.Kind.String(), Name: o.Name, Queue: o.Queue}
	if o.Kind == command.FromJob {
		s.ID = o.Job.String()
	}
	return s
}

// OriginOf makes an origin from what a caller says about itself, which may be any bytes of any length. A page loses its
// query string and fragment, where secrets often are.
func OriginOf(kind command.OriginKind, name string) command.Origin {
	if kind == command.FromPage {
		name, _, _ = strings.Cut(name, "?")
		name, _, _ = strings.Cut(name, "#")
	}
	return command.Origin{Kind: kind, Name: validPrefix(name, command.MaxName)}
}

// AsOrigin returns the origin of the jobs that this attempt pushes.
func (d *Delivery) AsOrigin() command.Origin {
	return command.Origin{Kind: command.FromJob, Name: d.Name, Queue: d.Queue, Job: d.Job}
}
