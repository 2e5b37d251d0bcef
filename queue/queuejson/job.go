package queuejson

import (
	"strings"
	"time"

	"pogod/internal/command"
	"pogod/queue"
)

// JobStatus is one job in the JSON of pogo_queue_list and of the admin endpoint. Fields that do not
// apply are null or empty, and unset options are left out.
type JobStatus struct {
	ID           string     `json:"id"`
	Queue        string     `json:"queue"`
	Name         string     `json:"name"`  // the kind of job; "": it has none
	Group        string     `json:"group"` // "": it has none
	State        string     `json:"state"`
	Version      string     `json:"version"`   // stands for its state, its wait and its payload
	WaitsFor     queue.Wait `json:"waits_for"` // why a ready job may not start
	Payload      string     `json:"payload"`
	PushedAt     time.Time  `json:"pushed_at"`
	Attempts     uint64     `json:"attempts"` // so far, including a running one
	DueAt        *time.Time `json:"due_at"`
	ReservedAt   *time.Time `json:"reserved_at"`
	Worker       string     `json:"worker"`        // that runs it; remote/NAME, or offer/... until one accepts
	ReservedBy   string     `json:"reserved_by"`   // the id of that worker's node; "" for a remote worker
	Stopping     bool       `json:"stopping"`      // it runs, and was asked to stop
	Stopped      bool       `json:"stopped"`       // its state is completed, but it was deleted while it ran
	EndedAt      *time.Time `json:"ended_at"`      // when it failed or was completed
	OriginalID   string     `json:"original_id"`   // the first of its chain of retries
	PayloadBytes uint64     `json:"payload_bytes"` // a completed job may have kept fewer

	// Those of its attempts that crashed or were interrupted. They do not count against max_attempts.
	UncountedAttempts uint64 `json:"uncounted_attempts,omitempty"`

	DeadLetter bool `json:"dead_letter,omitempty"` // pogod has pushed it to report a failed job

	// Only while a remote worker holds it: when the attempt times out, unless the worker touches the job.
	LeaseEndsAt *time.Time `json:"lease_ends_at,omitempty"`

	Origin *command.OriginStatus `json:"origin"` // what has pushed it; null: not known

	Progress *Progress `json:"progress,omitempty"` // the last that it has reported

	StepCount uint64 `json:"step_count"` // how many steps, sleeps and signals it keeps

	// The sleep, the signal or the children for which it is delayed, at most until due_at. A wait without a time-out is
	// due in ten years.
	Awaits *Awaited `json:"awaits"`

	Children *FamilyStatus `json:"children,omitempty"` // for which it waits
	Parent   *ParentStatus `json:"parent,omitempty"`   // while that job is kept

	// A failed child whose parent has gone on without it, or is gone. A retry of all leaves it out.
	Handled bool `json:"handled,omitempty"`

	Priority    uint64     `json:"priority"`
	Tags        []string   `json:"tags"`
	ExpiresAt   *time.Time `json:"expires_at,omitempty"`
	MaxAttempts *uint64    `json:"max_attempts,omitempty"`
	MaxCrashes  *uint64    `json:"max_crashes,omitempty"`
	Backoff     []float64  `json:"backoff,omitempty"` // seconds
	Timeout     float64    `json:"timeout,omitempty"` // seconds
	UniqueKey   string     `json:"unique_key,omitempty"`
	UniqueFor   float64    `json:"unique_for,omitempty"` // seconds
	AtMostOnce  bool       `json:"at_most_once,omitempty"`
	Predecessor string     `json:"predecessor,omitempty"` // the job whose unique_key it has taken, and which runs first

	Reason  string          `json:"reason"`  // why it failed, or why an attempt last went wrong
	Output  string          `json:"output"`  // the end of what its last attempt printed
	History []AttemptStatus `json:"history"` // its last ten attempts, after its first error if that is older
}

// AttemptStatus is an Attempt in that JSON.
type AttemptStatus struct {
	Attempt   uint64    `json:"attempt"`
	StartedAt time.Time `json:"started_at"`
	EndedAt   time.Time `json:"ended_at"`
	Node      string    `json:"node"` // "" for a remote worker
	Worker    string    `json:"worker"`
	Outcome   string    `json:"outcome"`
	Reason    string    `json:"reason"`
	Output    string    `json:"output"`

	// The step that has thrown, if the job began no step after it.
	FailedStep string `json:"failed_step,omitempty"`

	// The innermost line of the application in the error, as FILE:LINE. The reason may end before it.
	OwnLine string `json:"own_line,omitempty"`
}

// OfJob turns a job of a queue into its JSON.
func OfJob(j *queue.Job, name string) JobStatus {
	o := j.Options()
	s := JobStatus{
		ID: j.ID.String(), OriginalID: j.FirstID().String(), Queue: name, State: j.State.String(),
		Name: o.Name, Group: o.Group, WaitsFor: j.WaitsFor, Origin: command.StatusOfOrigin(j.PushedBy),
		Payload: string(j.Payload), PayloadBytes: uint64(len(j.Payload)) + j.Omitted,
		PushedAt: utc(j.ID.Millis), DueAt: Moment(j.DueAt), EndedAt: Moment(j.EndedAt),
		ReservedAt: Moment(j.ReservedAt), ReservedBy: j.Node, Worker: j.Worker, Stopping: j.Stopping,
		Attempts: j.Attempts, Reason: j.Reason, Output: j.Output, History: ofAttempts(j.History), Stopped: j.Stopped,
		StepCount: j.Kept.Count, Awaits: awaitedBy(j), UncountedAttempts: j.Attempts - j.Spent(),
		DeadLetter: j.IsDeadLetter(), Progress: ProgressOf(j), Children: OfFamily(j.Children), Parent: ofParent(j.Parent),
		Handled: j.Handled, Version: j.Version(),

		Priority: j.Priority(), Tags: append([]string{}, o.Tags...), ExpiresAt: Moment(j.ExpiresAt()),
		MaxAttempts: number(o.MaxAttempts), MaxCrashes: number(o.MaxCrashes), Timeout: o.Timeout.Seconds(),
		UniqueKey: o.UniqueKey, UniqueFor: o.UniqueFor.Seconds(), AtMostOnce: o.AtMostOnce,
	}

	if j.Predecessor.Seq != 0 {
		s.Predecessor = j.Predecessor.String()
	}
	if j.IsRemote() {
		s.LeaseEndsAt = Moment(j.Deadline)
	}
	for _, wait := range o.Backoff {
		s.Backoff = append(s.Backoff, wait.Seconds())
	}
	return s
}

func ofAttempts(history []queue.Attempt) []AttemptStatus {
	all := make([]AttemptStatus, 0, len(history))
	for _, a := range history {
		all = append(all, AttemptStatus{
			a.Number, utc(a.StartedAt), utc(a.EndedAt), a.Node, a.Worker, a.Outcome.String(), a.Reason, a.Output,
			a.FailedStep(), a.OwnLine,
		})
	}
	return all
}

// JobSize estimates the size of a job's JobStatus. The estimate is never too low.
func JobSize(j *queue.Job) int {
	const keys = 1 << 9 // of a job or an attempt, with its numbers and times
	size := func(texts ...string) int { return keys + QuotedSize(strings.Join(texts, "")) }

	n := QuotedSize(j.Payload) + size(j.Reason, j.Output, j.Worker, j.Options().UniqueKey) + size(j.Options().Tags...)
	n += size(j.Name(), j.Group(), j.PushedBy, j.Awaits.Name, j.Progress)
	if j.IsChild() { // its parent may not have been read yet
		n += keys + 6*(queue.MaxQueueName+queue.MaxStepName+queue.MaxChildKey)
	}
	for _, a := range j.History {
		n += size(a.Reason, a.Output, a.Worker, a.FailedStep(), a.OwnLine)
	}
	return n
}

func utc(millis int64) time.Time { return time.UnixMilli(millis).UTC() }

// Moment turns unix milliseconds into a time in JSON. 0 becomes null.
func Moment(millis int64) *time.Time {
	if millis == 0 {
		return nil
	}
	return new(utc(millis))
}

func number(o command.Optional) *uint64 {
	if o == 0 {
		return nil
	}
	return new(o.Or(0))
}
