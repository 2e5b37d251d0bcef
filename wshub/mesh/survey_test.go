package mesh

import (
	"fmt"
	"slices"
	"testing"

	"pogod/wshub"
)

func TestSurveyAddsUpAllNodes(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{})
		for node, h := range l.hub {
			c := connect(t, h)
			c.Join("News", fmt.Sprint("only-", node))
			c.Enter("presence-room", fmt.Sprintf(`{"user_id":"%d"}`, node/2))
		}
		connect(t, l.hub[2]).Join("News", "only-2")
		connect(t, l.hub[2]).Join("only-2")

		expect := func(match string, most int, want string) {
			t.Helper()
			s := l.hub[0].Apps()["shop"].Survey(match, most)
			got := fmt.Sprintf("%d sockets, %d channels, without %v:", s.Connections, s.Total, s.Unanswered)
			for _, c := range s.Largest {
				if got += fmt.Sprintf(" %s %s %d", c.Kind, c.Name, c.Subscribers); c.Users != nil {
					got += fmt.Sprint("/", *c.Users)
				}
			}
			if got != want || s.Estimated {
				t.Errorf("%q, %d: %s\nwant %s", match, most, got, want)
			}
		}
		expect("", 0, "5 sockets, 5 channels, without []:")
		expect("", 1, "5 sockets, 5 channels, without []: public News 4") // the third node names only only-2
		expect("", 3, "5 sockets, 5 channels, without []: public News 4 public only-2 3 presence presence-room 3/2")
		expect("new", 9, "5 sockets, 1 channels, without []: public News 4")

		l.cut(2, 0, 1)
		expect("only", 9, "2 sockets, 2 channels, without [cat]: public only-0 1 public only-1 1")
	})
}

func TestSurveyOfManyChannels(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{})
		var names []string
		for i := range 3000 {
			names = append(names, fmt.Sprint("user-", i))
		}
		join := func(node int, names []string) {
			for some := range slices.Chunk(names, 100) {
				connect(t, l.hub[node]).Join(some...)
			}
		}

		join(0, names[:2100])
		app := l.hub[0].Apps()["shop"]
		if s := app.Survey("", 0); s.Total != 2100 || s.Estimated {
			t.Errorf("on one node: %+v", s)
		}
		own := app.OwnCensus(wshub.Question{Prefix: new(""), Largest: 5})
		if len(own.Channels)+len(own.Sample) != 2053 {
			t.Errorf("a node tells of %d channels and %d hashes", len(own.Channels), len(own.Sample))
		}

		join(1, names[1800:])
		s := app.Survey("", 5)
		if s.Total < 2850 || s.Total > 3150 || !s.Estimated || len(s.Largest) != 5 {
			t.Errorf("of 3000 on two nodes: %+v", s)
		}
	})
}
