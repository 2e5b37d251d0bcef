package admin

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"pogod/internal/lists"
	"pogod/server/api"
)

func (c *complete) RemoteWorkers(context.Context) (*api.RemoteWorkerList, error) {
	return new(sample[api.RemoteWorkerList](c)), nil
}

func (v *viewed) RemoteWorkers(context.Context) (*api.RemoteWorkerList, error) {
	all := &api.RemoteWorkerList{}
	all.Add(api.RemoteWorker{Name: "Mac", Queues: []string{"mail"}})
	all.Add(api.RemoteWorker{Name: "pod-1", Queues: []string{"sms", "mail"}, JobCount: 3})
	all.Add(api.RemoteWorker{Name: "pod-2", Queues: []string{"sms"}, JobCount: 1})
	return all, nil
}

func TestPagesOfRemoteWorkers(t *testing.T) {
	t.Parallel()
	s := serve(t, newViewed())
	for query, want := range map[string]string{
		"":                 "[Mac pod-1 pod-2] {3 2 4}",
		"limit=1&offset=1": "[pod-1] {3 2 4}",
		"offset=9":         "[] {3 2 4}",
		"queue=mail":       "[Mac pod-1] {2 1 3}",
		"match=+mAC":       "[Mac] {1 0 0}",
		"queue=none":       "[] {0 0 0}",
	} {
		var doc api.RemoteWorkerList
		_, body := send(t, s, get(api.ListRemoteWorkers.Path+"?"+query))
		if err := json.Unmarshal([]byte(body), &doc); err != nil || doc.Workers == nil {
			t.Fatalf("%s: %s", query, body)
		}
		names := lists.Map(doc.Workers, func(w api.RemoteWorker) string { return w.Name })
		if got := fmt.Sprint(names, doc.RemoteCounts); got != want {
			t.Errorf("%s: %s, want %s", query, got, want)
		}
	}

	for _, query := range []string{"limit=0", "limit=1001", "offset=-1", "queue=a&queue=b", "worker=a"} {
		if r, body := send(t, s, get(api.ListRemoteWorkers.Path+"?"+query)); r.StatusCode != 400 {
			t.Errorf("%s: %d %s", query, r.StatusCode, body)
		}
	}
}

func TestOnlyARoleSeesRemoteWorkersInTheStatus(t *testing.T) {
	t.Parallel()
	s := serve(t, newComplete(true, nil))
	if _, body := send(t, s, get("/status")); !strings.Contains(body, "lease_ends_at") {
		t.Errorf("with a role: %s", body)
	}

	s.SetAccess(Access{})
	if r, body := send(t, s, get("/status")); r.StatusCode != 200 || strings.Contains(body, "lease_ends_at") {
		t.Errorf("without a role: %d %s", r.StatusCode, body)
	}
}
