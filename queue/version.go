package queue

import (
	"crypto/sha256"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"pogod/internal/command"
)

// A command may name the version in which its sender has seen a job, and is refused if the job has changed since.

// Version stands for a job's payload, its state, its attempts and its wait, in that order and with dots between them.
// Logs hold versions, so the form is fixed. pogod:move reads the first part.
func (j *Job) Version() string {
	v := strconv.FormatUint(j.replacedAt, 10) + "." + j.State.String() + "." + strconv.FormatUint(j.Attempts, 10)
	if j.Awaits == (StepKey{}) {
		return v
	}
	wait := sha256.Sum256(append([]byte{byte(j.Awaits.Kind)}, j.Awaits.Name...))
	return fmt.Sprintf("%s.%x", v, wait[:4])
}

var versionForm = regexp.MustCompile(`^\d{1,20}\.[a-z]{1,9}\.\d{1,20}(\.[\da-f]{8})?$`)

// IsVersion reports whether Version may have returned a text.
func IsVersion(text string) bool { return versionForm.MatchString(text) }

// HasChanged reports whether a version is given, and is not the job's.
func (j *Job) HasChanged(version string) bool { return version != "" && version != j.Version() }

// WasReplaced reports whether a push has given the job another payload since it had that version.
func (j *Job) WasReplaced(version string) bool {
	return !strings.HasPrefix(version, strconv.FormatUint(j.replacedAt, 10)+".")
}

// WasIn reports whether the job has the state of that version.
func (j *Job) WasIn(version string) bool { return strings.Contains(version, "."+j.State.String()+".") }

// payloadCameAt is the counter of the push that has brought the job's payload.
func (j *Job) payloadCameAt() uint64 { return max(j.ID.Seq, j.replacedAt) }

// hasNews reports whether a job's payload was replaced after a counter, or its wait has begun after that. 0 means no.
func (q *queueState) hasNews(env *Env, j *Job, after uint64) (bool, error) {
	if after == 0 || j.replacedAt > after || j.Awaits == (StepKey{}) {
		return after > 0 && j.replacedAt > after, nil
	}
	wait, err := q.steps(env.Tx, j).find(j.Awaits)
	return wait != nil && wait.order > after, err
}

var changed = command.Result{Code: command.Unmet, Changed: true}

// hasChanged is HasChanged for the job of a command. One that is gone is left to that command.
func (s *State) hasChanged(env *Env, q *queueState, c *command.Command) (bool, error) {
	if c.Version == "" {
		return false, nil
	}
	r, err := s.lookUp(env.Tx, q, c.Job)
	return r.Job != nil && r.HasChanged(c.Version), err
}
