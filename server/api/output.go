package api

import (
	"errors"
	"slices"
	"strings"
)

// What PHP has printed may hold secrets, so only callers with a role see it.

// printing is an error that knows something that PHP has printed. Its Error leaves that out.
type printing interface {
	error
	WithOutput() string
}

// WithOutput returns err with what PHP has printed in its text, for those who may see that. It returns nil for nil.
func WithOutput(err error) error {
	p, ok := errors.AsType[printing](err)
	if !ok {
		return err
	}
	return errors.New(strings.Replace(err.Error(), p.Error(), p.WithOutput(), 1))
}

// WithoutOutput copies a status without what PHP has printed, and without the names of jobs.
func WithoutOutput(st *Status) *Status {
	hide := func(text *string) {
		if *text != "" {
			*text = "(not shown without a token)"
		}
	}

	shown := *st
	shown.Workers, shown.Pools = slices.Clone(st.Workers), slices.Clone(st.Pools)
	shown.PHP.Hosts = slices.Clone(st.PHP.Hosts)
	shown.Daemons, shown.Queues = slices.Clone(st.Daemons), slices.Clone(st.Queues)

	for i := range shown.Workers {
		hide(&shown.Workers[i].LastError)
	}
	for i := range shown.Pools {
		hide(&shown.Pools[i].LastError)
	}
	for i := range shown.PHP.Hosts {
		hide(&shown.PHP.Hosts[i].LastExit)
	}
	for i := range shown.Daemons {
		hide(&shown.Daemons[i].LastOutput)
	}
	for i := range shown.Queues {
		q := &shown.Queues[i]
		q.PausedNames = slices.Clone(q.PausedNames)
		for i := range q.PausedNames {
			hide(&q.PausedNames[i].Name)
		}
	}
	hide(&shown.PHP.ReloadError)
	hide(&shown.Web.LastError)
	return &shown
}
