package queue

import (
	"strings"

	"pogod/internal/command"
)

// OriginStatus is where a job came from, in JSON.
type OriginStatus = command.OriginStatus

// OriginStatus returns where the job came from, or nil if that is not known.
func (j *Job) OriginStatus() *OriginStatus { return command.StatusOfOrigin(j.PushedBy) }

// ParseOrigin reads what a caller says about itself: "page METHOD URI" or "command SCRIPT". That may be any bytes of
// any length. A page loses its query string and fragment, where secrets often are. Anything else is the zero Origin.
func ParseOrigin(text string) command.Origin {
	var o command.Origin
	kind, name, _ := strings.Cut(text, " ")
	switch kind {
	case command.FromPage.String():
		o.Kind = command.FromPage
		if end := strings.IndexAny(name, "?#"); end >= 0 {
			name = name[:end]
		}
	case command.FromCommand.String():
		o.Kind = command.FromCommand
	default:
		return o
	}
	o.Name = validPrefix(name, command.MaxName)
	return o
}

// TokenOrigin returns the origin of the jobs that are pushed with a token of the HTTP API.
func TokenOrigin(name string) command.Origin {
	return command.Origin{Kind: command.FromAPI, Name: validPrefix(name, command.MaxName)}
}

// AsOrigin returns the origin of the jobs that this attempt pushes.
func (d *Delivery) AsOrigin() command.Origin {
	return command.Origin{Kind: command.FromJob, Name: d.Name, Queue: d.Queue, Job: d.Job}
}
