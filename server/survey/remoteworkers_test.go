package survey

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"pogod/queue"
	"pogod/server/api"
	"pogod/server/cluster"
	"pogod/workers"
)

func TestAWorkerOfSeveralNodesIsListedOnce(t *testing.T) {
	t.Parallel()
	seen := polls{Last: []lastPoll{
		{"pod", []string{"high"}, 3000, "1"}, {"pod", []string{"low"}, 1000, "2"}, {"pod", []string{"high"}, 2000, "1"},
	}}
	held := []queue.Delivery{{Worker: "remote/pod", Queue: "mail"}}
	for i := range 100 {
		held = append(held, queue.Delivery{Worker: "remote/shared", Queue: fmt.Sprint("q", i)})
	}

	list := joinByName(seen, held, time.Unix(10, 0))
	if list.RemoteCounts != (api.RemoteCounts{Total: 2, Running: 2, Jobs: 101}) {
		t.Fatalf("%+v", list)
	}
	if w := list.Workers[0]; fmt.Sprint(w.Queues) != "[high low mail]" || w.PolledAt.Unix() != 9 || w.Release != "2" {
		t.Errorf("%+v", w)
	}
	if w := list.Workers[1]; len(w.Jobs) != mostJobs || len(w.Queues) != mostQueues || w.PolledAt != nil {
		t.Errorf("%+v", w)
	}
}

func TestManyPollsFitAnAnswer(t *testing.T) {
	t.Parallel()
	pollers := make([]workers.Poller, 1000)
	for i := range pollers {
		pollers[i] = workers.Poller{Name: fmt.Sprint(strings.Repeat("<", 120), i), SeenAt: time.Unix(1, 0)}
	}

	found := finding{Polls: pollsOf(append(pollers, workers.Poller{Name: "waits", Waiting: true}))}
	text, _ := json.Marshal(found)
	if len(text) > cluster.MaxReport || !found.Polls.Incomplete || found.Polls.Last[0].Worker != "waits" {
		t.Errorf("%d bytes: %.200s", len(text), text)
	}
}

// pair is a cluster of this node and one other.
type pair struct {
	Cluster
	other string
}

func (p pair) Members() []cluster.Member {
	return []cluster.Member{{ID: "self", Self: true, Up: true}, {ID: p.other, Up: p.other != "down"}}
}

func TestRemoteWorkersAreListedWithoutAMember(t *testing.T) {
	t.Parallel()
	inquire := func(ctx context.Context, node string, _ []byte) ([]byte, error) {
		if node == "older" {
			return []byte("{}"), nil
		}
		<-ctx.Done()
		return nil, ctx.Err()
	}

	synctest.Test(t, func(t *testing.T) {
		for other, incomplete := range map[string]bool{"older": false, "down": false, "frozen": true} {
			remote := RemoteWorkers{
				Members: Inquiries{
					Members: &Members{ID: "self", Cluster: pair{other: other}}, Inquire: inquire,
					Pollers:  func() []workers.Poller { return []workers.Poller{{Name: "pod", Waiting: true}} },
					Coverage: func() workers.Coverage { return workers.Coverage{} },
				},
				Deliveries: func() []queue.Delivery { return nil },
			}

			began := time.Now()
			for range 3 { // they share one round of questions
				list, err := remote.List(t.Context())
				if err != nil || list.Total != 1 || list.Incomplete != incomplete || time.Since(began) > reportWithin {
					t.Errorf("%s: %+v, %v after %s", other, list, err, time.Since(began))
				}
			}
		}
	})
}
