package mesh

import (
	"testing"
	"time"

	"pogod/wshub"
	"pogod/wshub/internal/pusher"
)

func TestTerminateEndsMembersOnAllNodes(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{})
		var tabs []*pusher.Client
		for node, data := range []string{`{"user_id":7}`, `{"user_id":"7"}`, `{"user_id":7}`} {
			tabs = append(tabs, l.client(node))
			tabs[node].Enter(l.at(node/2, "presence-"), data)
		}
		room, other := l.at(0, "presence-"), l.client(1)
		other.Enter(room, `{"user_id":70}`)

		l.api(0).expect(200, "{}", "POST", "/apps/shop/users/7/terminate_connections", "{}")
		for node, c := range tabs {
			if code := c.Closed(); code != 4009 {
				t.Errorf("node %d: %d", node, code)
			}
		}
		other.Expect("who stays", other.Next(),
			pusher.EventOf("pusher_internal:member_removed", room, `{"user_id":"7"}`))
	})
}

func TestCacheMissIsReportedOnce(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		app := hookedApp()
		app.WebhookEvents = []string{hookCacheMiss}
		l := newHookedFor(t, app)
		name := l.at(0, "cache-")
		crowd := func() {
			for i := range 9 {
				c := l.client(i%3, name)
				c.Expect("each client hears of it", c.Next(), pusher.EventOf("pusher:cache_miss", name, "{}"))
				c.Close()
			}
			l.api(0).expect(200, "connections", "GET", "/apps/shop/connections", "") // the home has heard all
		}

		crowd()
		l.reports(missAgainAfter-time.Second, hookCacheMiss)
		crowd()
		l.reports(time.Second)
		crowd()
		l.reports(0, hookCacheMiss)
	})
}
