package survey

import (
	"context"
	"fmt"
	"testing"

	"pogod/server/cluster"
	"pogod/workers/daemons"
)

// twoMembers are both up.
type twoMembers struct{ others }

func (*twoMembers) Members() []cluster.Member {
	return []cluster.Member{{ID: "self", Self: true, Up: true}, {ID: "sound", Up: true}}
}

func TestADaemonStaysFailingWhileItsNodeIsSilent(t *testing.T) {
	t.Parallel()
	peers, _ := newPeers()
	peers.Members.Cluster = &twoMembers{}
	var answer string
	d := Daemons{Inquiries: Inquiries{
		Members: peers.Members, Leaving: func() bool { return false },
		Daemons: func() []daemons.Status { return []daemons.Status{{Name: "ssr", Failing: true}, {Name: "well"}} },
		Inquire: func(context.Context, string, []byte) ([]byte, error) { return []byte(answer), nil },
	}}

	ofLeaving, _ := Inquiries{Leaving: func() bool { return true }}.AnswerInquiry(t.Context(), []byte(`{"daemons":true}`))

	for _, step := range [][2]string{
		{`{"daemons":["ssr"]}`, "map[ssr:[sound]]"},
		{"", "map[ssr:[sound]]"},
		{string(ofLeaving), "map[ssr:[sound]]"},
		{"{}", "map[]"},
	} {
		answer = step[0]
		if got := fmt.Sprint(d.Failing(t.Context())); got != step[1] {
			t.Errorf("after the answer %q: %s", answer, got)
		}
	}
}
