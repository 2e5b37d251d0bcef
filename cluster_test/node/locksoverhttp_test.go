package node_test

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/server/api"
)

// Locks through the HTTP API and the commands, on a real node.
func TestLocksOverHTTP(t *testing.T) {
	t.Parallel()
	n := harness.NewNode(t, harness.Build(t, ""), "")
	n.Settings = `mode = "development"` // so the port needs no token
	n.Up()
	answers(n, "POST locks/acquire", `{"name":"a/b?","owner":"first","ttl":3600}`, 200, `"code":1,"expires_in":3600`)
	testLockListOfAnIdleNode(n)
	testWaiterThatHasGone(n)
	testLockCommands(n)

	answers(n, "POST kv/increment", `{"key":"k","by":9007199254740993}`, 200, `"count":9007199254740993`)
	answers(n, "GET kv/value?key=k", "", 200, `"value":"9007199254740993"`)
	_, metrics := n.Ask("GET", "/metrics", "")
	for _, want := range []string{
		`cluster_kv_keys{space="locks"} 1`, `cluster_kv_keys{space="values"} 1`, "cluster_locks_forced_total 1",
		"cluster_locks_acquired_total 2",
	} {
		if !strings.Contains(metrics, "\npogod_"+want+"\n") {
			t.Errorf("the metrics lack %s", want)
		}
	}

	overPort, overSocket := waitForLock(n, "tcp", n.Admin, "port", 1), waitForLock(n, "unix", n.Socket(), "socket", 2)
	n.Stop()
	for _, c := range []net.Conn{overPort, overSocket} {
		if got := answerToWaiter(t, c); !strings.Contains(got, `"code":4`) {
			t.Error("a waiter at the stop:", got)
		}
	}
}

// answers demands a status and parts of the answer to a request, such as "GET locks".
func answers(n *harness.Node, request, body string, status int, parts ...string) {
	n.T.Helper()
	method, path, _ := strings.Cut(request, " ")
	got, answer := n.Ask(method, "/api/v1/"+path, body)
	for _, part := range parts {
		if got != status || !strings.Contains(answer, part) {
			n.T.Errorf("%s: %d %s, want %d with %s", request, got, answer, status, part)
		}
	}
}

func documentAt[T any](n *harness.Node, path string) (doc T) {
	n.T.Helper()
	status, body := n.Ask("GET", path, "")
	if err := json.Unmarshal([]byte(body), &doc); err != nil || status != http.StatusOK {
		n.T.Fatalf("%s: %d %s", path, status, body)
	}
	return doc
}

// The time to live runs down although the node commits nothing, and ends an hour after the lock was taken.
func testLockListOfAnIdleNode(n *harness.Node) {
	harness.Eventually(n.T, "the time to live runs down", func() bool {
		page := documentAt[api.LockPage](n, api.ListLocks.Path+"?prefix=a/")
		l := page.Locks[0]
		left := time.Duration(*l.ExpiresIn * float64(time.Second))
		life := page.Now.Add(left).Sub(l.Since)
		return page.Now.Sub(l.Since) > 100*time.Millisecond && (life-time.Hour).Abs() < 5*time.Millisecond
	})
}

// waitForLock sends a request that waits for the lock, and returns when that many calls wait.
func waitForLock(n *harness.Node, network, address, owner string, waiters int) net.Conn {
	n.T.Helper()
	c, err := net.Dial(network, address)
	if err != nil {
		n.T.Fatal(err)
	}
	n.T.Cleanup(func() { _ = c.Close() })

	body := fmt.Sprintf(`{"name":"a/b?","owner":%q,"wait":20}`, owner)
	fmt.Fprintf(c, "POST /api/v1/locks/acquire HTTP/1.1\r\nHost: localhost\r\nPogod-Origin: page%%20GET%%20/report\r\n"+
		"Content-Type: application/json\r\nContent-Length: %d\r\n\r\n%s", len(body), body)
	awaitLockWaiters(n, waiters)
	return c
}

func awaitLockWaiters(n *harness.Node, want int) {
	n.T.Helper()
	harness.Eventually(n.T, fmt.Sprint(want, " calls wait"), func() bool {
		return documentAt[api.KVStatus](n, api.GetKVStatus.Path).Waiters == want
	})
}

func answerToWaiter(t *testing.T, c net.Conn) string {
	t.Helper()
	_ = c.SetReadDeadline(time.Now().Add(time.Minute))
	r, err := http.ReadResponse(bufio.NewReader(c), nil)
	if err != nil {
		t.Fatal(err)
	}
	defer r.Body.Close()
	return string(harness.Must(io.ReadAll(r.Body)))
}

func testWaiterThatHasGone(n *harness.Node) {
	for network, address := range map[string]string{"tcp": n.Admin, "unix": n.Socket()} {
		_ = waitForLock(n, network, address, "gone", 1).Close()
		awaitLockWaiters(n, 0)
	}
}

// The release by a person wakes a waiter.
func testLockCommands(n *harness.Node) {
	lock := func(args ...string) string {
		out, err := n.Command(append([]string{"lock"}, args...)...).CombinedOutput()
		if err != nil {
			n.T.Fatalf("%v: %s", err, out)
		}
		return string(out)
	}

	waiter := waitForLock(n, "unix", n.Socket(), "second", 1)
	if out := lock("release", "a/b?"); !strings.Contains(out, "by owner first") {
		n.T.Error(out)
	}
	if got := answerToWaiter(n.T, waiter); !strings.Contains(got, `"ok":true`) {
		n.T.Error("the waiter gets", got)
	}
	if out := lock("ls"); !strings.Contains(out, "a/b?  second") || !strings.HasSuffix(out, "  page GET /report\n") {
		n.T.Error(out)
	}
	n.Logged(n.T, "asked for a change", "force-release", "a/b?")
}
