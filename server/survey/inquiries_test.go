package survey

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"pogod/internal/command"
	"pogod/kv"
	"pogod/queue"
	"pogod/server/cluster"
)

func TestInquiryOfANodeThatGivesNoAnswer(t *testing.T) {
	t.Parallel()
	peers, _ := newPeers()
	in := Inquiries{Members: peers.Members, Inquire: func(_ context.Context, node string, _ []byte) ([]byte, error) {
		switch node {
		case "declines":
			return nil, fmt.Errorf("%w: it is older", cluster.ErrDeclined)
		case "frozen":
			return nil, context.DeadlineExceeded
		}
		return []byte("{"), nil
	}}

	for node, want := range map[string]string{"declines": ": it is older", "frozen": "too slow", "garbled": "JSON"} {
		_, err := in.JobStack(t.Context(), &queue.Job{Reservation: queue.Reservation{Node: node, Lease: 1}})
		if err == nil || !strings.Contains(err.Error(), node) || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", node, err)
		}

		locks := []kv.Lock{{Node: node, Origin: command.Origin{Kind: command.FromPage, Taker: "t"}.Encode()}}
		in.judgeHolders(t.Context(), locks)
		if locks[0].Holder != kv.HolderUnknown {
			t.Errorf("%s: the holder is %q", node, locks[0].Holder)
		}
	}
}
