package status

import (
	"cmp"
	"context"
	"fmt"

	"github.com/valyala/fasthttp"

	"pogod/server/api"
	"pogod/server/call"
	"pogod/server/metrics"
	"pogod/server/subjects"
)

// Source is what every node can report, also one that does not serve yet. Its methods are
// called from many goroutines at once.
type Source interface {
	// Ready returns nil when the node accepts pushes and its PHP is up. Otherwise the error's text
	// is the reason, which everybody may see (see api.WithOutput). It does not block.
	Ready() error
	// Status returns the state of the node, which the caller must not change. It fails when its
	// context ends, or when it cannot provide what o asks for. The error's text is the reason.
	Status(ctx context.Context, o api.StatusOptions) (*api.Status, error)
}

// health has the routes that every node answers.
type health struct {
	source   Source
	subjects []subjects.Subject
	problems func() []subjects.Problem
}

func (h health) handlers() []call.Handler {
	return []call.Handler{
		call.Raw(api.Health, h.alive),
		call.Answer(api.Readiness, h.readiness),
		call.Encoded(api.GetStatus, h.status),
		call.Raw(api.GetMetrics, h.metrics),
	}
}

func (health) alive(c *call.Call) error {
	c.HTTP.SuccessString("text/plain; charset=utf-8", "ok")
	return nil
}

func (h health) readiness(c *call.Call) (api.Ready, error) {
	if err := h.ready(c); err != nil {
		p := call.NewProblem(fasthttp.StatusServiceUnavailable, err.Error())
		p.Ready, p.Reason = new(false), err.Error()
		return api.Ready{}, p
	}

	return api.Ready{Ready: true, Notes: notesOf(h.problems())}, nil
}

func (h health) status(c *call.Call) (call.JSON[api.Status], error) {
	o := api.StatusOptions{IsPublic: !api.Readers.Has(c.Who.Role)}
	if err := cmp.Or(c.ReadBool("consistent", &o.Consistent), c.ReadBool("hash", &o.Hash)); err != nil {
		return nil, err
	}

	st, err := h.source.Status(c.Ctx, o)
	switch {
	case err != nil && o.Consistent:
		return nil, fmt.Errorf(
			"a consistent status is not available (%w): try again, or omit consistent for this node's view", err)
	case err != nil:
		return nil, err
	case !seesOutput(c):
		st = api.WithoutOutput(st)
		st.RemoteWorkers.Workers = nil // only a role may see jobs
	}
	return st.MarshalJSON() // json.Marshal would read all of its result again
}

func (h health) metrics(c *call.Call) error {
	st, err := h.source.Status(c.Ctx, api.StatusOptions{})
	if err != nil {
		return err
	}

	err = metrics.Write(c.HTTP, func(to metrics.Sink) {
		putNode(to, st, h.source.Ready() == nil)
		for _, s := range h.subjects {
			if s.Metrics != nil {
				s.Metrics(to, st)
			}
		}
	})
	if err != nil {
		return call.Fail(fasthttp.StatusInternalServerError, "the metrics cannot be encoded: %v", err)
	}

	c.HTTP.SetContentType(metrics.ContentType)
	return nil
}

// ready is Source.Ready, as a caller may see it.
func (h health) ready(c *call.Call) error {
	if seesOutput(c) {
		return api.WithOutput(h.source.Ready())
	}
	return h.source.Ready()
}

// seesOutput says whether a caller may see what PHP has printed. Every role may.
func seesOutput(c *call.Call) bool { return c.Who.Role > 0 }
