package doctor

import (
	"strings"
	"testing"

	"pogod/server/api"
	"pogod/server/config"
)

func TestMemoryIsComparedWithTheSettings(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		mib, payloadMiB, pages, keys int
		warns                        bool
		says                         string
	}{
		{256, 15, 0, 0, false, "may use 256 MiB, and needs at least 244 MiB (jobs of up to 15 MiB)"},
		{128, 15, 0, 0, true, "Linux may kill it"},
		{128, 1, 0, 0, false, "76 MiB"},
		{256, 15, 4, 0, true, "4 PHP processes"},
		{256, 1, 0, 1_000_000, true, "1000000 locks and values"},
	} {
		cfg := &config.Config{Web: config.Web{Enabled: true, Processes: c.pages}}
		cfg.Queue.Declared = []config.Queue{{MaxPayloadBytes: 100}, {MaxPayloadBytes: c.payloadMiB << 20}}
		st := &api.Status{KV: &api.KVStatus{Values: api.KVSize{Keys: uint64(c.keys)}}}
		st.Node.Memory.Limit = int64(c.mib) << 20

		got := ofMemory(cfg, st, true)
		if (got.Level == api.Warning) != c.warns || !strings.Contains(got.Text, c.says) {
			t.Errorf("%+v: %+v", c, got)
		}
	}
}

func TestMemoryCountsTheHubAndItsSockets(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		sockets      int
		tls, written bool
		warns        bool
		says         string
	}{
		{2000, false, false, false, "needs at least 131 MiB (jobs of up to 0 MiB, " +
			"64 MiB of events with max_pending_bytes = 16777216, 2000 sockets)"},
		{4000, true, false, true, "4000 sockets"},
		{0, false, true, true, "400 MiB of events"},
	} {
		cfg := &config.Config{}
		cfg.Websocket = config.Websocket{Apps: []config.WebsocketApp{{}}, MaxPendingBytes: 100 << 20, PendingChosen: c.written}
		if c.tls {
			cfg.Websocket.TLS.Cert = "cert.pem"
		}
		st := &api.Status{Hub: &api.Hub{Connections: c.sockets}}
		st.Node.Memory.Limit = 256 << 20

		got := ofMemory(cfg, st, true)
		if (got.Level == api.Warning) != c.warns || !strings.Contains(got.Text, c.says) {
			t.Errorf("%+v: %+v", c, got)
		}
	}
}

func TestMemoryCountsTheRunningHubItsPeersAndTheDataFile(t *testing.T) {
	t.Parallel()
	cfg := &config.Config{Websocket: config.Websocket{Apps: []config.WebsocketApp{{}}, MaxPendingBytes: 64 << 20}}
	st := &api.Status{Hub: &api.Hub{MaxPending: 8 << 20}, Storage: api.Storage{FileBytes: 10 << 30}}
	st.Node.Memory.Limit = 256 << 20
	st.Raft.Members = make([]api.Member, 3)

	const want = "360 MiB (jobs of up to 0 MiB, 56 MiB of events with max_pending_bytes = 8388608, " +
		"a data file of 10240 MiB)"
	if got := ofMemory(cfg, st, true); got.Level != api.Warning || !strings.Contains(got.Text, want) {
		t.Errorf("%+v", got)
	}
}

func TestMemoryCountsQueuesAndSubscriptions(t *testing.T) {
	t.Parallel()
	st := &api.Status{Hub: &api.Hub{Subscriptions: 204_800}, Queues: make([]api.Queue, 12_800)}
	st.Node.Memory.Limit = 256 << 20

	const want = "264 MiB (jobs of up to 0 MiB, 204800 subscriptions, 12800 queues)"
	if got := ofMemory(&config.Config{}, st, true); got.Level != api.Warning || !strings.Contains(got.Text, want) {
		t.Errorf("%+v", got)
	}
}
