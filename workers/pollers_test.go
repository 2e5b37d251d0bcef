package workers

import (
	"testing"
	"time"
)

func TestPollsMayBeMissingAfterAStartAnOutageOrAStall(t *testing.T) {
	t.Parallel()
	ps, now := pollers{byName: map[pollerKey]*Poller{}}, time.Unix(1000, 0)
	for _, step := range []struct {
		after      time.Duration
		takesPolls bool
		misses     bool
	}{{0, true, true}, {time.Second, true, false}, {time.Second, false, true}, {stalledFrom, true, true}} {
		now = now.Add(step.after)
		if ps.look(now, nil, step.takesPolls); ps.missedAt.Equal(now) != step.misses {
			t.Errorf("%+v", step)
		}
	}
}

func TestANewReleaseDoesNotHideAnOldOneOfTheSameName(t *testing.T) {
	t.Parallel()
	ps := pollers{byName: map[pollerKey]*Poller{}}
	for _, release := range []string{"old", "new", "new"} {
		ps.begin(Poll{Worker: "pod", Release: release}, time.Now())
	}
	if all := ps.list(); len(all) != 2 {
		t.Errorf("%+v", all)
	}
}

// It may rest before its next poll, and a deployment must wait for it.
func TestAWorkerIsRememberedFromTheEndOfALongJob(t *testing.T) {
	t.Parallel()
	ps, now := pollers{byName: map[pollerKey]*Poller{}}, time.Unix(1000, 0)
	ps.end(ps.begin(Poll{Worker: "pod", Release: "old"}, now), now)
	for range 100 {
		now = now.Add(time.Second)
		ps.look(now, map[string]bool{"pod": true}, true)
	}

	if ps.look(now.Add(pollerKept-time.Second), nil, true); len(ps.list()) != 1 {
		t.Error("it is forgotten with its job")
	}
	if ps.look(now.Add(pollerKept), nil, true); len(ps.list()) != 0 {
		t.Error("it is not forgotten")
	}
}
