package faults_test

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/internal/testseed"
	"pogod/server/api"
)

const (
	backfilledSchedules = 4
	backfillRoom        = 6 // jobs in the queue of one
	mostMissed          = 6 // slots that an operator waits for
	backfillPace        = 300 * time.Millisecond
	backfillWithin      = 3 * time.Second // after that, an answer counts as lost
)

// longAgo is where the ranges of plain back-fills begin. No such slot is ever fired or missed.
var longAgo = time.Date(2020, time.January, 1, 0, 0, 0, 0, time.UTC)

func backfilledName(i int) string { return fmt.Sprint(harness.QueuesBackfilled, i) }

// declareBackfills declares schedules that are due each second. Each has a small queue of its name, and misses a slot
// when that has been full for cron.Grace.
func declareBackfills(n *harness.Node) {
	for i := range backfilledSchedules {
		name := backfilledName(i)
		n.PHP += fmt.Sprintf(stepSection+"max_messages = %d\n", name, backfillRoom)
		n.PHP += harness.Schedule(name, fmt.Sprintf("every = '1s'\nqueue = %q\npayload = '{{slot}}'\n"+
			"catch_up = 'all'\ncatch_up_window = '1s'", name))
	}
}

// backfillLoad lets schedules miss slots, and back-fills them through any node, while faults strike.
type backfillLoad struct {
	c         *harness.Cluster
	operators []*backfiller

	stopOperators, stopConsumers context.CancelFunc
	operating, consuming         sync.WaitGroup
}

// backfiller is the operator of one schedule.
type backfiller struct {
	name    string
	nodes   []*harness.Node
	judge   *backfillJudge
	holding atomic.Bool // no job is taken, so the queue stays full
	next    time.Time   // the first slot of the next plain back-fill
}

func startBackfillLoad(c *harness.Cluster) *backfillLoad {
	hasAtLeast(c.Nodes[0], stepsLevel)
	l := &backfillLoad{c: c}
	var operating, consuming context.Context
	operating, l.stopOperators = context.WithCancel(c.T.Context())
	consuming, l.stopConsumers = context.WithCancel(c.T.Context())
	c.T.Cleanup(func() { l.operating.Wait(); l.consuming.Wait() })

	// All of these are ended by finish, or with the test.
	for i := range backfilledSchedules {
		name := backfilledName(i)
		b := &backfiller{name: name, nodes: slices.Clone(c.Nodes), judge: newBackfillJudge(name), next: longAgo}
		l.operators = append(l.operators, b)
		l.operating.Go(func() { b.operate(operating) })
		for _, n := range c.Nodes {
			l.consuming.Go(func() { b.consume(consuming, n) })
		}
	}
	return l
}

// finish goes on until each sign has come, lets all jobs be worked off, and judges. It does nothing for nil.
func (l *backfillLoad) finish() (found []harness.Violation) {
	if l == nil {
		return nil
	}
	t, n := l.c.T, l.c.Nodes[0]
	harness.Until(t, func() bool {
		signs := l.signs()
		return !slices.ContainsFunc(backfillSigns, func(sign string) bool { return signs[sign] == 0 })
	}, func() string { return "the load of back-fills is too thin:\n" + listSigns(l.signs()) })

	l.stopOperators()
	l.operating.Wait()
	for _, b := range l.operators {
		n.Insist("cron", "pause", b.name)
	}
	for _, b := range l.operators {
		var is harness.QueueStatus
		harness.Eventually(t, "the jobs of "+b.name+" are worked off", func() bool {
			is = n.Figures(b.name)
			return is.Waiting() == 0
		})
		found = append(found, b.judge.verdict(is.Enqueued)...)
	}
	l.stopConsumers()
	l.consuming.Wait()

	t.Logf("back-fills, in the end:\n%s", listSigns(l.signs()))
	return found
}

func (l *backfillLoad) signs() map[string]int {
	signs := map[string]int{}
	for _, b := range l.operators {
		b.judge.addSignsTo(signs)
	}
	return signs
}

func (b *backfiller) consume(ctx context.Context, n *harness.Node) {
	k := &stepCaller{ctx: ctx, nodes: []*harness.Node{n}}
	defer k.close()
	for harness.Pause(ctx, harness.LookPause) {
		if b.holding.Load() {
			continue
		}
		d, ok := k.reserve(b.name)
		if !ok {
			continue
		}
		b.noteJob(d)
		if code, _ := k.call(d.request(link.Ack)); code != command.Accepted {
			k.close() // that gives the job back
		}
	}
}

func (b *backfiller) noteJob(d stepDelivery) { b.judge.delivered(d.Job.String(), d.payload) }

func (b *backfiller) anyNode() *harness.Node { return b.nodes[testseed.N(len(b.nodes))] }

// operate lets slots be missed, and then back-fills them a few at a time, so that its calls meet many faults.
func (b *backfiller) operate(ctx context.Context) {
	for ctx.Err() == nil {
		b.missSlots(ctx, 2+testseed.N(mostMissed-1))
		for harness.Pause(ctx, backfillPace) && b.fillMissed() {
			b.fillRange(1 + testseed.N(2))
		}
	}
}

// missSlots keeps the queue full until so many missed slots have no job.
func (b *backfiller) missSlots(ctx context.Context, wanted int) {
	b.holding.Store(true)
	defer b.holding.Store(false)
	for harness.Pause(ctx, backfillPace) {
		if slots, _ := b.missed(b.anyNode()); len(slots) >= wanted {
			return
		}
		b.fillRange(backfillRoom / 2) // soon the queue refuses a part of them
	}
}

// fillRange makes a plain back-fill of slots that no other has. It repeats one that was not accepted, once.
func (b *backfiller) fillRange(count int) {
	var slots []time.Time
	for range count {
		slots = append(slots, b.next)
		b.next = b.next.Add(time.Second)
	}

	for range 2 {
		b.judge.asked(slots)
		if ids, accepted := b.post(b.anyNode(), "backfill", slots); accepted {
			b.judge.rangeAccepted(slots, ids)
			return
		}
	}
}

// fillMissed does what "pogod cron backfill --missed" does, for the first few slots. Another node gets the same call at
// the same time, and any node gets it again afterwards. It is false if no missed slot is left.
func (b *backfiller) fillMissed() (goesOn bool) {
	n := b.anyNode()
	missedBefore, isCounted := b.countMissed(n, "")
	slots, isListed := b.missed(n)
	if !isCounted || !isListed {
		return true
	}
	if len(slots) == 0 {
		return false
	}
	slots = slots[:min(len(slots), 1+testseed.N(2))]

	var beside sync.WaitGroup
	beside.Go(func() { b.postMissed(b.anyNode(), slots) }) // ended by its answer
	accepted := b.postMissed(n, slots)
	beside.Wait()
	if b.postMissed(b.anyNode(), slots) {
		b.judge.count(signRepeated, 1)
	}

	// A schedule forgets its missed slots when it misses later ones.
	if missedAfter, ok := b.countMissed(b.anyNode(), "?consistent=1"); accepted && ok && missedAfter == missedBefore {
		b.judge.owe(slots)
	}
	return true
}

func (b *backfiller) postMissed(n *harness.Node, slots []time.Time) (accepted bool) {
	ids, accepted := b.post(n, "backfill-missed", slots)
	if accepted {
		b.judge.answered(slots, ids)
	}
	return accepted
}

func (b *backfiller) post(n *harness.Node, call string, slots []time.Time) (ids []string, accepted bool) {
	var answer api.Backfilled
	within := url.Values{"from": {slotText(slots[0])}, "to": {slotText(slots[len(slots)-1])}}
	accepted = askBriefly(n, http.MethodPost, b.path(call)+"?"+within.Encode(), &answer)
	return answer.IDs, accepted
}

func (b *backfiller) missed(n *harness.Node) (slots []time.Time, ok bool) {
	var answer api.MissedSlots
	ok = askBriefly(n, http.MethodGet, b.path("missed"), &answer)
	return answer.Slots, ok
}

// countMissed returns how many slots the schedule has ever missed.
func (b *backfiller) countMissed(n *harness.Node, options string) (missed uint64, ok bool) {
	var status struct{ Schedules []api.Schedule }
	if !askBriefly(n, http.MethodGet, "/status"+options, &status) {
		return 0, false
	}
	i := slices.IndexFunc(status.Schedules, func(s api.Schedule) bool { return s.Name == b.name })
	if i < 0 {
		return 0, false
	}
	return status.Schedules[i].Missed, true
}

func (b *backfiller) path(call string) string {
	return api.ListSchedules.Path + "/" + b.name + "/" + call
}

// askBriefly reports whether a request has succeeded within backfillWithin.
func askBriefly(n *harness.Node, method, path string, answer any) bool {
	ctx, cancel := context.WithTimeout(n.T.Context(), backfillWithin)
	defer cancel()
	request, _ := http.NewRequestWithContext(ctx, method, "http://"+n.Admin+path, nil) // it is well-formed
	request.Header.Set("Content-Type", "application/json")

	response, err := n.HTTP.Do(request)
	if err != nil {
		return false
	}
	defer response.Body.Close()
	return response.StatusCode == http.StatusOK && json.NewDecoder(response.Body).Decode(answer) == nil
}
