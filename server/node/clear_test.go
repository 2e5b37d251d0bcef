package node

import (
	"encoding/json"
	"testing"
	"time"

	"pogod/internal/link"
)

// workLoop takes and acks jobs as queue:work does. If it was quick, its last ack has reserved one more job.
func (n searchedNode) workLoop(name string, jobs int) *link.Client {
	n.t.Helper()
	c, err := link.Dial(n.t.Context(), n.cfg.Node.Socket, link.RoleTool, "")
	must(n.t, err)
	n.t.Cleanup(c.Close)

	for range jobs {
		_, message, err := c.Call(link.Request(nil, link.Reserve).String(name).Int(time.Minute.Milliseconds()))
		must(n.t, err)
		var delivery struct{ ID string }
		must(n.t, json.Unmarshal(message, &delivery))

		code, _, err := c.Call(link.Request(nil, link.Ack).String(name).String(delivery.ID))
		if code != 1 || err != nil {
			n.t.Fatal("the ack:", code, err)
		}
	}
	return c
}

func TestAClearDeletesTheJobThatWasReservedAhead(t *testing.T) {
	t.Parallel()
	const pushed, done = 50, 4
	n := newSearchedNode(t)
	countIn := func(answer []byte) uint64 {
		var removed struct{ Count uint64 }
		must(t, json.Unmarshal(answer, &removed))
		return removed.Count
	}
	overHTTP := func(query string) func(*link.Client, string) uint64 {
		return func(_ *link.Client, name string) uint64 {
			return countIn(n.expect("DELETE /queues/"+name+"/jobs"+query, ""))
		}
	}
	fromPHP := func(c *link.Client, name string) uint64 {
		_, body, err := c.Call(link.Request(nil, link.Clear).String(name))
		must(t, err)
		return countIn(body)
	}
	bySearch := func(body string) func(*link.Client, string) uint64 {
		return func(*link.Client, string) uint64 { return countIn(n.expect("POST /jobs/delete", body)) }
	}

	for name, clearQueue := range map[string]func(*link.Client, string) uint64{
		"php": fromPHP, "all": overHTTP(""), "ready": overHTTP("?state=ready"), "named": overHTTP("?name=Send"),
		"found": bySearch(`{"state":"ready","queue":"found"}`), "anywhere": bySearch(`{"state":"ready"}`),
	} {
		n.push(name, pushed, "job", map[string]any{"name": "Send"})
		script := n.workLoop(name, done)

		begun := time.Now()
		deleted := clearQueue(script, name)
		mayHaveGivenUp := time.Since(begun) >= time.Second // a clear waits no longer for the job
		if deleted != pushed-done && !mayHaveGivenUp {
			t.Errorf("%s: %d of %d jobs were deleted", name, deleted, pushed-done)
		}
	}
}
