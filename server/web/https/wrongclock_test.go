package https

import (
	"testing"
	"time"
)

func TestReloadUnderAWrongClockKeepsThePauses(t *testing.T) {
	t.Parallel()
	cfg, pass := testConfig(t)
	k := New(cfg)
	pass(2 * time.Hour)
	k.Reloaded()
	pass(-2 * time.Hour)

	orders := 0
	for range 60 {
		if k.newRequest(cfg.Settings(), "shop.test").run(t.Context()) == nil {
			orders++
		}
		pass(time.Minute)
	}
	if orders > 6 {
		t.Errorf("%d failed orders in an hour, after one reload", orders)
	}
}
