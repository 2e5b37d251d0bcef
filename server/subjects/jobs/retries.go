package jobs

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"unicode/utf8"

	"pogod/internal/command"
	"pogod/internal/jsontext"
	"pogod/queue"
	"pogod/server/api"
	"pogod/server/call"
)

func (h *jobs) readRetryAll(c *call.Call) (queue.Filter, error) {
	if c.HTTP.QueryArgs().Len() > 0 {
		return queue.Filter{}, call.BadRequest("a retry takes its filter in the body, not in the query")
	}
	return h.filters.readRetry(c.Body)
}

func (h *jobs) retryAll(c *call.Call, filter queue.Filter) (api.Removed, error) {
	if filter != (queue.Filter{}) {
		c.Record("filter", string(c.Body))
	}

	n, err := h.Client.RetryAll(c.Ctx, c.Name, filter)
	return removed(c, n, "failed jobs were retried", err)
}

func (h *jobs) retry(c *call.Call) (api.Pushed, error) {
	job, err := h.Client.RetryFailed(c.Ctx, c.Name, c.ID)
	return h.replaced(c, job, err)
}

func (h *jobs) restart(c *call.Call) (api.Pushed, error) {
	job, err := h.Client.Restart(c.Ctx, c.Name, c.ID)
	return h.replaced(c, job, err)
}

func (h *jobs) rerun(c *call.Call) (api.Pushed, error) {
	job, err := h.Client.Rerun(c.Ctx, c.Name, c.ID)
	return h.replaced(c, job, err)
}

func (h *jobs) correct(c *call.Call, asked correction) (api.Pushed, error) {
	c.Record("payload_bytes", len(asked.payload)) // never the payload, which may be secret
	correct := h.Client.Correct
	if asked.fromStart {
		c.Record(fromStart, true)
		correct = h.Client.CorrectFromStart
	}

	job, err := correct(c.Ctx, c.Name, c.ID, asked.payload)
	return h.replaced(c, job, err)
}

// replaced answers a change that makes a new job of an old one.
func (h *jobs) replaced(c *call.Call, job command.JobID, err error) (api.Pushed, error) {
	if err != nil {
		return api.Pushed{}, h.refusedChange(c, err)
	}
	c.Record("new_job", job.String())
	return api.Pushed{Queue: c.Name, ID: job.String()}, nil
}

// refusedChange gives the error of a change of one job its status. If the job was not found, it says what has become
// of it. So a caller who repeats a retry after a lost answer learns the new id.
func (h *jobs) refusedChange(c *call.Call, err error) error {
	if !call.IsAny(err, queue.ErrUnknownJob, queue.ErrNoJob, queue.ErrNotCompleted, queue.ErrNotEnded) {
		return call.Refused(c.Subject, err)
	}

	p := call.Refusal(c.Subject, err)
	switch j, _, unknown := h.Client.Follow(c.Ctx, c.Name, c.ID); {
	case unknown != nil:
	case j.ID.String() != c.ID:
		missing, _, _ := strings.Cut(err.Error(), ": ") // programs look for these words
		p.Detail = fmt.Sprintf("%s: %s: it was retried, and is now job %s (%s): nothing was changed, "+
			"because a change needs the newest id",
			c.Subject, missing, j.ID, api.StateWord(j.State.String(), j.Stopped))
		p.NewestID = j.ID.String()
	case !errors.Is(err, queue.ErrNoJob): // that one has its own explanation
		p.Detail += ": it is " + api.StateWord(j.State.String(), j.Stopped)
	}
	return p
}

// fromStart is the member of a body with which a retry drops the steps that its jobs have kept.
const fromStart = "from_start"

// correction is the body of a corrected retry.
type correction struct {
	payload   []byte
	fromStart bool
}

// readCorrection reads a body with a payload in the form of a push, and no options.
func readCorrection(body []byte) (asked correction, err error) {
	if !utf8.Valid(body) { // the decoder would replace the invalid bytes
		return asked, queue.ErrPayloadNotUTF8
	}

	errForm := errors.New(`the body must be {"payload":"..."}, with "base64":true if it is encoded so, ` +
		`and may have "from_start":true: the job keeps its options`)
	var members map[string]jsontext.Raw
	if jsontext.HasMoreValues(body, maxValues) || json.Unmarshal(body, &members) != nil {
		return asked, errForm
	}
	if raw, given := members[fromStart]; given && json.Unmarshal(raw, &asked.fromStart) != nil {
		return asked, errors.New("from_start must be true or false")
	}

	delete(members, fromStart)
	for name := range members {
		if name != "payload" && name != "base64" {
			return asked, errForm
		}
	}

	push, err := pushOf(members, "payload")
	if err == nil {
		asked.payload, err = push.payload()
	}
	return asked, err
}
