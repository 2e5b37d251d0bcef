package admin

import (
	"net/url"
	"slices"
	"strings"

	"pogod/server/api"
	"pogod/server/call"
)

// router has the paths of package api, in the order in which they are tried.
type router []*resource

// resource is one path, with a handler for each of its methods.
type resource struct {
	path     string
	parts    []string // between its slashes; nil: it is compared as a whole
	handlers []call.Handler
}

// newRouter leaves out a route without a handler. Of several handlers, a route gets the first.
func newRouter(handlers []call.Handler) (all router) {
	for _, route := range api.Routes() {
		i := slices.IndexFunc(handlers, func(h call.Handler) bool { return h.Route == route })
		if i < 0 {
			continue
		}

		if len(all) == 0 || all[len(all)-1].path != route.Path {
			all = append(all, newResource(route.Path))
		}
		last := all[len(all)-1]
		last.handlers = append(last.handlers, handlers[i])
	}
	return all
}

func newResource(path string) *resource {
	// Where a path may have a name, it is read as it was sent. Normalizing it would destroy a name such as "..".
	if strings.Contains(path, "{") || path == api.ListQueues.Path || strings.HasPrefix(path, api.ListSchedules.Path) {
		return &resource{path: path, parts: strings.Split(path, "/")}
	}
	return &resource{path: path}
}

// find gives a request its path and its route, as far as they exist.
func (all router) find(c *incoming) {
	sent := partsOf(string(c.HTTP.URI().PathOriginal()))
	matches := func(r *resource) bool {
		if r.parts == nil {
			return r.path == string(c.HTTP.Path())
		}
		return slices.EqualFunc(r.parts, sent, fits)
	}

	// "/queues/.." is a queue, whatever it would be once it is normalized.
	i := slices.IndexFunc(all, func(r *resource) bool { return r.parts != nil && matches(r) })
	if i < 0 {
		i = slices.IndexFunc(all, matches)
	}
	if i >= 0 {
		all[i].take(c, sent)
	}
}

// partsOf splits and decodes a path. It returns nil if that is malformed.
func partsOf(path string) []string {
	parts := strings.Split(path, "/")
	for i, part := range parts {
		decoded, err := url.PathUnescape(part)
		if err != nil {
			return nil
		}
		parts[i] = decoded
	}
	return parts
}

func fits(part, sent string) bool { return part == sent || isName(part) && sent != "" }
func isName(part string) bool     { return strings.HasPrefix(part, "{") }

// take fills in a request whose path matches.
func (r *resource) take(c *incoming, sent []string) {
	c.path, c.handlers = r.path, r.handlers
	for _, h := range r.handlers {
		if h.Route.Method == string(c.HTTP.Method()) || !h.Route.IsChange() && c.HTTP.IsHead() {
			c.Route = h.Route
		}
	}

	var names [2]string
	var subject []string
	for i, part := range r.parts {
		if isName(part) {
			names[len(subject)] = sent[i]
			subject = append(subject, strings.Trim(part, "{}")+" "+sent[i])
		}
	}
	c.Name, c.ID = names[0], names[1]
	c.Subject = strings.Join(subject, ", ")
}
