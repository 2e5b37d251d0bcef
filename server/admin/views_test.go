package admin

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"pogod/cron"
	"pogod/queue"
	"pogod/server/admin/admintest"
	"pogod/server/api"
	"pogod/server/call"
)

func (c *complete) Unserved() []string { return nil }

func (c *complete) QueuesSeen(context.Context) ([]api.Queue, error) {
	return sample[[]api.Queue](c), c.err
}

func (c *complete) Seen() ([]cron.Status, error)         { return sample[[]cron.Status](c), c.err }
func (c *complete) Nodes(context.Context) []api.NodeView { return sample[[]api.NodeView](c) }
func (c *complete) Findings() []api.Finding {
	return sample[[]api.Finding](c)
}
func (c *complete) Apps() api.AppList { return sample[api.AppList](c) }

func (c *complete) Channels(app, _ string, _ int) (api.ChannelList, bool) {
	return sample[api.ChannelList](c), app == "shop"
}

func (c *complete) Upcoming(context.Context, time.Time, time.Duration, int) ([]api.UpcomingSlots, error) {
	return sample[[]api.UpcomingSlots](c), c.err
}

// viewed is a node with the queues Q00 to Q29, of which Qn has n ready jobs, and with three members.
type viewed struct {
	*complete
	shared   call.Views
	paused   atomic.Bool // Q01 is; the even ones always are
	readings atomic.Int64
}

func newViewed() *viewed { return &viewed{complete: newComplete(false, nil)} }

func (v *viewed) Shared() *call.Views { return &v.shared }

func (v *viewed) Pause(context.Context, string) error {
	v.paused.Store(true)
	return nil
}

func (v *viewed) Queues(ctx context.Context) ([]api.Queue, error) { return v.QueuesSeen(ctx) }

func (v *viewed) QueuesSeen(context.Context) (all []api.Queue, _ error) {
	v.readings.Add(1)
	for i := range 30 {
		all = append(all, api.Queue{
			Queue: fmt.Sprintf("Q%02d", i), Pending: uint64(i), Paused: i%2 == 0 || i == 1 && v.paused.Load(),
			WaitingSince: new(time.Unix(int64(i), 0).UTC()), WaitsFor: queue.ForRate,
		})
	}
	all[3].Failed, all[4].Delayed, all[5].Reserved, all[6].Completed = 400, 300, 200, 1000
	return all, nil
}

func (v *viewed) Seen() ([]cron.Status, error) {
	return []cron.Status{
		{Name: "old", Paused: true}, {Name: "report", FailingSince: time.Now()}, {Name: "late", Unfilled: time.Now()},
	}, nil
}

func (v *viewed) Nodes(context.Context) []api.NodeView {
	return []api.NodeView{
		{
			Member: api.Member{Name: "ant", Up: true, Leader: true},
			Report: &api.Report{Processes: api.Processes{Total: 4, Running: 3}},
		},
		{Member: api.Member{Name: "bee", Up: true}},
		{Member: api.Member{ID: "0c"}},
	}
}

func TestOverviewSumsUp(t *testing.T) {
	t.Parallel()
	_, body := send(t, serve(t, newViewed()), get(api.GetOverview.Path))
	for _, want := range []string{
		`"jobs":{"ready":435,"delayed":300,"reserved":200,"failed":400,"completed":1000}`,
		`"queues":{"total":30,"paused":["Q00",`, `"Q18"],"paused_total":15,`,
		`"limited":[{"queue":"Q01","waits_for":"rate"},{"queue":"Q03",`,
		`"Q19","waits_for":"rate"}],"limited_total":15,`,
		`"oldest":{"queue":"Q01","since":"1970-01-01T00:00:01Z","waits_for":"rate"},"unserved":[],"notes":[]`,
		`"nodes":{"total":3,"down":["0c"],"silent":["bee"],"leader":"ant"}`,
		`"schedules":{"total":3,"paused":1,"failing":["report"],"failing_total":1,` +
			`"paused_names":["old"],"missed":["late"]}`,
		`"processes":{"total":4,"running":3}`,
	} {
		if !strings.Contains(body, want) {
			t.Errorf("no %s in %s", want, body)
		}
	}
}

func TestLimitZeroListsAllQueues(t *testing.T) {
	t.Parallel()
	s := serve(t, newViewed())
	_, whole := send(t, s, get(api.ListQueues.Path))
	r, body := send(t, s, get(api.ListQueues.Path+"?limit=0"))
	if r.StatusCode != 200 || body != whole || !strings.Contains(body, `"Q29"`) {
		t.Errorf("%d %s, want %s", r.StatusCode, body, whole)
	}
}

func TestPagesOfQueues(t *testing.T) {
	t.Parallel()
	s := serve(t, newViewed())
	for query, want := range map[string]string{
		"limit=2":                            "[Q00 Q01] of 30",
		"limit=2&offset=29":                  "[Q29] of 30",
		"limit=2&offset=30":                  "[] of 30",
		"limit=4&order=load":                 "[Q03 Q04 Q05 Q29] of 30",
		"limit=2&order=load&match=+q1+":      "[Q19 Q18] of 10",
		"limit=2&order=load&match=&offset=1": "[Q04 Q05] of 30",
		"order=load&match=5":                 "[Q05 Q25 Q15] of 3",
		"offset=28":                          "[Q28 Q29] of 30",
	} {
		var doc api.QueueList
		_, body := send(t, s, get(api.ListQueues.Path+"?"+query))
		if err := json.Unmarshal([]byte(body), &doc); err != nil || doc.Queues == nil {
			t.Fatalf("%s: %s", query, body)
		}
		var names []string
		for _, q := range doc.Queues {
			names = append(names, q.Queue)
		}
		if got := fmt.Sprint(names, " of ", *doc.Total); got != want {
			t.Errorf("%s: %s, want %s", query, got, want)
		}
	}
}

func TestViewsRefuse(t *testing.T) {
	t.Parallel()
	s := serve(t, newViewed())
	for path, want := range map[string]string{
		api.ListQueues.Path + "?offset=-1":  "offset must be a number from 0 on",
		api.ListQueues.Path + "?limit=1001": "limit must be a number from 1 to 1000",
		api.ListQueues.Path + "?order=size": "order must be name, configured, load or wait",
		api.ListQueues.Path + "?match=" + strings.Repeat("x",
			257): "match must be a part of a name, of at most 256 bytes",
		api.ListApps.Path + "/other/channels": "app other: no [[websocket.app]] has this id",
	} {
		if r, body := send(t, s, get(path)); r.StatusCode/100 != 4 || !strings.Contains(body, want) {
			t.Errorf("%s: %d %s", path, r.StatusCode, body)
		}
	}
}

// It does not run in parallel, because the changes of other tests would count too.
func TestViewsAreSharedUntilAChange(t *testing.T) {
	node := newViewed()
	port, socket := serve(t, node), serve(t, node)
	paths := []string{
		api.GetOverview.Path, api.ListQueues.Path + "?limit=2", api.ListFindings.Path,
		api.GetOverview.Path + "?pretty",
	}

	begin := time.Now()
	for _, path := range slices.Repeat(paths, 5) {
		if r, body := send(t, port, get(path)); r.StatusCode != 200 || !json.Valid([]byte(body)) {
			t.Fatal(path, r.StatusCode, body)
		}
	}
	if n := node.readings.Load(); n > 1+int64(time.Since(begin)/time.Second) {
		t.Errorf("the queues were read %d times in %s", n, time.Since(begin))
	}

	send(t, socket, request("POST", admintest.QueuePath("Q01", "pause"), asJSON, ""))
	if _, body := send(t, port, get(api.GetOverview.Path+"?pretty")); !strings.Contains(body, `"paused_total": 16`) {
		t.Errorf("after a pause: %s", body)
	}
	if _, body := send(t, port, get(paths[1])); strings.Count(body, `"paused":true`) != 2 {
		t.Errorf("after a pause: %s", body)
	}
}
