package queue

import (
	"bytes"
	"cmp"
	"slices"
	"strings"
	"time"

	"pogod/queue/reason"
)

// Filter selects the jobs that match all of its fields. The zero Filter matches every job.
//
// The time of a job is when it failed or completed. In other states it is when the job was pushed.
type Filter struct {
	Name      string // is the job's name
	NamePart  string // is a part of its name, in any case
	InGroup   string // is the job's group
	Tag       string // is one of the job's tags
	Text      string // is a part of its payload, as it is written
	Reason    string // is a part of its reason, as it is written
	ReasonKey string // is the reason.Key of a failed job

	Age    time.Duration // the least that has passed since the job's time
	Since  int64         // the earliest time, in unix milliseconds
	Before int64         // the latest time, likewise
}

// Matches tests a job at a cluster time, in unix milliseconds.
func (f *Filter) Matches(j *Job, now int64) bool {
	return f.MatchesTime(cmp.Or(j.EndedAt, j.ID.Millis), now) && f.MatchesName(j.Name()) &&
		(f.Tag == "" || slices.Contains(j.Options().Tags, f.Tag)) &&
		(f.InGroup == "" || j.Group() == f.InGroup) &&
		strings.Contains(j.Reason, f.Reason) && bytes.Contains(j.Payload, []byte(f.Text)) &&
		(f.ReasonKey == "" || (j.State == IsFailed && reason.Key(j.Reason) == f.ReasonKey))
}

// MatchesTime tests the time of a job.
func (f *Filter) MatchesTime(at, now int64) bool {
	return (f.Age == 0 || at <= now-f.Age.Milliseconds()) &&
		(f.Since == 0 || at >= f.Since) && (f.Before == 0 || at <= f.Before)
}

// MatchesName tests the name of a job.
func (f *Filter) MatchesName(name string) bool {
	return (f.Name == "" || name == f.Name) &&
		(f.NamePart == "" || strings.Contains(strings.ToLower(name), strings.ToLower(f.NamePart)))
}

// FitsTheLog reports whether the command RetryAll can carry all of the filter. For any other filter a node searches by
// itself, and the log gets the ids. So a field that is added here is never dropped, and needs no feature level.
func (f *Filter) FitsTheLog() bool {
	return *f == Filter{Tag: f.Tag, Text: f.Text, Reason: f.Reason, Age: f.Age}
}
