package queue_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"time"

	"pogod/queue"
	"pogod/queue/queuejson"
	"pogod/queue/queuetest"
)

// mayReserve is how many jobs the leader would ask for now.
func mayReserve(m *queuetest.Machine, name string) uint64 {
	if gate := m.State.Table().Gate(name); gate != nil {
		return gate.Ready(m.Now, 0)
	}
	return m.State.Table().Ready(name)
}

// opensAt is when the leader would look at a queue again.
func opensAt(m *queuetest.Machine, name string) int64 {
	if gate := m.State.Table().Gate(name); gate != nil {
		return gate.Next()
	}
	return math.MaxInt64
}

// shownLimits is the part of a queue's JSON that is about groups and limits.
type shownLimits struct {
	WaitsFor      string     `json:"waits_for"`
	Groups        int        `json:"groups"`
	Limits        shownCaps  `json:"limits"`
	Configured    shownCaps  `json:"configured_limits"`
	OverrideUntil *time.Time `json:"override_until"`
	PausedUntil   *time.Time `json:"paused_until"`
	HeldUntil     *time.Time `json:"held_until"`
}

type shownCaps struct {
	Concurrency      uint64 `json:"concurrency"`
	GroupConcurrency uint64 `json:"group_concurrency"`
	Rate             string `json:"rate"`
	GroupRate        string `json:"group_rate"`
}

func (c modelCaps) shown() shownCaps {
	return shownCaps{c.concurrency, c.groupConcurrency, c.rate.real().String(), c.groupRate.real().String()}
}

func shownTime(millis int64) *time.Time {
	if millis == 0 {
		return nil
	}
	return new(time.UnixMilli(millis).UTC())
}

func shown(m *queuetest.Machine, name string) (s shownLimits) {
	m.T.Helper()
	all, err := m.Client().Seen(name)
	m.OK(err)
	recode(m, queuejson.OfQueue(&all[0], true), &s)
	return s
}

func recode(m *queuetest.Machine, from, to any) {
	m.T.Helper()
	encoded, err := json.Marshal(from)
	m.OK(err)
	m.OK(json.Unmarshal(encoded, to))
}

// compareGate compares what the leader is told.
func (p *pair) compareGate(q *modelQueue) {
	promised, ready, open := mayReserve(p.m, q.name), uint64(len(p.model.in(q, isReady))), p.model.next(q) != nil
	unlimited := p.m.State.Table().Gate(q.name) == nil
	if promised > 0 != open || promised > ready || open && unlimited && promised != ready {
		p.Fatalf("%s promises %d of %d jobs; a Reserve finds one: %v", q.name, promised, ready, open)
	}
	if got, want := opensAt(p.m, q.name), p.model.opensAt(q); !open && got != want {
		p.Fatalf("at %d, %s says that it opens at %d, want %d", p.m.Now, q.name, got, want)
	}
}

// compareWaits compares what users are told.
func (p *pair) compareWaits(q *modelQueue) {
	got := shown(p.m, q.name)
	if want := p.model.waitsOf(q); !slices.Contains(want, got.WaitsFor) {
		p.Fatalf("%s waits for %q, want one of %q", q.name, got.WaitsFor, want)
	}

	want := shownLimits{
		got.WaitsFor, len(q.existing()), q.inForce().shown(), q.limits.caps.shown(),
		shownTime(q.overrideUntil), shownTime(q.pausedUntil), shownTime(q.heldUntil),
	}
	if fmt.Sprint(got) != fmt.Sprint(want) {
		p.Fatalf("%s shows %+v, want %+v", q.name, got, want)
	}
}

func (p *pair) compareJobWaits(j *queue.Job, w *modelJob) {
	if want := p.model.jobWaitsFor(w); string(j.WaitsFor) != want {
		p.Fatalf("job %s waits for %q, want %q", j.ID, j.WaitsFor, want)
	}
	if want := cmp.Or(w.predecessor, &modelJob{}).id; j.Predecessor != want {
		p.Fatalf("job %s succeeds %s, want %s", j.ID, j.Predecessor, want)
	}
}
