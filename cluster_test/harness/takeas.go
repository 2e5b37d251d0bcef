package harness

import (
	"encoding/json"
	"net/http"
	"net/url"
)

// Offered is the job that a poll has got.
type Offered struct{ Queue, ID string }

// PollAs polls as a remote worker, without a wait. It returns nil if no job is ready.
func (n *Node) PollAs(worker string, queues ...string) *Offered {
	n.T.Helper()
	var answer struct{ Offer *Offered }
	Eventually(n.T, "the node answers a poll", func() bool {
		return n.postJSON("/api/v1/offers", map[string]any{"worker": worker, "queues": queues}, &answer)
	})
	return answer.Offer
}

// TakeAs accepts the next job for an hour as a remote worker, and returns the id of its delivery.
func (n *Node) TakeAs(worker string, queues ...string) string {
	n.T.Helper()
	var delivery struct{ ID string }
	Eventually(n.T, worker+" has a job", func() bool {
		offer := n.PollAs(worker, queues...)
		if offer == nil {
			return false
		}
		path := "/api/v1/queues/" + url.PathEscape(offer.Queue) + "/offers/" + offer.ID + "/accept"
		return n.postJSON(path, map[string]any{"worker": worker, "timeout": 3600}, &delivery)
	})
	return delivery.ID
}

// postJSON reports whether a call has succeeded, and then decodes its answer.
func (n *Node) postJSON(path string, body map[string]any, answer any) bool {
	n.T.Helper()
	request, _ := json.Marshal(body) // plain values: it cannot fail
	status, text := n.Ask(http.MethodPost, path, string(request))
	return status == http.StatusOK && json.Unmarshal([]byte(text), answer) == nil
}
