package node

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"pogod/internal/link"
)

const appConfig = `[queue]
auto_create = false
[queue.mail]
max_payload_bytes = 15728640
[queue.alerts]
max_messages = 1
max_payload_bytes = 3
[websocket]
listen = "127.0.0.1:0"
[[websocket.app]]
id = "shop"
key = "k"
secret = "s"
`

// appNode starts a node, and returns a function that sends it a request such as "GET /queues" on its socket.
func appNode(t *testing.T) (*node, func(line, body string) (status int, doc map[string]any)) {
	t.Helper()
	dir, err := os.MkdirTemp("", "p") // a short path, for the socket
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = os.RemoveAll(dir) })
	n, _ := startNode(t, dir, appConfig)
	t.Cleanup(func() {
		now, cancel := context.WithCancel(context.Background())
		cancel()
		n.sockets.drain(now)()
		n.sockets.hub.Close()
	})

	dial := func(context.Context, string, string) (net.Conn, error) { return net.Dial("unix", n.cfg.Node.Socket) }
	client := &http.Client{Transport: &http.Transport{DialContext: dial}}
	t.Cleanup(client.CloseIdleConnections)

	return n, func(line, body string) (status int, doc map[string]any) {
		t.Helper()
		method, path, _ := strings.Cut(line, " ")
		req, _ := http.NewRequestWithContext(t.Context(), method, "http://localhost/api/v1"+path, strings.NewReader(body))
		req.Header.Set("Content-Type", "application/json")
		r, err := client.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		defer r.Body.Close()
		if err := json.NewDecoder(r.Body).Decode(&doc); err != nil {
			t.Fatal(err)
		}
		return r.StatusCode, doc
	}
}

func TestAppOnTheNodesSocket(t *testing.T) {
	t.Parallel()
	n, ask := appNode(t)
	const batch, events = "POST /queues/alerts/jobs/batch", "POST /apps/shop/events"
	for _, c := range []struct{ line, body, want string }{
		{batch, `{"payloads":["a","b"]}`, "507 code=0 outcome=nothing"},
		{batch, `{"payloads":["a","long"]}`, "413 code=3 outcome=nothing index=1"},
		{batch, `{"payloads":["/w=="],"base64":true}`, "400 code=5 outcome=nothing index=0"},
		{batch, `{"payloads":["?"],"base64":true}`, "400 code=-1 outcome=nothing"},
		{batch, `{"payloads":[null]}`, "400 code=-1 outcome=nothing"},
		{batch, `{"payloads":["a"],"unique_key":"k"}`, "400 code=-1 outcome=nothing"},
		{batch, `{"payloads":[""` + strings.Repeat(`,""`, 1000) + `]}`, "413 code=3 outcome=nothing"},
		{batch, `{"payloads":[""` + strings.Repeat(`,""`, 20000) + `]}`, "413 code=3 outcome=nothing"},
		{batch, `{"payloads":[]}`, "200"},
		{batch, `{"payloads":["YWJj"],"base64":true,"idempotency_key":"k"}`, "200"},
		{batch, `{"payloads":["abc"],"idempotency_key":"k"}`, "200 duplicate=true"},
		{"DELETE /queues/alerts/jobs", "", "200 count=1"},
		{"POST /queues/other/jobs", `{"payload":""}`, "404 code=6 outcome=nothing"},
		{"POST /queues/mail/jobs/batch", `{"payloads":["a","b"],"delay":60}`, "200"},
		{"DELETE /queues/mail/failed/0-0", "", "404 code=5 outcome=nothing"},
		{"GET /queues/mail/jobs?cursor=x", "", "400 code=-1"},

		{events, `{"channels":["a","b"],"event":"e","data":"{}","except":"1.2"}`, "200 channels=2"},
		{events, `{"channels":["a"],"event":"e","data":"e30=","base64":true}`, "200 channels=1"},
		{events, `{"channels":["a"],"event":"e","data":"{"}`, "400 code=5 outcome=nothing"},
		{events, `{"channels":["` + strings.Repeat("c", 257) + `"],"event":"e","data":"1"}`, "400 code=2 outcome=nothing"},
		{events, `{"channels":[],"event":"e","data":"` + strings.Repeat("1", 1<<20) + `"}`, "413 code=4 outcome=nothing"},
		{events, `{"channel":"a","event":"e","data":"1"}`, "400 code=-1 outcome=nothing"},
		{"POST /apps/other/events", `{"channels":[],"event":"e","data":"1"}`, "404 code=1 outcome=nothing"},

		{"POST /cluster/backup", "", "403"},
		{"POST /config/reload", "", "403"},
		{"DELETE /queues/mail", "", "403"},
	} {
		status, doc := ask(c.line, c.body)
		got := fmt.Sprint(status)
		for _, key := range []string{"code", "outcome", "index", "count", "duplicate", "channels"} {
			if value, ok := doc[key]; ok {
				got += fmt.Sprintf(" %s=%v", key, value)
			}
		}
		if got != c.want {
			t.Errorf("%s %.60s: %s, want %s: %v", c.line, c.body, got, c.want, doc)
		}
	}

	// The same socket serves the link, which has the same status.
	native, err := link.Dial(t.Context(), n.cfg.Node.Socket, link.RolePHP, "")
	if err != nil {
		t.Fatal(err)
	}
	defer native.Close()
	for _, name := range []string{"", "mail", "unknown"} {
		var want map[string]any
		if _, body, err := native.Call(link.Request(nil, link.Status).String(name)); err != nil ||
			json.Unmarshal(body, &want) != nil {
			t.Fatal(err, string(body))
		}
		_, got := ask("GET /queues?order=configured&queue="+name, "")
		if !reflect.DeepEqual(depths(got), depths(want)) || len(got) != len(want) {
			t.Errorf("status of %q:\n got %v\nwant %v", name, got, want)
		}
	}
}

// depths is the part of a status that does not change with time.
func depths(status map[string]any) (all []any) {
	for _, q := range status["queues"].([]any) {
		q := q.(map[string]any)
		all = append(all, q["queue"], q["pending"], q["delayed"])
	}
	return all
}

// As JSON strings these payloads would have 90 MiB.
func TestAppPushesTheLargestCommit(t *testing.T) {
	t.Parallel()
	_, ask := appNode(t)
	one := `"` + base64.StdEncoding.EncodeToString(make([]byte, 1<<20)) + `"`
	status, doc := ask("POST /queues/mail/jobs/batch", `{"base64":true,"payloads":[`+strings.Repeat(one+",", 14)+one+`]}`)
	if ids, _ := doc["ids"].([]any); status != 200 || len(ids) != 15 {
		t.Error(status, doc)
	}
}

func TestClosedTo(t *testing.T) {
	t.Parallel()
	dir, err := filepath.EvalSymlinks(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	below := filepath.Join(dir, "run")
	if err := os.Mkdir(below, 0o700); err != nil {
		t.Fatal(err)
	}
	if closed, certain := closedTo(os.Getgid(), below); closed != below || !certain {
		t.Error(closed, certain)
	}

	if err := os.Chmod(below, 0o750); err != nil {
		t.Fatal(err)
	}
	if closed, _ := closedTo(os.Getgid(), below); closed == below {
		t.Error("closed to its own group")
	}
}
