package harness

import (
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
)

// refusingNode answers with these problems in turn.
type refusingNode struct{ problems []string }

func (n *refusingNode) RoundTrip(*http.Request) (*http.Response, error) {
	body := strings.NewReader(fmt.Sprintf("{%q: true}", n.problems[0]))
	n.problems = n.problems[1:]
	return &http.Response{StatusCode: http.StatusServiceUnavailable, Body: io.NopCloser(body)}, nil
}

func TestOnlyATryInDoubtExplainsALeaseThatIsGone(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		for problems, want := range map[string]bool{
			"not_held":                      false,
			"not_accepted not_held":         false,
			"unknown not_held":              true,
			"unknown not_accepted not_held": true,
		} {
			b := balancer{ctx: t.Context(), nodes: []http.RoundTripper{&refusingNode{strings.Fields(problems)}}}
			if a := b.ask("/ack", nil); a.isRepeat != want {
				t.Errorf("%s: %+v", problems, a)
			}
		}
	})
}
