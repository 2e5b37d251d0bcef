//go:build php

package smoke_test

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"testing"

	"pogod/cluster_test/harness"
)

// visitor has no proxy, and keeps no connection to a node that may be killed.
var visitor = &http.Client{Transport: &http.Transport{DisableKeepAlives: true}, Timeout: harness.ReadyWithin}

// site is a node on loopback that serves an application, and runs its queue-worker.php.
type site struct {
	*harness.Node
	pages string // their URL
}

// newSite returns one that has not started.
func newSite(t *testing.T, app string) site {
	return withApp(harness.NewNode(t, os.Getenv("POGOD_BIN"), ""), app)
}

func withApp(n *harness.Node, app string) site {
	address := harness.FreeAddress(n.T)
	n.NoScripts = true
	n.PHP = fmt.Sprintf(`
[php]
app = %q

[web]
listen = %q
processes = 2

[queue.default]
max_attempts = 100
visibility_timeout = "10m"

[[worker]]
script = "queue-worker.php"
queues = ["default"]
processes = 2
`, app, address)
	return site{Node: n, pages: "http://" + address}
}

// get returns the body of an answer with the status 200.
func get(t *testing.T, url string) string {
	t.Helper()
	answer, err := visitor.Get(url)
	if err != nil {
		t.Fatal(err)
	}
	defer answer.Body.Close()

	body, err := io.ReadAll(answer.Body)
	if err != nil || answer.StatusCode != http.StatusOK {
		t.Fatalf("%s answers %s: %v\n%s", url, answer.Status, err, body)
	}
	return string(body)
}
