package cluster

import (
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"pogod/internal/clock"
	"pogod/internal/datadir"
	"pogod/server/cluster/forming"
	"pogod/server/cluster/identity"
)

func TestWhoIsReplaced(t *testing.T) {
	t.Parallel()
	const now = time.Hour
	s := succession{
		now: now,
		members: []Member{
			{ID: "1", Name: "dead", Address: "dead:1", Voter: true},
			{ID: "2", Name: "alive", Address: "alive:1", Voter: true, Up: true},
			{ID: "3", Name: "worker", Worker: true},
			{ID: "4", Name: "restarting", Address: "restarting:1", Voter: true},
			{ID: "5", Name: "just-met"},
			{ID: "6", Name: "not-met"},
		},
		signs: map[string]signsOfLife{
			"1": {answered: now - goneFor}, "4": {answered: now - goneFor + 1}, "5": {watched: now - goneFor + 1},
		},
	}

	for _, c := range []struct {
		joins identity.Peer
		rival string
		want  string
	}{
		{identity.Peer{Name: "dead"}, "", "[1] <nil>"},
		{identity.Peer{Name: "dead"}, "9", "[1] <nil>"},
		{identity.Peer{Name: "dead"}, "1", `two machines have one name`},
		{identity.Peer{Name: "alive"}, "", "is up at alive:1"},
		{identity.Peer{Name: "restarting"}, "", `gone for 15s. To go on at once, run "pogod cluster leave 4"`},
		{identity.Peer{Name: "just-met"}, "", "may only be restarting"},
		{identity.Peer{Name: "not-met"}, "", "may only be restarting"},
		{identity.Peer{Name: "new", Address: "dead:1"}, "", "leave 1"},
		{identity.Peer{Name: "worker"}, "", "leave 1"},
		{identity.Peer{ID: "5", Name: "just-met"}, "", "[] <nil>"},
		{identity.Peer{Name: "dead", Address: "dead:1", Credential: "pool"}, "", "[] <nil>"},
		{identity.Peer{Address: "restarting:1"}, "", "[4] <nil>"},
		{identity.Peer{Name: "w", Address: "alive:1", Credential: "pool"}, "", "another [cluster] advertise"},
		{identity.Peer{Name: "dead", Address: "alive:1"}, "", "another [cluster] advertise"},
		{identity.Peer{Address: "alive:1"}, "", "node 2 is up"},
	} {
		if got := fmt.Sprint(s.replacedBy(c.joins, []string{c.rival})); !strings.Contains(got, c.want) {
			t.Errorf("%+v with the rival %q: %s", c.joins, c.rival, got)
		}
	}

	s.members = s.members[1:3]
	if old, err := s.replacedBy(identity.Peer{Name: "new"}, nil); old != nil || err != nil {
		t.Errorf("with all voters up: %v, %v", old, err)
	}
}

func TestOpenConnectionIsNoProofOfLife(t *testing.T) {
	t.Parallel()
	s := succession{
		now:     time.Minute,
		members: []Member{{ID: "1", Name: "a", Up: true}, {ID: "2", Name: "self", Self: true}, {ID: "3", Name: "mute"}},
		signs:   map[string]signsOfLife{"1": {answered: time.Minute - time.Second}},
	}
	for _, c := range []struct {
		name    string
		running time.Duration
		want    string
	}{{"a", time.Second, ""}, {"a", 2 * time.Second, "1"}, {"self", 0, "2"}, {"mute", time.Hour, ""}} {
		if got := s.rivalOf(identity.Peer{Name: c.name}, c.running); got != c.want {
			t.Errorf("%+v: %q", c, got)
		}
	}
}

// leaping is the system's clock, with a Mono that the test puts forward.
type leaping struct {
	clock.Clock
	by atomic.Int64
}

func (l *leaping) Mono() time.Duration { return l.Clock.Mono() + time.Duration(l.by.Load()) }

func TestNameIsTakenOverOnlyAfterAWhile(t *testing.T) {
	t.Parallel()
	a, times := newNode(t), &leaping{Clock: clock.System()}
	a.clock = times
	b := newNode(t).join(a.found())
	connected(t, a, b)
	p, began := identity.Peer{ID: datadir.NewID(), Name: "name-of-" + b.id, Address: "127.0.0.1:1"}, time.Now()
	ask := func(rivals ...string) forming.Answer {
		return a.admission.answerCandidate(forming.Question{
			Node: p.ID, Name: p.Name, Running: time.Since(began), Rivals: rivals,
		})
	}
	waits := func(when string) {
		t.Helper()
		_, err := a.admission.admit(t.Context(), p)
		for _, said := range []string{ask().Obstacle, fmt.Sprint(err)} {
			if !strings.Contains(said, "may only be restarting") {
				t.Fatalf("%s: %q", when, said)
			}
		}
	}

	eventually(t, "it is the candidate's rival", func() bool { return ask().Rival == b.id })
	b.Close()
	eventually(t, "it is down", func() bool { return a.Roster.connTo(b.id) == nil })
	waits("at once")

	a.Close()
	times.by.Add(int64(goneFor))
	a.open()
	eventually(t, "it leads", a.Roster.leads)
	waits("after the leader's restart")

	eventually(t, "the voter is gone", func() bool {
		times.by.Add(int64(goneFor))
		return ask().Obstacle == ""
	})
	if got := ask(b.id).Obstacle; !strings.Contains(got, "two machines") {
		t.Errorf("for a candidate whose rival it is: %q", got)
	}
	if _, err := a.admission.admit(t.Context(), p); err != nil || a.hasMember(b.id) {
		t.Errorf("it is not replaced: %v", err)
	}
}
