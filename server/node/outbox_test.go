package node

import (
	"bytes"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"

	"pogod/server/admin"
	"pogod/server/cli"
	"pogod/server/notices"
)

func newOutboxNode(t *testing.T, tables string) searchedNode {
	t.Helper()
	n, _ := startNode(t, short(t), "[queue]\nauto_create = false\n[queue.mail]\n"+tables)
	n.admin.tcp.SetAccess(admin.Access{Open: true})
	return searchedNode{n, t}
}

func TestAnOutboxOverHTTP(t *testing.T) {
	t.Parallel()
	n := newOutboxNode(t, "")
	const (
		shop   = `{"outbox":"mysql/shop"`
		pushes = `"pushes":[{"queue":"mail","payload":"a"},{"queue":"other","payload":"b"}]}`
		rows   = shop + `,"round":0,"keys":["k1","k2"],` + pushes
	)
	n.expect("GET /outboxes", "", `"outboxes":[],"total":0`)
	n.expect("POST /outbox/check", "{"+pushes, `"ok":false,"code":6,"message":"push 1: `)
	n.expect("POST /pushes", "{"+pushes, `"results":[{"ok":true,"id":"`, `{"ok":false,"code":6,`)

	n.expect("POST /outbox/look", shop+"}", `"round":0,"sweeper":"","swept_ago":null`)
	n.expect("POST /outbox/push", rows, `"results":[{"ok":true,"id":"`)
	n.expect("POST /outbox/push", rows, `"results":[{"ok":true,"id":"`)
	n.expect("GET /queues/mail/jobs/count", "", `"count":2`)
	n.expect("GET /outboxes", "", `"name":"mysql/shop"`, `"swept_ago":null,"stale":true,"receipts":1,"trouble":""`)

	n.expect("POST /outbox/receipts", shop+"}", `"keys":["k1"]`)
	n.expect("POST /outbox/forget", shop+`,"up_to":1000000}`, `"count":1`)
	n.expect("POST /outbox/push", rows, `"ok":false,"code":7`)

	n.expect("POST /outbox/look", `{"outbox":""}`, `"status":400`, `"code":-1`)
	n.expect("POST /outbox/push", shop+`,"keys":[],`+pushes, `"status":400`, `"outcome":"nothing"`)
	n.expect("POST /outboxes/remove", `{"name":"other"}`, `"status":404`)
	n.expect("POST /outboxes/remove", `{"name":""}`, `"status":400`)
}

func TestRowsThatPileUpAreSeen(t *testing.T) {
	t.Parallel()
	n := newOutboxNode(t, "[notices]\noutbox_wait = '10ms'\nover_after = '200ms'\n")
	n.expect("POST /outbox/sweep",
		`{"outbox":"mysql/shop","sweeper":"web1:7","waiting":3,"refused":1,"oldest":90,"refusal":"too large"}`,
		`"leased":true`)
	n.expect("POST /outboxes/remove", `{"name":"mysql/shop"}`, `"status":409`)

	// Nobody has asked for the list so far.
	until(t, "there is a notice", func() bool {
		return slices.ContainsFunc(n.incidents.Open(), func(o notices.Notice) bool {
			return o.Kind == "outbox_trouble" && strings.Contains(o.Text, "too large")
		})
	})
	n.expect("GET /overview", "", `["an outbox has trouble (rows pile up`, `"trouble":"piled_up"`)

	address := n.admin.tcp.Addr().String()
	var shown bytes.Buffer
	cli.Execute(cli.Deps{Stdout: &shown, Stderr: &shown}, []string{"outbox", "ls", "--admin", address})

	req, _ := http.NewRequestWithContext(t.Context(), http.MethodGet, "http://"+address+"/metrics", nil)
	req.Close = true
	r, err := http.DefaultClient.Do(req)
	must(t, err)
	defer r.Body.Close()
	_, err = io.Copy(&shown, r.Body)
	must(t, err)

	for _, part := range []string{
		"web1:7", "refused: too large", "rows pile up", "\npogod_cluster_outboxes_troubled 1\n",
		`outbox_waiting_rows{outbox="mysql/shop"} 3`, `outbox_refused_rows{outbox="mysql/shop"} 1`,
	} {
		if !strings.Contains(shown.String(), part) {
			t.Errorf("neither the command nor the metrics have %q", part)
		}
	}
}
