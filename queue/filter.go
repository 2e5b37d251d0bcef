package queue

import (
	"bytes"
	"cmp"
	"slices"
	"strings"
	"time"
)

// Filter selects the jobs that match all of its fields. The zero Filter matches every job.
type Filter struct {
	Name    string        // is the job's name
	InGroup string        // is the job's group
	Tag     string        // is one of the job's tags
	Text    string        // is a part of its payload, as it is written
	Reason  string        // is a part of its reason, as it is written
	Age     time.Duration // the minimum time since it failed or completed; in other states, since its push
}

// Matches tests a job at a cluster time, in unix milliseconds.
func (f *Filter) Matches(j *Job, now int64) bool {
	return (f.Name == "" || j.Name() == f.Name) && (f.Tag == "" || slices.Contains(j.Options().Tags, f.Tag)) &&
		(f.InGroup == "" || j.Group() == f.InGroup) &&
		(f.Age == 0 || cmp.Or(j.EndedAt, j.ID.Millis) <= now-f.Age.Milliseconds()) &&
		strings.Contains(j.Reason, f.Reason) && bytes.Contains(j.Payload, []byte(f.Text))
}
