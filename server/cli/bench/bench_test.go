package bench

import (
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/server/api"
)

func TestVerdict(t *testing.T) {
	t.Parallel()
	// The first member leads, and the callers are on the one without a round trip.
	for name, c := range map[string]struct {
		callMS  float64
		members []Member
		limit   Limit
		reason  string
	}{
		"slow disk":               {40, []Member{{SyncMS: 20, Syncing: 0.97}}, Disk, "a sync takes 20.00 ms"},
		"slow disk, busy machine": {40, []Member{{SyncMS: 20, Syncing: 0.9, Busy: 1}}, Disk, "90%"},
		"fast disk, one caller":   {0.4, []Member{{SyncMS: 0.2, Syncing: 0.4, Busy: 0.3}}, Disk, "0.20 ms"},
		"busy machine":            {1, []Member{{SyncMS: 0.4, Syncing: 0.6, Busy: 0.95}}, Processor, "95% busy"},
		"quota":                   {9, []Member{{SyncMS: 3, Syncing: 0.6, Throttled: 0.9}}, Processor, "quota"},
		"one core of many":        {2, []Member{{SyncMS: 0.1, Busy: 0.1, NodeCores: 1.4}}, Processor, "1.4"},
		"nothing":                 {2, []Member{{SyncMS: 0.1, Busy: 0.1}}, Unknown, "--callers"},
		"far followers": {
			40, []Member{{SyncMS: 1}, {SyncMS: 1, RoundTripMS: 20}, {SyncMS: 1, RoundTripMS: 90}}, Network, "20.00 ms",
		},
		"far leader": {
			60, []Member{{SyncMS: 1, RoundTripMS: 20}, {SyncMS: 1}, {SyncMS: 1, RoundTripMS: 20}}, Network, "40.00 ms",
		},
		"one slow follower": {
			9, []Member{{SyncMS: 4}, {SyncMS: 50, RoundTripMS: 1}, {SyncMS: 3, RoundTripMS: 1}}, Disk, "on a,",
		},
		"one slow, one down": {90, []Member{{SyncMS: 4}, {SyncMS: 50, RoundTripMS: 1}, {}}, Disk, "on b,"},
		"no leader":          {1, []Member{{}, {SyncMS: 1}, {SyncMS: 1}}, Unknown, "no figures"},
		"no majority":        {1, []Member{{SyncMS: 1}, {}, {}}, Unknown, "no figures"},
	} {
		for i := range c.members {
			m := &c.members[i]
			m.ID, m.Leader, m.Voter, m.Measured = "abc"[i:i+1], i == 0, true, m.SyncMS > 0
			m.Self = m.Measured && m.RoundTripMS == 0
		}
		if v := judge(c.callMS, c.members); v.Limit != c.limit || !strings.Contains(v.Reason, c.reason) {
			t.Errorf("%s: %+v", name, v)
		}
	}
}

func TestQuantiles(t *testing.T) {
	t.Parallel()
	var h histogram
	if got := h.summary(); got != (Times{}) {
		t.Errorf("empty: %+v", got)
	}

	for i := range time.Duration(1000) {
		h.add((i + 1) * time.Millisecond)
	}
	got := h.summary()
	if got.Count != 1000 || got.MedianMS < 500 || got.MedianMS > 505 || got.P99MS < 990 || got.LongestMS != 1000 {
		t.Errorf("%+v", got)
	}
}

func TestRoundsAddUpWithoutMembersThatRestartOrDoNotReport(t *testing.T) {
	t.Parallel()
	at := func(s float64) []api.NodeView {
		u := &api.Usage{Seconds: s, Syncs: uint64(s) * 125, SyncSeconds: s / 4}
		u.Cores, u.BusySeconds, u.NodeSeconds = 4, s, s
		return []api.NodeView{
			{Member: api.Member{ID: "up"}, Report: &api.Report{Usage: u}},
			{Member: api.Member{ID: "restarted"}, Report: &api.Report{Usage: u, StartedAt: time.Unix(int64(s), 0)}},
			{Member: api.Member{ID: "old"}, Report: &api.Report{}},
			{Member: api.Member{ID: "down"}},
		}
	}

	var used tally
	used.add(at(1), at(2))
	used.add(at(5), at(8))
	up := Member{ID: "up", Measured: true, SyncMS: 2, Syncing: 0.25, Cores: 4, Busy: 0.25, NodeCores: 1}
	if got := used.members(nil); !slices.Equal(got, []Member{up, {ID: "restarted"}, {ID: "old"}, {ID: "down"}}) {
		t.Errorf("%+v", got)
	}
}
