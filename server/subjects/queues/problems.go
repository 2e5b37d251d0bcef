package queues

import (
	"context"
	"fmt"
	"slices"
	"time"

	"pogod/queue"
	"pogod/server/api"
	"pogod/server/subjects"
)

const (
	// countEvery is how often all queues are read while nobody asks for them.
	countEvery = 5 * time.Second
	// forgottenAfter is how long jobs may wait for a pause before that needs attention.
	forgottenAfter = 15 * time.Minute
)

const about = "queue {}"

var (
	someFailed = &subjects.Kind{Name: api.FailedJobs, About: about, View: "jobs?queue={}&state=failed", IsShared: true}
	paused     = &subjects.Kind{Name: "queue_paused", About: about, View: "queue?name={}", IsShared: true}
	restored   = &subjects.Kind{Name: "restore_paused", View: "queues"}
	noWorker   = &subjects.Kind{
		Name: "unserved", About: about, View: "queue?name={}", Over: "jobs of {} no longer wait without a worker",
		Hides: longWait, IsShared: true,
	}
)

func (s *subject) problems() (all []subjects.Problem) {
	if advice := s.Restored(); advice != "" {
		all = append(all,
			subjects.Problem{Kind: restored, Text: "work is still paused since a restore", Advice: advice})
	}
	if time.Since(s.laggedAt.Get()) < lagsFor {
		all = append(all, subjects.Problem{
			Kind: lags, Text: "this node lags: the queue statistics may not include its latest changes",
			Advice: "look at its load, and at the network between it and the leader",
		})
	}
	unserved := s.Unserved()
	for _, name := range unserved[:min(len(unserved), api.MostNamed)] {
		all = append(all, subjects.Problem{
			Kind: noWorker, Name: name, Text: "no worker takes the jobs of queue " + name,
			Advice: adviceOnUnserved(name),
		})
	}
	if more := len(unserved) - api.MostNamed; more > 0 {
		all = append(all, subjects.Summary(&subjects.Problem{Kind: noWorker}, more))
	}
	return slices.Concat(all, s.ofHistory.Get(), s.ofCounts.Get())
}

func adviceOnUnserved(name string) string {
	return `in pogod.toml, add queues = ["` + name + `"] to a [[worker]], or extend its list, and run ` +
		`"pogod config reload". If its workers are remote, or run outside pogod, start them with that queue. ` +
		`If the jobs are meant to wait, use "pogod queue pause", or set parked = true for the queue`
}

// judge finds the problems that one reading of the queues shows.
func (s *subject) judge(queues []api.Queue) {
	var all []subjects.Problem
	for i := range queues {
		q := &queues[i]
		if q.Failed > 0 && !queue.IsBench(q.Queue) {
			all = append(all, subjects.Problem{
				Kind: someFailed, Name: q.Queue, Advice: retryAdvice(q.Queue),
				Text: "queue " + subjects.Quoted(q.Queue) + " has " + subjects.Counted(q.Failed, "failed job"),
			})
		}
		if q.Paused {
			all = append(all, ofPause(q))
		}
	}
	s.ofCounts.Set(subjects.Abridge(append(all, s.ofNamePauses(queues, time.Now())...)))
}

func retryAdvice(name string) string {
	return `"pogod queue reasons ` + name + `" lists all reasons; fix them, then "pogod queue retry ` + name + ` --all"`
}

func ofPause(q *api.Queue) subjects.Problem {
	p := subjects.Problem{
		Kind: paused, Name: q.Queue, Level: api.Hint, Text: "queue " + subjects.Quoted(q.Queue) + " is paused",
		Advice: `"pogod queue resume ` + q.Queue + `" lets its jobs start`,
	}
	if q.PausedUntil != nil {
		p.Text += " until " + q.PausedUntil.Format(time.RFC3339)
	}
	if q.WaitingSince != nil && time.Since(*q.WaitingSince) > forgottenAfter {
		p.Level = api.Warning
		p.Text += fmt.Sprintf(", and %d of its jobs wait", q.Pending)
	}
	return p
}

// count also has the leader log the jobs that have expired since the last count. No attempt logs them.
func (s *subject) count(_ context.Context, now time.Time) {
	if now.Sub(s.counted) < countEvery {
		return
	}
	all, err := s.Status.QueuesNow()
	if err != nil {
		return // the next check counts them
	}
	s.judge(all)

	before := s.expired
	s.expired, s.counted = map[string]uint64{}, now
	for _, q := range all {
		s.expired[q.Queue] = q.Expired
		if before != nil && q.Expired > before[q.Queue] && s.Leading() {
			s.Log.Warn("jobs have failed", "queue", q.Queue, "count", q.Expired-before[q.Queue], "reason", "expired")
		}
	}
}
