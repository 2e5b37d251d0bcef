package admin

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"unicode/utf8"

	"pogod/internal/command"
	"pogod/internal/jsontext"
	"pogod/queue"
	"pogod/queue/queuejson"
)

// Trails is the part of Queues that runs jobs again, and follows them. Its methods are those of client.Retrier.
type Trails interface {
	Follow(ctx context.Context, name, id string) (*queue.Job, *queue.Trail, error)
	RetryFailed(ctx context.Context, name, id string) (command.JobID, error)
	Restart(ctx context.Context, name, id string) (command.JobID, error)
	Rerun(ctx context.Context, name, id string) (command.JobID, error)
	Correct(ctx context.Context, name, id string, payload []byte) (command.JobID, error)
	CorrectFromStart(ctx context.Context, name, id string, payload []byte) (command.JobID, error)
}

// JobWithTrail is the answer to a GET of one job. Its id is not the one that was asked for if that job was retried.
type JobWithTrail struct {
	ListedJob
	Trail            []queuejson.EarlierJob `json:"trail"`             // the jobs that it has replaced, oldest first
	TrailOmitted     uint64                 `json:"trail_omitted"`     // jobs before those, which are no longer kept
	PayloadCorrected bool                   `json:"payload_corrected"` // by one of the retries

	Steps []queuejson.StepStatus `json:"steps"` // with its sleeps and signals, in the order in which they began
}

// trailAPI has the handlers that read or replace one job.
type trailAPI struct{ trails Trails }

func (s *Server) trailAPI() trailAPI { return trailAPI{s.service} }

func (a trailAPI) job(c *call) (any, error) {
	j, trail, err := a.trails.Follow(c.ctx, c.name, c.id)
	if err != nil {
		return nil, refused(c.subject, err)
	}
	return JobWithTrail{
		ListedJob: queuejson.OfJob(j, c.name), Steps: queuejson.OfSteps(j.Steps),
		Trail: queuejson.OfTrail(trail), TrailOmitted: trail.Omitted, PayloadCorrected: trail.Corrected,
	}, nil
}

func (a trailAPI) retry(c *call) (any, error) {
	job, err := a.trails.RetryFailed(c.ctx, c.name, c.id)
	return a.replaced(c, job, err)
}

func (a trailAPI) restart(c *call) (any, error) {
	job, err := a.trails.Restart(c.ctx, c.name, c.id)
	return a.replaced(c, job, err)
}

func (a trailAPI) rerun(c *call) (any, error) {
	job, err := a.trails.Rerun(c.ctx, c.name, c.id)
	return a.replaced(c, job, err)
}

func (a trailAPI) correct(c *call) (any, error) {
	asked, err := readCorrection(c.body)
	if err != nil {
		return nil, badArgument(err)
	}

	c.record("payload_bytes", len(asked.payload)) // never the payload, which may be secret
	correct := a.trails.Correct
	if asked.fromStart {
		c.record(fromStart, true)
		correct = a.trails.CorrectFromStart
	}

	job, err := correct(c.ctx, c.name, c.id, asked.payload)
	return a.replaced(c, job, err)
}

// replaced answers a change that makes a new job of an old one.
func (a trailAPI) replaced(c *call, job command.JobID, err error) (any, error) {
	if err != nil {
		return nil, a.refusedChange(c, err)
	}
	c.record("new_job", job.String())
	return Pushed{Queue: c.name, ID: job.String()}, nil
}

// refusedChange is refused for a change of one job. If the change has not found its job, the error says what has become
// of it. So a caller who repeats a retry after a lost answer learns the new id.
func (a trailAPI) refusedChange(c *call, err error) error {
	if !isAny(err, queue.ErrUnknownJob, queue.ErrNoJob, queue.ErrNotCompleted, queue.ErrNotEnded) {
		return refused(c.subject, err)
	}

	p := refusal(c.subject, err)
	switch j, _, unknown := a.trails.Follow(c.ctx, c.name, c.id); {
	case unknown != nil:
	case j.ID.String() != c.id:
		missing, _, _ := strings.Cut(err.Error(), ": ") // programs look for these words
		p.detail = fmt.Sprintf("%s: %s: it was retried, and is now job %s (%s): nothing was changed, "+
			"because a change needs the newest id", c.subject, missing, j.ID, StateWord(j.State.String(), j.Stopped))
		p.more["newest_id"] = j.ID.String()
	case !errors.Is(err, queue.ErrNoJob): // that one has its own explanation
		p.detail += ": it is " + StateWord(j.State.String(), j.Stopped)
	}
	return p
}

// StateWord names a job's state for people, who must not take a stopped job for a completed one.
func StateWord(state string, stopped bool) string {
	if stopped {
		return "stopped"
	}
	return state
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
	var members map[string]json.RawMessage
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
