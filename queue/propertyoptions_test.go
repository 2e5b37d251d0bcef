package queue_test

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"pgregory.net/rapid"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/queue"
	"pogod/queue/queuetest"
	"pogod/queue/search"
)

// withOptions gives a push some options, and now and then makes it one of many. intN draws.
func withOptions(c *command.Command, intN func(n int) int) {
	const ms = time.Millisecond
	o := command.Options{
		Priority:       oneOf(intN, 0, command.Some(0), command.Some(4), command.Some(9)),
		MaxAttempts:    oneOf(intN, 0, command.Some(0), command.Some(1)),
		MaxCrashes:     oneOf(intN, 0, command.Some(0), command.Some(1)),
		Backoff:        oneOf(intN, nil, []time.Duration{0}, []time.Duration{5 * ms, 70 * ms}),
		Timeout:        oneOf(intN, 0, 300*ms),
		Expires:        oneOf(intN, 0, ms, 60*ms, 4000*ms),
		UniqueKey:      oneOf(intN, "", "k", "k", "l"),
		UniqueFor:      oneOf(intN, 0, 40*ms),
		IdempotencyKey: oneOf(intN, "", "", "", "i", "j"),
		Tags:           oneOf(intN, nil, []string{"t"}, []string{"tt", "t"}, []string{"tt"}),
		Name:           oneOf(intN, "", "n"),
		FailureNotice:  intN(3) == 2,
	}
	c.Options = o.Encode()
	c.Origin = oneOf(intN, command.Origin{}, command.Origin{Kind: command.FromPage, Name: "GET /"}).Encode()

	if intN(4) == 3 {
		c.Op, c.Payload = command.PushMany, nil
		differ := intN(2) == 1
		for range 1 + intN(3) {
			if differ && intN(12) < 11 { // now and then the list is too short
				tags := oneOf(intN, nil, []string{"t"}, []string{"u", "t"}, strings.Split("abcdefghijklmnop", ""))
				own := command.Own{
					Name: oneOf(intN, "", "m", "o"), Tags: tags, Timeout: oneOf(intN, 0, 120*ms),
					Delay:       oneOf(intN, 0, command.Some(0), command.Some(20), command.Some(90)),
					MaxAttempts: oneOf(intN, 0, command.Some(1)), MaxCrashes: oneOf(intN, 0, command.Some(1)),
					Backoff: oneOf(intN, nil, []time.Duration{30 * ms}),
				}
				c.Each = tagged.Item(c.Each, own.Encode())
			}
			c.Items = tagged.Item(c.Items, oneOf(intN, "", "x", "a \"longer\" one"))
		}
	}
}

func oneOf[T any](intN func(int) int, all ...T) T { return all[intN(len(all))] }

func (p *pair) pushWith(t *rapid.T) {
	intN := func(n int) int { return rapid.IntRange(0, n-1).Draw(t, "option") }
	c := &command.Command{
		Op: command.Push, Queue: p.name(t), Payload: []byte("x"), Delay: oneOf[uint64](intN, 0, 0, 50),
	}
	withOptions(c, intN)
	first := p.apply(c)

	// The answer names the job that has the key. The second successor finds it gone from there.
	if o, _ := command.DecodeOptions(c.Options); o.UniqueKey != "" && intN(3) == 0 {
		o.TakesKeyFrom = first.Job
		c.Options = o.Encode()
		p.apply(c)
		p.apply(c)
	}
}

func (p *pair) deleteMany(t *rapid.T) {
	c := &command.Command{Op: command.DeleteMany, Queue: p.name(t), States: rapid.Uint64Range(0, 31).Draw(t, "states")}
	for range min(len(p.ids), 4) {
		c.Items = tagged.Item(c.Items, rapid.SampledFrom(p.ids).Draw(t, "job").String())
	}
	p.apply(c)
}

// again gives a job more attempts than it keeps, which few random steps come to.
func (p *pair) again(t *rapid.T) {
	name := p.name(t)
	for range 6 {
		before := len(p.handed)
		p.apply(&command.Command{Op: command.Reserve, Queue: name, Session: p.all[len(p.all)-1], Count: 1})
		for _, d := range p.handed[before:] {
			c := queuetest.Settle(command.Release, &d)
			c.Cause = command.Interrupted
			p.apply(c)
		}
	}
}

// compareFiled compares what a client reads: the lists of each state, whole and by tag, page by page,
// and their jobs one by one.
func (p *pair) compareFiled() {
	var listed []*modelJob
	for _, q := range p.model.queues {
		for place := isReady; place <= isCompleted; place++ {
			p.compareList(q, place, "t")
			listed = append(listed, p.compareList(q, place, "")...)
		}
	}

	for _, want := range listed {
		got, err := p.m.Client().Job(p.Context(), want.queue.name, want.id.String())
		p.m.OK(err)
		p.compareJob(got, want)
		p.compareTrail(want)
		p.compareSteps(want)
	}
}

func (p *pair) compareList(q *modelQueue, place modelPlace, tag string) []*modelJob {
	const most, page = 40, 2
	want := slices.DeleteFunc(p.model.in(q, place), func(j *modelJob) bool { return !j.tagged(tag) })
	if place == isReady {
		slices.SortStableFunc(want, byLane)
	}
	want = want[:min(len(want), most)]

	var got []*queue.Job
	which := search.Selection{State: queue.JobState(place), Filter: queue.Filter{Tag: tag}}
	for after := (queue.Position{}); len(got) < most; {
		jobs, next, err := p.m.Client().List(p.Context(), q.name, which, after, page)
		p.m.OK(err)
		got = append(got, jobs...)
		if after, _ = queue.ParsePosition(next.String()); after == (queue.Position{}) {
			break
		}
	}

	if len(got) != len(want) {
		p.Fatalf("%s lists %d jobs for %+v, want %d", q.name, len(got), which, len(want))
	}
	for i := range got {
		p.compareJob(got[i], want[i])
	}
	return want
}

func (p *pair) compareJob(j *queue.Job, w *modelJob) {
	got := fmt.Sprintln(j.ID, j.FirstID(), int(j.State), string(j.Payload), j.Reason, j.Output, j.EndedAt,
		j.Attempts, j.Spent(), j.Crashes, *j.Options(), j.History, j.Stopping, j.PushedBy,
		j.Progress, string(j.Result), j.Reported.Output)
	want := fmt.Sprintln(w.id, w.first, w.place, w.payload, w.reason, w.output, w.endedAt,
		w.attempts, w.spent(), w.crashes, w.options, w.history, w.stopping, w.origin,
		w.progress, w.result, w.reported.output)
	if got != want {
		p.Fatalf("a job of %s is %swant %s", w.queue.name, got, want)
	}
	p.compareJobWaits(j, w)
}
