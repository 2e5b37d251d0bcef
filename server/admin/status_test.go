package admin

import (
	"context"
	"encoding/json"
	"errors"
	"os"
	"strings"
	"testing"
	"time"

	"pogod/server/api"
)

var some = func(_ context.Context, o api.StatusOptions) (*api.Status, error) {
	at := time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
	age, offset := int64(12), 600_000.5
	st := &api.Status{
		Read: api.Read{Node: "n1", Consistent: o.Consistent, AppliedIndex: 9, AgeMS: &age},
		Node: api.Node{
			ID: "n1", Name: "node1", Role: "leader", Mode: "development", Version: "0.1.0", StartedAt: at, PID: 7,
			DataDir: "/srv/.pogod", CertificateExpiresAt: &at,
			Certificates: []api.Certificate{{Of: "[web] tls", ExpiresAt: at, ValidFrom: at.AddDate(0, 0, -6)}},
		},
		Raft: api.Raft{
			State: "Leader", Leader: "n1", Term: 2, CommitIndex: 9, AppliedIndex: 9, CommittedIndex: 8,
			FeatureLevel: 1, KnownLevel: 2,
			Members: []api.Member{
				{ID: "n1", Address: "10.0.0.1:8083", Voter: true, Leader: true, Self: true, Up: true, AppliedIndex: 9},
				{
					ID: "n2", Name: "node2", Address: "10.0.0.2:8083", Up: true, LastHeardAt: &at, AppliedIndex: 7,
					Lag: 2, RoundTripMS: 0.25,
				},
			},
		},
		Clock: api.Clock{Time: &at, Median: &at, AheadMS: 1500, Nodes: []api.NodeClock{
			{Node: "n1", Self: true, Voter: true, OffsetMS: &offset, AgeMS: new(int64)}, {Node: "n2"},
		}},
		Defined:  api.Definitions{Hash: "ab", Own: "cd", Differ: true},
		Unserved: []string{"default"},

		RemoteWorkers: api.RemoteWorkerList{RemoteCounts: api.RemoteCounts{Total: 5, Running: 3, Jobs: 4}},

		Queues: []api.Queue{
			{Queue: "mail", Ready: true, Pending: 1, MaxPayloadBytes: 1 << 20, OldestPendingAt: &at, WaitingSince: &at},
			{Queue: "default"},
		},
		Workers: []api.Worker{{Name: "default", Script: "/srv/queue-worker.php", Processes: 2, Waiting: 1, Running: 1}},
		Times: []api.JobTimes{{
			Worker: "default", Wait: api.Times{
				Count: 2, TotalSeconds: 1.5,
				Buckets: []api.TimeBucket{{Seconds: 1, Count: 1}, {Seconds: 5, Count: 2}},
			},
			Run: api.Times{
				Count: 3, TotalSeconds: 30,
				Buckets: []api.TimeBucket{{Seconds: 1, Count: 0}, {Seconds: 5, Count: 1}},
			},
		}},
		Schedules: []api.Schedule{
			{
				Name: "report", Cron: "0 9 * * *", Timezone: "Europe/Lisbon", Queue: "mail", NextAt: &at,
				Uncomputable: "no zone",
				Refused:      "queue mail is full", Fired: 5, Missed: 2, LastSlot: &at, LastFiredAt: &at, LastJob: "1-2",
				LateMS: 1500, LastMissed: &at, MissedReason: "late",
			},
			{
				Name: "tick", Every: "1m0s", Queue: "default", Paused: true, Skipped: 4, Failed: 3, FailingSince: &at,
				LastRun: &api.Run{
					Slot: &at, Job: "1-3", Outcome: "failed", StartedAt: &at, EndedAt: &at,
					DurationMS: 250,
				},
			},
		},
		Pools: []api.Pool{{
			Name: "default", Script: "/srv/dispatch-worker.php", Processes: 2, Waiting: 1, Running: 1, Queued: 3,
			Done: 4, Failed: 5, TimedOut: 6, Cancelled: 7, WaitMS: 0.5, RunMS: 1.5,
		}},
		Web: api.Web{
			Mode: "worker", Script: "/srv/worker.php", Processes: 4, Ready: 3, Busy: 2, Waiting: 1, Requests: 100,
			Restarts: 5, Crashes: 6, FailedStarts: 7,
			LastError: "PHP Parse error", LastErrorAt: &at,
		},
		KV: &api.KVStatus{
			Locks: api.KVSize{Keys: 2, Bytes: 90}, Values: api.KVSize{Keys: 3, Bytes: 400},
			Capacity: api.KVSize{Keys: 1000, Bytes: 1 << 20}, Waiters: 4,
			Totals: api.KVTotals{Acquired: 50, Contended: 6, Expired: 7, Orphaned: 8, Forced: 9, Full: 10},
		},
		Hub: &api.Hub{Listen: "127.0.0.1:8081", Connections: 3, Channels: 2, Messages: 9, SlowClosed: 1, Pending: 77},
		PHP: api.PHP{
			Version: "8.4.16", Hosts: []api.Host{
				{
					Name: "worker/default", Processes: 2, Ready: 1, StartedAt: &at,
					Running: []api.Process{{PID: 8, State: "ready"}},
				},
			},
		},
		Storage: api.Storage{
			FileBytes: 1, LogFirstIndex: 1, LogLastIndex: 9, StreamsSent: 3, StreamsReceived: 1,
			Streams: []api.Stream{{Node: "c", Sending: true, Bytes: 5, Total: 9}},
			Scrub:   api.Scrub{Runs: 2, Bytes: 77, LastEndAt: &at},
		},
		Build: api.Build{
			Version: "0.1.0", Go: "go1.26.0", PHP: true, Revision: "abc",
			Formats: api.Formats{Data: 2, Log: 1, Backup: 1, FeatureLevel: 2},
		},
	}
	if o.Hash {
		st.Storage.StateHash, st.Storage.StateHashIndex = "abcd", 9
	}
	return st, nil
}

func TestNotReady(t *testing.T) {
	t.Parallel()
	s := serve(t,
		&fake{
			ready: errors.New("no leader since 4s"),
			status: func(context.Context, api.StatusOptions) (*api.Status, error) {
				return nil, errors.New("the file is closed")
			},
		})
	r, body := send(t, s, get("/readyz"))
	want := `{"detail":"no leader since 4s","ready":false,"reason":"no leader since 4s","status":503,` +
		`"title":"Service Unavailable","type":"about:blank"}`
	if r.StatusCode != 503 || body != want {
		t.Error(r.StatusCode, body)
	}

	r, body = send(t, s, get("/status"))
	if r.StatusCode != 503 || !strings.Contains(body, `"detail":"the file is closed"`) {
		t.Error(r.StatusCode, body)
	}

	r, body = send(t, s, get("/status?consistent=1"))
	if r.StatusCode != 503 || !strings.Contains(body, "is not available (the file is closed): try again") {
		t.Error(r.StatusCode, body)
	}
	if r, _ := send(t, s, get("/healthz")); r.StatusCode != 200 {
		t.Error(r.StatusCode)
	}
}

// TestDocument holds every key of the document.
func TestDocument(t *testing.T) {
	t.Parallel()
	st, err := some(t.Context(), api.StatusOptions{Hash: true})
	if err != nil {
		t.Fatal(err)
	}
	got, err := json.MarshalIndent(st, "", "  ")
	if err != nil {
		t.Fatal(err)
	}
	const golden = "testdata/status.json"
	if os.Getenv("UPDATE_GOLDEN") != "" {
		if err := os.WriteFile(golden, append(got, '\n'), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(golden)
	if err != nil {
		t.Fatal(err)
	}
	if string(got)+"\n" != string(want) {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
	if st.Workers[0].Queues != nil {
		t.Error("the caller's document was changed")
	}
	empty, err := json.Marshal(api.Status{})
	if err != nil ||
		strings.Contains(strings.NewReplacer(`_at":null`, "", `"age_ms":null`, "", `"time":null,"median":null`,
			"", `"hub":null`, "", `"kv":null`, "", `"comparison":null`, "",
			`"backup":null`, "").Replace(string(empty)), "null") {
		t.Errorf("%s %v", empty, err)
	}
	if strings.Contains(string(empty), "state_hash") {
		t.Errorf("a hash that was not asked for: %s", empty)
	}
	var back api.Status
	if err := json.Unmarshal(got, &back); err != nil || back.Queues[0].OldestPendingAt.Year() != 2026 {
		t.Error(err)
	}
}
