package jobs

import (
	"errors"
	"fmt"

	"github.com/valyala/fasthttp"

	"pogod/queue"
	"pogod/server/api"
	"pogod/server/call"
)

// Changes of one job, which may name the version that their sender has seen.

func (h *jobs) deleteJob(c *call.Call) (api.Removed, error) {
	var version string
	read := func(text string) (string, bool) { return text, queue.IsVersion(text) }
	if err := call.ReadOnce(c, "version", "that of a job", &version, read); err != nil {
		return api.Removed{}, err
	}

	running, err := h.Client.DeleteVersion(c.Ctx, c.Name, c.ID, version)
	err = h.withChange(c, c.ID, version, err)
	return api.Removed{Queue: c.Name, Count: 1, Stopping: running}, h.refusedChange(c, err)
}

func readEarlyRun(body []byte) (asked api.EarlyRun, err error) {
	if len(body) > 0 && !call.Strictly(body, &asked) {
		return asked, errors.New(
			`the body must be empty, or an object such as {"time_out_waits":true}, which may have "version"`)
	}
	return asked, nil
}

// runJob makes one delayed job ready. Without a version, a job that is ready already is no error.
func (h *jobs) runJob(c *call.Call, asked api.EarlyRun) (api.Pushed, error) {
	if asked.TimeOutWaits {
		c.Record(api.TimeOutWaits, true)
	}

	n, err := h.Client.RunVersion(c.Ctx, c.Name, c.ID, asked.Version, asked.TimeOutWaits)
	if err != nil || n > 0 {
		return api.Pushed{Queue: c.Name, ID: c.ID}, call.Refused(c.Subject, h.withChange(c, c.ID, asked.Version, err))
	}

	j, err := h.Client.Job(c.Ctx, c.Name, c.ID)
	switch {
	case err != nil:
		return api.Pushed{}, call.Refused(c.Subject, err)
	case j.Awaits.Kind == queue.ChildrenStep:
		return api.Pushed{}, call.Fail(fasthttp.StatusConflict,
			"%s: it waits for its children, and cannot be run before they have ended", c.Subject)
	case j.Awaits.Kind == queue.SignalStep:
		return api.Pushed{}, call.Fail(fasthttp.StatusConflict,
			"%s: it waits for a signal: send that, or ask for %s", c.Subject, api.TimeOutWaits)
	case j.State == queue.IsDelayed && j.WaitsFor == queue.ForNamePause:
		return api.Pushed{}, call.Fail(fasthttp.StatusConflict,
			"%s: its name is paused, and it cannot be run before that is resumed", c.Subject)
	case j.State == queue.IsDelayed && j.WaitsFor == queue.ForPredecessor:
		return api.Pushed{}, call.Fail(fasthttp.StatusConflict,
			"%s: it cannot be run before job %s has ended, which had its unique key", c.Subject, j.Predecessor)
	case j.State != queue.IsReady:
		return api.Pushed{}, call.Fail(fasthttp.StatusConflict, "%s: it is %s, and only a delayed job can be run early",
			c.Subject, j.State)
	}
	return api.Pushed{Queue: c.Name, ID: c.ID}, nil
}

// withChange adds to ErrChanged what has become of a job since it had that version.
func (h *jobs) withChange(c *call.Call, id, version string, err error) error {
	if !errors.Is(err, queue.ErrChanged) {
		return err
	}

	switch j, _, unknown := h.Client.Follow(c.Ctx, c.Name, id); {
	case unknown != nil:
		return err
	case j.ID.String() == id && j.WasReplaced(version):
		return fmt.Errorf("%w: a push has replaced its payload", err)
	case j.Awaits.Kind == queue.SignalStep:
		return fmt.Errorf("%w: it now waits for the signal %q", err, j.Awaits.Name)
	case j.Awaits.Kind == queue.ChildrenStep:
		return fmt.Errorf("%w: it now waits for its children %q", err, j.Awaits.Name)
	case j.Awaits.Name != "":
		return fmt.Errorf("%w: it now sleeps in %q", err, j.Awaits.Name)
	case j.WasIn(version):
		return fmt.Errorf("%w: it has had another attempt", err)
	case j.State == queue.IsReserved:
		return fmt.Errorf("%w: it is running now", err)
	default:
		return fmt.Errorf("%w: it is %s now", err, api.StateWord(j.State.String(), j.Stopped))
	}
}
