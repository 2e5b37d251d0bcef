package traffic

import (
	"encoding/hex"
	"testing"
	"time"

	"pogod/internal/pinned"
)

// Tables and errors have no tags, so a sample stands for their order and their buckets.
func TestPinned(t *testing.T) {
	t.Parallel()
	var table Table
	route := Route{"GET", "/a", true}
	table.of(route).add(7*time.Millisecond, true)
	table.of(route).add(time.Second, false)
	latest := Errors{{At: time.UnixMilli(1), Route: route, Status: 500, Message: "b"}}

	answer := Answer{1, table.Pack(), latest, 2, []Packed{table.Pack().Sum("")}, 3, 4, table.Pack()}
	pinned.Formats.Check(t, "traffic-answer", []string{hex.EncodeToString(answer.Encode())})
	question := Question{ByStep, 6, "/a"}
	pinned.Formats.Check(t, "traffic-question", []string{hex.EncodeToString(question.Encode())})
}
