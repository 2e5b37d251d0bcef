package faults_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
	"pogod/server/api"
)

// listsRemoteWorkers waits until a node lists just these workers, each with its queues and its number of jobs.
func listsRemoteWorkers(t *testing.T, n *harness.Node, want string) {
	t.Helper()
	harness.Eventually(t, "the remote workers are "+want, func() bool {
		var doc api.RemoteWorkerList
		body, err := n.Get(t.Context(), api.ListRemoteWorkers.Path)
		if err != nil || json.Unmarshal(body, &doc) != nil {
			return false
		}

		var got []string
		for _, w := range doc.Workers {
			got = append(got, fmt.Sprint(w.Name, " ", w.Queues, " ", w.JobCount))
		}
		return !doc.Incomplete && strings.Join(got, ", ") == want
	})
}

// comesToShow waits until a text has all these parts. A node may lag, and a member may answer it too late.
func comesToShow(t *testing.T, read func() string, parts ...string) {
	t.Helper()
	text := read()
	for _, part := range parts {
		harness.Eventually(t, fmt.Sprintf("%q is in\n%s", part, text), func() bool {
			return strings.Contains(text, part) || strings.Contains(read(), part)
		})
	}
}

func commandShows(n *harness.Node, line string, parts ...string) {
	n.T.Helper()
	comesToShow(n.T, func() string { return n.Run(strings.Fields(line)...) }, parts...)
}

func routeShows(n *harness.Node, path string, parts ...string) {
	n.T.Helper()
	comesToShow(n.T, func() string {
		_, body := n.Ask(http.MethodGet, path, "")
		return body
	}, parts...)
}

// One worker polls all nodes, and one only a single node. The third takes a job, and is never heard of again.
func TestRemoteWorkersAreSeenOnceAndFreed(t *testing.T) {
	t.Parallel()
	c := harness.NewCluster(t, harness.Build(t, ""), func(n *harness.Node) {
		n.PHP = "[queue.mail]\n[queue.sms]\n[queue.urgent]\n[queue.forgotten]\n"
	})
	first, asked := c.Nodes[0], c.Nodes[1]
	job := strings.TrimSpace(first.Done("push", "mail", "x"))
	delivery := first.TakeAs("gone", "urgent", "mail")
	first.Ask(http.MethodPost, api.AcquireLock.Path, `{"name":"report","owner":"o","delivery":"`+delivery+`"}`)

	for _, n := range c.Nodes {
		n.PollAs("balanced", "urgent")
	}
	c.Nodes[2].PollAs("single", "sms")
	for _, n := range c.Nodes {
		listsRemoteWorkers(t, n, "balanced [urgent] 0, gone [urgent mail] 1, single [sms] 0")
	}
	routeShows(asked, "/metrics", `remote_workers{state="waiting"} 2`, `remote_workers{state="running"} 1`)
	routeShows(asked, api.GetOverview.Path, `"remote_workers":{"total":3,"running":1,"jobs":1}`)
	commandShows(asked, "status", "3 remote workers, 1 busy", "mail "+job)
	commandShows(asked, "queue workers sms", "single", "1 remote worker, 0 busy")

	// The queue that nobody serves gets its job last. So when it is reported, the others would have been too.
	for _, queue := range []string{"mail", "sms", "forgotten"} {
		first.Done("push", queue, "waits")
	}
	reportsUnserved(t, asked, "forgotten")
	routeShows(asked, api.ListQueues.Path+"?queue=mail", `"backlog":2`)
	routeShows(asked, "/metrics", `backlog_jobs{queue="mail"} 2`)

	for _, n := range c.Nodes {
		n.Kill()
	}
	for _, n := range c.Nodes {
		n.Start()
	}
	c.Whole()
	for _, n := range c.Nodes {
		listsRemoteWorkers(t, n, "gone [mail] 1")
	}
	commandShows(asked, "queue show mail "+job, "by remote/gone", "queue free mail "+job, "runs in a remote worker")
	commandShows(asked, "lock ls", "report", job)

	if code, _, errs := asked.QueueCommand("", "free", "mail", job, "--worker", "single"); code != 1 {
		t.Fatalf("the job of another worker: %d %s", code, errs)
	}
	if said := asked.Done("free", "mail", job); !strings.Contains(said, "remote worker gone") {
		t.Error(said)
	}
	listsRemoteWorkers(t, asked, "")
	commandShows(asked, "queue show mail "+job, "ready", "remote/gone", "interrupted")

	next, _, _ := strings.Cut(asked.TakeAs("next", "mail"), ":")
	if said := asked.Done("delete", "mail", next); !strings.Contains(said, "next touch or step") {
		t.Error(said)
	}
}
