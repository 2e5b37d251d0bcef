package supervisors

import (
	"fmt"
	"strings"
	"testing"

	"pogod/internal/lists"
	"pogod/server/api"
)

func TestWhichSupervisorsAreSilent(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	beats := func(name string, hasStopped bool) func() {
		return func() {
			w.beats++
			if _, err := w.follower.Beat(t.Context(),
				&api.Beat{Supervisor: name, Number: w.beats, Stopped: hasStopped}); err != nil {
				t.Fatal(err)
			}
		}
	}
	finds := func(want string) {
		t.Helper()
		got := lists.Map(w.leader.Silent(), func(s Silence) string {
			return fmt.Sprint(s.Supervisor, " ", s.IsCertain)
		})
		if strings.Join(got, ", ") != want {
			t.Errorf("%q, want %q", got, want)
		}
	}

	const stopped, crashed, successor = "a/work-00000001-60s", "b/work-00000002-60s", "b/work-00000003-60s"
	w.pass(20, beats(pod, false), beats(stopped, false), beats(crashed, false))
	finds("")
	w.pass(1, beats(stopped, true))
	w.pass(20, beats(successor, false))
	finds(pod + " true")

	w.term++
	w.pass(1, beats(successor, false))
	finds(pod + " false")
	w.pass(15, beats(successor, false))
	finds(pod + " true")
	w.pass(600, beats(successor, false))
	finds(pod + " true")
	w.isOut = true
	w.pass(2)
	w.isOut = false
	w.pass(15, beats(successor, false))
	finds(pod + " true") // an outage does not end it
	w.pass(6, beats(successor, false), beats(pod, false))
	finds("")

	w.pass(30, beats(successor, false), func() { w.follower.Heard(pod + "/1:7") })
	finds(pod + " true") // it is frozen, and its worker is not
	for _, s := range w.leader.List() {
		if s.Silent != (s.Name == pod) {
			t.Errorf("the list has %+v", s)
		}
	}
	w.pass(6, beats(successor, false), beats(pod, false))
	finds("")

	// One stops during an outage, in which the other node hears nothing.
	w.isOut, w.isSilent = true, true
	w.beats++
	if _, err := w.follower.Beat(t.Context(), &api.Beat{Supervisor: pod, Number: w.beats, Stopped: true}); err == nil {
		t.Error("a node that is out of touch answers a beat")
	}
	w.pass(60)
	w.isOut, w.isSilent = false, false
	w.pass(20, beats(successor, false))
	finds("")

	w.pass(int(missedFor.Seconds()))
	finds("")
}
