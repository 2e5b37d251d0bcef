package client

import (
	"strings"

	"pogod/internal/command"
	"pogod/internal/cut"
	"pogod/queue"
)

// ParseOrigin reads what a caller says about itself: "page METHOD URI", "command SCRIPT" or "job QUEUE ID NAME". That
// may be any bytes of any length. A page loses its query string and fragment, where secrets often are. Anything else is
// the zero Origin.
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
	case command.FromJob.String():
		return parseJobOrigin(name)
	default:
		return o
	}
	o.Name = cut.FirstValid(name, command.MaxName)
	return o
}

func parseJobOrigin(text string) command.Origin {
	from, rest, _ := strings.Cut(text, " ")
	job, name, _ := strings.Cut(rest, " ")
	id, ok := command.ParseJobID(job)
	if !ok || !queue.ValidName(from) {
		return command.Origin{}
	}
	return command.Origin{Kind: command.FromJob, Name: cut.FirstValid(name, command.MaxName), Queue: from, Job: id}
}

// TokenOrigin returns the origin of the jobs that are pushed with a token of the HTTP API.
func TokenOrigin(name string) command.Origin {
	return command.Origin{Kind: command.FromAPI, Name: cut.FirstValid(name, command.MaxName)}
}
