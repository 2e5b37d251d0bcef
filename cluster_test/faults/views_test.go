package faults_test

import (
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
	"pogod/server/admin/admintest"
	"pogod/server/api"
)

// view returns the answer to a GET, which must succeed, also as text.
func view[T any](n *harness.Node, path string) (doc T, text string) {
	n.T.Helper()
	status, text := n.Ask("GET", path, "")
	if err := json.Unmarshal([]byte(text), &doc); status != 200 || err != nil {
		n.T.Fatalf("%s: %d %s", path, status, text)
	}
	return doc, text
}

// shows waits until a view has all these parts.
func shows(n *harness.Node, path string, parts ...string) {
	n.T.Helper()
	var text string
	harness.Until(n.T, func() bool {
		_, text = view[any](n, path)
		return !slices.ContainsFunc(parts, func(part string) bool { return !strings.Contains(text, part) })
	}, func() string { return fmt.Sprintf("%s lacks one of %q: %s", path, parts, text) })
}

func TestViewsGoOnWhileNodesFail(t *testing.T) {
	t.Parallel()
	c := newHubs(t, "[queue.mail]\n"+harness.Schedule("nap", "cron = '@yearly'\ncommand = 'sleep 600'"))
	ant, bee, cat := c.Nodes[0], c.Nodes[1], c.Nodes[2]

	// One node shows what the processes of the others do.
	_, answer := ant.Ask("POST", admintest.QueuePath("mail", "jobs"), `{"payload":"x","name":"SendMail"}`)
	var pushed api.Pushed
	if err := json.Unmarshal([]byte(answer), &pushed); err != nil || pushed.ID == "" {
		t.Fatal(answer)
	}
	waitsFor(cat, "mail")
	ant.Run("cron", "run", "nap")
	shows(bee, api.ListNodes.Path,
		fmt.Sprintf(`{"pid":%d,"state":"running","job":{"queue":"mail","id":%q,"name":"SendMail","attempt":1,`,
			os.Getpid(), pushed.ID),
		`"kind":"schedule","schedule":"nap","list":[{"pid":`)
	// The schedule's process is no worker.
	shows(bee, api.GetOverview.Path, `"down":[],"silent":[]`, `"processes":{"total":1,"running":1}`, `"names":true`)
	shows(bee, api.ListApps.Path, `{"apps":[{"id":"shop","connections":0,"channels":0,`, `"unanswered":[]}`)
	shows(bee, api.ListUpcomingSlots.Path, `"step":900,"schedules":[{"name":"nap",`)
	shows(bee, api.GetPages.Path+"?since=reload", `{"node":"ant","since":`, `{"node":"cat","since":`, `"missing":[]`)
	shows(bee, api.GetPageHistory.Path, `0],"failed":[`, `"missing":[]`)

	// A change through the socket ends the views of the port. The status waits until the node has applied it.
	follower := c.Nodes[(c.Leader()+1)%3]
	view[any](follower, api.GetOverview.Path)
	follower.Run("queue", "pause", "mail")
	view[any](follower, "/status?consistent=1")
	if doc, text := view[api.Overview](follower, api.GetOverview.Path); doc.Queues.PausedTotal != 1 {
		t.Errorf("after a pause: %s", text)
	}

	if err := cat.Freeze(); err != nil {
		t.Fatal(err)
	}
	shows(ant, api.GetOverview.Path, `"down":["cat"],"silent":[]`)
	shows(ant, api.ListNodes.Path, `"error":"it cannot be reached","report":null`)
	shows(ant, api.ListFindings.Path, `"text":"member cat `, `"advice":"start it, or look at the network between them`)
	shows(ant, api.ListApps.Path+"/shop/channels", `"unanswered":["cat"]`)
	shows(ant, api.GetPages.Path, `"missing":[{"node":"cat","reason":"it cannot be reached"}]`)

	bee.Kill()
	shows(ant, api.GetOverview.Path, `"ready":false,"reason":"no leader is known`, `"leader":""`, `"paused_total":1`)
	shows(ant, api.ListQueues.Path+"?limit=5&match=MAIL", `"queue":"mail"`, `"total":1`)
	shows(ant, api.ListFindings.Path, `"level":"problem","text":"this node is not ready: no leader is known`)
	if _, text := view[any](ant, api.ListFindings.Path); strings.Contains(text, "app secret") {
		t.Error(text)
	}
}

// hasViews checks the views of a node of this version, in a cluster that may have older ones.
func hasViews(n *harness.Node) {
	shows(n, api.GetOverview.Path, `"down":[],"silent":[]`)
	shows(n, api.GetPages.Path, `"missing":[]`)
	shows(n, api.ListApps.Path+"/shop/channels", `"subscribers":`, `"unanswered":[]`)
}
