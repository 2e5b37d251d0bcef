package queue_test

import (
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"time"

	"pogod/queue"
)

// mayReserve is how many jobs the leader would ask for now.
func (m *machine) mayReserve(name string) uint64 {
	if gate := m.state.Table().Gate(name); gate != nil {
		return gate.Ready(m.now, 0)
	}
	return m.state.Table().Ready(name)
}

// opensAt is when the leader would look at a queue again.
func (m *machine) opensAt(name string) int64 {
	if gate := m.state.Table().Gate(name); gate != nil {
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

func (m *machine) shown(name string) (s shownLimits) {
	m.t.Helper()
	all, err := m.client().Seen(name)
	m.ok(err)
	m.recode(all[0].Status(true), &s)
	return s
}

func (m *machine) recode(from, to any) {
	m.t.Helper()
	encoded, err := json.Marshal(from)
	m.ok(err)
	m.ok(json.Unmarshal(encoded, to))
}

// compareGate compares what the leader is told.
func (p *pair) compareGate(q *modelQueue) {
	promised, ready, open := p.m.mayReserve(q.name), uint64(len(p.model.in(q, isReady))), p.model.next(q) != nil
	unlimited := p.m.state.Table().Gate(q.name) == nil
	if promised > 0 != open || promised > ready || open && unlimited && promised != ready {
		p.Fatalf("%s promises %d of %d jobs; a Reserve finds one: %v", q.name, promised, ready, open)
	}
	if got, want := p.m.opensAt(q.name), p.model.opensAt(q); !open && got != want {
		p.Fatalf("at %d, %s says that it opens at %d, want %d", p.m.now, q.name, got, want)
	}
}

// compareWaits compares what users are told.
func (p *pair) compareWaits(q *modelQueue) {
	got := p.m.shown(q.name)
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
}
