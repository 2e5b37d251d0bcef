package supervisors

import (
	"testing"
	"testing/synctest"
	"time"

	"pogod/server/api"
)

func TestAConsistentAnswerHasTheJobOfAnAcceptThatWasUnderWay(t *testing.T) {
	t.Parallel()
	for _, where := range []string{"at the node of the beat", "at another node"} {
		t.Run(where, func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				w := newWorld(t)
				node := w.follower
				if where == "at another node" {
					node = w.leader
				}
				defer node.BeginAccept(pod + "/2:8")() // of a process that goes on
				end := node.BeginAccept(pod + "/1:7")

				running := []api.BeatProcess{{Number: 1, Stopping: true}, {Number: 2}}
				w.beat(nil, running...)
				answered := make(chan api.BeatAnswer, 1)
				go func() {
					beat := api.Beat{Supervisor: pod, Number: 2, Consistent: true, Commands: []api.BeatCommand{{Running: running}}}
					a, _ := w.follower.Beat(t.Context(), &beat)
					answered <- a
				}()
				synctest.Wait()

				w.give(pod+"/1:7", time.Minute)
				end()
				w.clock.Advance(askAgainAfter)
				if a := <-answered; len(a.Jobs) != 1 {
					t.Errorf("the answer has the jobs %v, want that of process 1", a.Jobs)
				}
			})
		})
	}
}
