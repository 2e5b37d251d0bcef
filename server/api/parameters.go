package api

import (
	"maps"

	"pogod/internal/lists"
)

// Parameter describes a parameter of a query. Its route's handler reads and checks it.
type Parameter struct {
	Name, Description string
	Schema            map[string]any // JSON Schema
	Required          bool
	Example           string // of a required one
	Roles             Roles  // who may send it; 0: all who may use the route
}

// Pretty is taken by every route.
var Pretty = text("pretty", "Indents the answer, whatever its value.")

var jobStates = []string{"ready", "delayed", "reserved", "failed", "completed"}

// The parameters that several subjects have.
var (
	byState = text("state",
		"By default a page has ready jobs, and a deletion or count takes ready and delayed ones.",
	).oneOf(jobStates...)
	ifVersion = text("version", "That of the job when it was read. The request gets 409 if the job has another.")
	byMatch   = text("match", "Only those whose names contain this, in any case. At most 256 bytes.")

	pageLimit  = limit("The most jobs on a page. It has fewer if they exceed 8 MiB.", 100)
	pageCursor = text("cursor",
		"The next_cursor of the previous page. Jobs that change meanwhile do not shift the pages.")
)

// JobFilters names the filters of every route that selects jobs.
var JobFilters = lists.Map(withJobFilters(), func(p Parameter) string { return p.Name })

// withJobFilters adds those filters to a route's own parameters.
func withJobFilters(own ...Parameter) []Parameter {
	return append(own,
		filter("name", "Only jobs with this name."),
		filter("name_contains", "Only jobs whose name contains this, in any case."),
		filter("tag", "Only jobs with this tag."),
		filter("group", "Only jobs of this group."),
		filter("text", "Only jobs whose payload contains this."),
		filter("error", "Only jobs whose reason contains this."),
		filter("reason", "Only failed jobs of the group that has this key in a list of reasons."),
		filter("since", "Only jobs that ended, or else were pushed, since then: reload, previous-reload, a duration "+
			"such as 2h, or a time, by default in UTC."),
		filter("before", "Only jobs older than this: seconds, a duration such as 7d, reload, or a past time, by "+
			"default in UTC."),
	)
}

func text(name, description string) Parameter {
	return Parameter{Name: name, Description: description, Schema: map[string]any{"type": "string"}}
}

func filter(name, description string) Parameter { return text(name, description).with("minLength", 1) }

func flag(name, description string) Parameter { return text(name, description).with("type", "boolean") }

func number(name, description string) Parameter {
	return text(name, description).with("type", "integer").with("format", "int64")
}

func limit(description string, byDefault int) Parameter {
	return number("limit", description).between(1, 1000).orElse(byDefault)
}

// with sets a keyword of the schema.
func (p Parameter) with(keyword string, value any) Parameter {
	p.Schema = maps.Clone(p.Schema)
	p.Schema[keyword] = value
	return p
}

func (p Parameter) oneOf(values ...string) Parameter { return p.with("enum", values) }
func (p Parameter) orElse(value any) Parameter       { return p.with("default", value) }

func (p Parameter) between(least, most int) Parameter {
	return p.with("minimum", least).with("maximum", most)
}

func (p Parameter) required(example string) Parameter {
	p.Required, p.Example = true, example
	return p
}

func (p Parameter) onlyFor(roles Roles) Parameter {
	p.Roles = roles
	return p
}
