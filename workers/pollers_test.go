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
