package wshub

import (
	"bytes"
	"slices"
	"strings"
	"testing"
)

// A subscriber cannot tell whether its frame was made from a payload.
func FuzzPayload(f *testing.F) {
	f.Add("e", "a", "1")
	f.Add(`","data":`, "#server-to-user-\"é\xff", `,"data":`)
	f.Add("a,", strings.Repeat("c", 256), strings.Repeat("\n", 70_000))
	f.Fuzz(func(t *testing.T, event, channel, data string) {
		if channel == "" || event == "" {
			t.Skip()
		}
		one := post{event: []byte(event), data: []byte(data), sameEvent: true}
		s := Posts{posts: slices.Repeat([]post{one}, leastShared)}
		s.Share()

		got := NewPayload(s.posts[1].payload.Bytes()).AppendFrame(nil, channel)
		if want := appendEvent(nil, event, channel, data); !bytes.Equal(got, want) {
			t.Errorf("%.200q, want %.200q", got, want)
		}
	})
}
