package client

import (
	"strings"

	"pogod/internal/command"
	"pogod/internal/cut"
)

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
	o.Name = cut.FirstValid(name, command.MaxName)
	return o
}

// TokenOrigin returns the origin of the jobs that are pushed with a token of the HTTP API.
func TokenOrigin(name string) command.Origin {
	return command.Origin{Kind: command.FromAPI, Name: cut.FirstValid(name, command.MaxName)}
}
