package admin

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/queuejson"
)

// Limiter holds queues and their groups back. Its methods are those of client.Client, and are called from many
// goroutines at once.
type Limiter interface {
	PauseFor(ctx context.Context, name string, d time.Duration) error
	HoldGroup(ctx context.Context, name, group string, d time.Duration) error
	ResumeGroup(ctx context.Context, name, group string) error
	Override(ctx context.Context, name string, o queue.Override, d time.Duration) error
	Groups(ctx context.Context, name string, limit int) ([]queuejson.GroupStatus, error)
}

// Pause is the body of a pause, and without For that of a resume.
type Pause struct {
	Group string  `json:"group,omitempty"` // "": the whole queue
	For   float64 `json:"for,omitempty"`   // seconds; 0: until it is resumed, which a group does not allow
}

// Paused is the answer to pause and resume.
type Paused struct {
	Queue  string `json:"queue"`
	Paused bool   `json:"paused"` // the group, if there is one
	Pause
}

// Override is the body that replaces limits for a time. A limit that is nil stays as configured; 0 or "" lifts it.
type Override struct {
	For              float64 `json:"for"` // seconds
	Concurrency      *uint64 `json:"concurrency,omitempty"`
	Rate             *string `json:"rate,omitempty"`
	GroupConcurrency *uint64 `json:"group_concurrency,omitempty"`
	GroupRate        *string `json:"group_rate,omitempty"`
}

func forMember(to *time.Duration) member {
	return secondsMember("for", "seconds, up to ten years", maxDelay*time.Second, to)
}

func groupMember(to *string) member {
	m := textMember("group", to)
	isText := m.read
	m.form = fmt.Sprintf("a string of 1 to %d bytes", command.MaxGroup)
	m.read = func(raw json.RawMessage) bool { return isText(raw) && *to != "" && len(*to) <= command.MaxGroup }
	return m
}

// readOptional reads a body that may be empty. Its members are refused in the query: ignoring ?group= would pause or
// resume the whole queue.
func (c *call) readOptional(members ...member) error {
	for _, m := range members {
		if c.http.QueryArgs().Has(m.name) {
			return badArgument(fmt.Errorf("%s belongs in the body, not in the query", m.name))
		}
	}
	if len(bytes.TrimSpace(c.body)) == 0 {
		return nil
	}
	if err := readObject(c.body, members); err != nil {
		return badArgument(err)
	}
	c.record("options", string(c.body))
	return nil
}

func (s *Server) pause(c *call) (any, error) {
	var group string
	var d time.Duration
	err := c.readOptional(forMember(&d), groupMember(&group))
	switch {
	case err != nil:
		return nil, err
	case group != "" && d == 0:
		return nil, badArgument(errors.New(`a group is paused for a time: give "for", in seconds above 0`))
	case group != "":
		err = s.service.HoldGroup(c.ctx, c.name, group, d)
	case d > 0:
		err = s.service.PauseFor(c.ctx, c.name, d)
	default:
		err = s.service.Pause(c.ctx, c.name)
	}
	return Paused{c.name, true, Pause{group, d.Seconds()}}, refused(c.subject, err)
}

func (s *Server) resume(c *call) (any, error) {
	var group string
	err := c.readOptional(groupMember(&group))
	switch {
	case err != nil:
		return nil, err
	case group != "":
		err = s.service.ResumeGroup(c.ctx, c.name, group)
	default:
		err = s.service.Resume(c.ctx, c.name)
	}
	return Paused{c.name, false, Pause{Group: group}}, refused(c.subject, err)
}

func concurrencyMember(name string, to **uint64) member {
	m := nullable(name, fmt.Sprintf("a whole number from 0 (no limit) to %d", queue.MaxConcurrency), to)
	isNumber := m.read
	m.read = func(raw json.RawMessage) bool { return isNumber(raw) && (*to == nil || **to <= queue.MaxConcurrency) }
	return m
}

// parseRate leaves its target nil for nil.
func parseRate(name string, text *string, to **queue.Rate) error {
	if text == nil {
		return nil
	}
	r, err := queue.ParseRate(*text)
	if err != nil {
		return badArgument(fmt.Errorf("%s %w", name, err))
	}
	*to = &r
	return nil
}

func (c *call) readOverride() (o queue.Override, d time.Duration, err error) {
	const aRate = `a string such as "10/s", or "" for no limit`
	var rate, groupRate *string
	err = c.readMembers(required(forMember(&d)),
		concurrencyMember("concurrency", &o.Concurrency), nullable("rate", aRate, &rate),
		concurrencyMember("group_concurrency", &o.GroupConcurrency), nullable("group_rate", aRate, &groupRate))
	err = cmp.Or(err, parseRate("rate", rate, &o.Rate), parseRate("group_rate", groupRate, &o.GroupRate))
	switch {
	case err != nil:
	case d == 0:
		err = badArgument(errors.New("for must be above 0: to end an override, use DELETE"))
	case o == queue.Override{}:
		err = badArgument(errors.New("give at least one of concurrency, rate, group_concurrency and group_rate"))
	}
	return o, d, err
}

func (s *Server) setLimits(c *call) (any, error) {
	o, d, err := c.readOverride()
	if err != nil {
		return nil, err
	}
	c.record("limits", string(c.body))
	return s.override(c, o, d)
}

func (s *Server) endLimits(c *call) (any, error) { return s.override(c, queue.Override{}, 0) }

func (s *Server) override(c *call, o queue.Override, d time.Duration) (any, error) {
	if err := s.service.Override(c.ctx, c.name, o, d); err != nil {
		p := refusal(c.subject, err)
		if errors.Is(err, command.ErrHeldBack) { // as for a pause
			p.more["outcome"] = "nothing"
		}
		return nil, p
	}
	q, err := s.service.Queue(c.ctx, c.name)
	return q, refused(c.subject+", after its limits were changed", err)
}
