package queues

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/queue/queuejson"
	"pogod/server/api"
)

func TestThePauseOfANameIsAHintUntilItsJobsHaveWaitedLong(t *testing.T) {
	t.Parallel()
	s, now := &subject{}, time.Now()
	levels := func(after time.Duration, jobs ...uint64) (all []api.Level) {
		q := api.Queue{Queue: "mail"}
		for i, n := range jobs {
			q.PausedNames = append(q.PausedNames, queuejson.PausedName{Name: fmt.Sprint("Job", i), Jobs: n})
		}
		now = now.Add(after)
		for _, p := range s.ofNamePauses([]api.Queue{q}, now) {
			all = append(all, p.Level)
		}
		return all
	}

	const long = forgottenAfter + time.Second
	got := slices.Concat(levels(0, 1, 0), levels(long, 1, 5), levels(time.Second), levels(long, 1))
	if want := []api.Level{api.Hint, api.Hint, api.Warning, api.Hint, api.Hint}; !slices.Equal(got, want) {
		t.Errorf("%q, want %q", got, want)
	}
}

func TestThePauseOfANameSaysHowToEndItButNotToEverybody(t *testing.T) {
	t.Parallel()
	p := ofNamePause("mail", queuejson.PausedName{Name: `App\Ada's`, Until: new(time.Unix(0, 0).UTC()), Jobs: 2})
	doc := p.Doc(false)
	if doc.Text != `the name “App\Ada's” is paused in queue “mail” until 1970-01-01T00:00:00Z, with 2 waiting jobs` ||
		doc.Advice != `"pogod queue resume mail --name 'App\Ada'\''s'" lets its jobs start` ||
		doc.View != "queue?name=mail" {
		t.Errorf("%+v", doc)
	}

	status := &api.Status{Queues: []api.Queue{{PausedNames: []queuejson.PausedName{{Name: "Ada"}}}}}
	if public := fmt.Sprint(p.Doc(true), p.Note(), api.WithoutOutput(status).Queues); strings.Contains(public, "Ada") ||
		status.Queues[0].PausedNames[0].Name != "Ada" {
		t.Error(public, status.Queues)
	}
}

func TestTheOverviewHasTheFirstPausesOfNames(t *testing.T) {
	t.Parallel()
	q := &api.Queue{Queue: "mail", PausedNames: slices.Repeat([]queuejson.PausedName{{Name: "Send", Jobs: 3}}, 7)}
	var o api.Overview
	countQueues(&o, []*api.Queue{q, q})
	if got := o.Queues; len(got.PausedNames) != api.MostNamed || got.PausedNamesTotal != 14 || got.PausedTotal != 0 ||
		got.PausedNames[0].Queue != "mail" || pausedJobs(q) != 21 {
		t.Errorf("%+v, %d jobs", got, pausedJobs(q))
	}
}
