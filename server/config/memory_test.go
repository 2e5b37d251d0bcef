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
		{limit: 4096, hasHub: true, pending: 64, tasks: 2823, fits: true},
		{limit: 256, hasHub: true, pending: 15, tasks: 90, fits: true},
		{limit: 256, tasks: 135, fits: true},
		{limit: 80, hasHub: true, pending: 4, tasks: 16},
		{limit: 256, written: 64, hasHub: true, pending: 64, tasks: 16},
	} {
		cfg := &Config{Websocket: Websocket{MaxPendingBytes: 64 << 20, MaxEventBytes: 1, PendingChosen: c.written > 0}}
		cfg.Queue.Declared = []Queue{{MaxPayloadBytes: 1 << 20}}
		if c.hasHub {
			cfg.Websocket.Apps = []WebsocketApp{{}}
		}

		s := cfg.MemoryShares(c.limit<<20, true, 0)
		if s.Pending>>20 != c.pending || s.Tasks>>20 != c.tasks || (s.Needed <= c.limit<<20) != c.fits {
			t.Errorf("%+v: %+v", c, s)
		}
	}
}
