package config

import "testing"

func TestSharesFitIntoTheLimitUnlessAKeySaysOtherwise(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		limit, written int64 // MiB
		hasHub         bool
		pending, tasks int64 // likewise
		fits           bool
	}{
		{limit: 4096, hasHub: true, pending: 64, tasks: 2759, fits: true},
		{limit: 256, hasHub: true, pending: 15, tasks: 75, fits: true},
		{limit: 256, tasks: 135, fits: true},
		{limit: 80, hasHub: true, pending: 4, tasks: 16},
		{limit: 256, written: 64, hasHub: true, pending: 64, tasks: 16},
	} {
		cfg := &Config{Websocket: Websocket{MaxPendingBytes: 64 << 20, MaxEventBytes: 1, PendingChosen: c.written > 0}}
		cfg.Queue.Declared = []Queue{{MaxPayloadBytes: 1 << 20}}
		if c.hasHub {
			cfg.Websocket.Apps = []WebsocketApp{{}}
		}

		pending := cfg.PendingWithin(c.limit<<20, true)
		s := cfg.MemoryShares(MemoryUse{Limit: c.limit << 20, HasPHP: true, Pending: pending})
		if pending>>20 != c.pending || s.Tasks>>20 != c.tasks || (s.Needed <= c.limit<<20) != c.fits {
			t.Errorf("%+v: %+v", c, s)
		}
	}
}

func TestSharesFollowWhatTheNodeRuns(t *testing.T) {
	t.Parallel()
	const mib = 1 << 20
	for name, c := range map[string]struct {
		use                            MemoryUse
		hub, outgoing, reserved, tasks int64 // MiB
	}{
		"a large member":  {MemoryUse{Limit: 4160 * mib, InCluster: true, Pending: 64 * mib}, 384, 32, 384, 2688},
		"a small member":  {MemoryUse{Limit: 256 * mib, InCluster: true, Pending: 16 * mib}, 96, 8, 96, 48},
		"without a hub":   {MemoryUse{Limit: 256 * mib, InCluster: true}, 0, 8, 0, 144},
		"added processes": {MemoryUse{Limit: 256 * mib, Added: 100 * mib}, 0, 8, 0, 44},
		"a small key":     {MemoryUse{Limit: 4160 * mib, InCluster: true, Pending: mib}, 69, 32, 69, 3003},
		"a huge key":      {MemoryUse{Limit: 4160 * mib, Pending: 4096 * mib}, 16384, 32, 2048, 16},
	} {
		s := new(Config).MemoryShares(c.use)
		if s.Hub != c.hub*mib || s.Outgoing != c.outgoing*mib || s.Reserved != c.reserved*mib || s.Tasks != c.tasks*mib {
			t.Errorf("%s: %+v", name, s)
		}
	}
}
