package node

import (
	"encoding/json"
	"fmt"
	"testing"

	"pogod/server/api"
	"pogod/server/history"
)

// fail pushes jobs that expire at once, and waits until so many have failed in all queues.
func (n searchedNode) fail(name string, jobs int, payload string, options map[string]any, inAll uint64) {
	n.t.Helper()
	options["expires"] = 0.001
	n.push(name, jobs, payload, options)

	until(n.t, fmt.Sprint(inAll, " jobs have failed"), func() bool {
		var counted api.CountedJobs
		n.ask("GET", "/count?state=failed", "", &counted)
		return counted.Count == inAll
	})
}

func TestCommandsTakeFailedJobsOfAllQueues(t *testing.T) {
	t.Parallel()
	n := newSearchedNode(t)
	n.fail("mail", 3, `{"order":12345}`, map[string]any{"name": `App\SendInvoice`}, 3)
	n.history.History.Mark(history.Reload)
	n.command("failed --all-queues --since reload", "no job found")

	n.fail("mail", 1, `{"order":1234}`, map[string]any{"name": `App\SendInvoice`, "group": "acme"}, 4)
	n.fail("sms", 2, `{"order":7}`, map[string]any{"name": `App\SendCode`}, 6)

	var ofAll api.JobReasons
	var ofOne api.FailedReasons
	_ = json.Unmarshal([]byte(n.command("reasons --all-queues --json")), &ofAll)
	_ = json.Unmarshal([]byte(n.command("reasons mail --since reload --json")), &ofOne)
	if len(ofAll.Reasons) != 1 || len(ofOne.Reasons) != 1 || ofAll.Reasons[0].Key != ofOne.Reasons[0].Key ||
		ofAll.Reasons[0].Count != 6 || ofOne.Reasons[0].Count != 1 {
		t.Fatalf("%+v\n%+v", ofAll, ofOne)
	}
	key := ofAll.Reasons[0].Key

	n.command("reasons --all-queues --since reload", "KEY", key+"  expired")
	n.command("search ACM", `{"order":1234}`)
	n.command("purge mail --search order:1234 --dry-run", "1 failed job would be deleted")
	n.command("purge --all-queues --name-contains invoice --dry-run", "4 failed jobs would be deleted")
	n.command("purge --all-queues --before reload --dry-run --json", `"count":3,`, `"before":"`)
	n.command("purge --all-queues --dry-run --reason "+key, "6  expired", `4  App\SendInvoice`, "2  sms")
	n.command("purge sms --reason "+key, "2  expired", "2 failed jobs deleted")
	n.command("retry --all-queues --since reload", "1 failed job retried")
	n.command("purge mail --before reload", "3 failed jobs deleted")

	n.push("later", 2, "x", map[string]any{"delay": 3600.0, "name": "Old"})
	n.push("later", 1, "x", map[string]any{"name": "Older"})
	n.push("later", 501, "x", map[string]any{"delay": 3600.0, "name": "New"})
	n.command("clear later --name-contains old --since 1h", "3 jobs deleted")
	n.command("run later --all --before 1h", "0 delayed jobs made ready")
	n.command("run later --all --since 1h", "501 delayed jobs made ready")
}
