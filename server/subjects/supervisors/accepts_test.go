package supervisors

import (
	"context"
	"slices"
	"testing"

	"pogod/server/api"
)

// wantAccepting sends the follower a consistent beat, in which the processes 1 and 3 are stopping.
func (w *world) wantAccepting(when string, want ...uint64) {
	w.t.Helper()
	w.beats++
	running := []api.BeatProcess{{Number: 1, Stopping: true}, {Number: 2}, {Number: 3, Stopping: true}}
	beat := api.Beat{Supervisor: pod, Number: w.beats, Consistent: true, Commands: []api.BeatCommand{{Running: running}}}
	if a, err := w.follower.Beat(w.t.Context(), &beat); err != nil || !slices.Equal(a.Accepting, want) {
		w.t.Errorf("%s, %v may be accepting (%v), want %v", when, a.Accepting, err, want)
	}
}

func TestAnAnswerNamesAStoppingProcessWhileItAccepts(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	for name, node := range map[string]*Registry{"the node of the beat": w.follower, "another node": w.leader} {
		defer node.BeginAccept(pod + "/2:8")()
		defer node.BeginAccept("other/work-0000002b-60s/3:9")()
		end := node.BeginAccept(pod + "/1:7")
		w.wantAccepting("during an accept at "+name, 1)
		end()
		w.wantAccepting("after an accept at " + name)
	}
}

func TestASilentMemberMayHaveAnyAccept(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.isSilent = true
	w.wantAccepting("beside a silent member", 1, 3)
}

func TestAnAcceptThatEndsDuringTheReadIsNamed(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	end := w.follower.BeginAccept(pod + "/1:7")
	w.follower.cfg.CatchUp = func(context.Context) error { end(); return nil }
	w.wantAccepting("although the read may lack its job", 1)
}
