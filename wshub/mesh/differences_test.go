package mesh

import (
	"strings"
	"testing"

	"pogod/wshub"
)

func TestDifferences(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{})
		for _, x := range []struct {
			change     func(*wshub.App)
			ants, cats string // what each says of the other
		}{
			{
				func(a *wshub.App) { a.ID = "shoe" },
				`cat has no app "shop"; cat has an app "shoe"`, `ant has no app "shoe"`,
			},
			{func(a *wshub.App) { a.Key = "x" }, `cat has another key for "shop"`, `ant has another key`},
			{func(a *wshub.App) { a.Secret = "x" }, `cat has another secret for "shop"`, `ant has another secret`},
			{
				func(a *wshub.App) { a.WebhookURL = "http://x" },
				`cat has a webhook_url for "shop"`, `ant has no webhook_url`,
			},
			{func(a *wshub.App) { a.MaxConnections = 7 }, "", ""},
		} {
			l.cfg.Apps = []wshub.App{testApp}
			x.change(&l.cfg.Apps[0])
			l.restart(2)

			ants, cats := strings.Join(l.mesh[0].Differences(), "; "), strings.Join(l.mesh[2].Differences(), "; ")
			if ants != x.ants || !strings.HasPrefix(cats, x.cats) {
				t.Errorf("%q and %q, want %q and %q", ants, cats, x.ants, x.cats)
			}
		}
	})
}
