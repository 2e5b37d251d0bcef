package node

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"pogod/queue/client"
	"pogod/server/admin"
	"pogod/server/api"
	"pogod/server/cli"
)

// searchedNode is a real node, with the ways in which an operator reaches it.
type searchedNode struct {
	*node
	t *testing.T
}

func newSearchedNode(t *testing.T) searchedNode {
	t.Helper()
	n, _ := startNode(t, short(t), "[queue]\nauto_create = true\n")
	n.admin.tcp.SetAccess(admin.Access{Open: true})
	return searchedNode{n, t}
}

func (n searchedNode) push(name string, jobs int, payload string, options map[string]any) []string {
	n.t.Helper()
	o, err := client.ParseOptions(options)
	if err != nil {
		n.t.Fatal(err)
	}
	pushed, err := n.queue.PushMany(n.t.Context(), name, slices.Repeat([][]byte{[]byte(payload)}, jobs), o)
	if err != nil {
		n.t.Fatal(err)
	}
	return pushed.IDs()
}

// command runs "pogod queue" with more arguments, and demands some parts in what it prints.
func (n searchedNode) command(args string, parts ...string) string {
	n.t.Helper()
	var out bytes.Buffer
	cli.Execute(cli.Deps{Stdout: &out, Stderr: &out},
		append([]string{"queue", "--admin", n.admin.tcp.Addr().String()}, strings.Fields(args)...))
	for _, part := range parts {
		if !strings.Contains(out.String(), part) {
			n.t.Errorf("%s: no %q in\n%s", args, part, &out)
		}
	}
	return out.String()
}

func (n searchedNode) ask(method, path, body string, answer any) {
	n.t.Helper()
	address := "http://" + n.admin.tcp.Addr().String() + api.SearchJobs.Path + path
	req, _ := http.NewRequestWithContext(n.t.Context(), method, address, strings.NewReader(body))
	req.Header.Set("Content-Type", "application/json")
	req.Close = true

	r, err := http.DefaultClient.Do(req)
	if err != nil {
		n.t.Fatal(err)
	}
	defer r.Body.Close()
	if err := json.NewDecoder(r.Body).Decode(answer); err != nil || r.StatusCode != http.StatusOK {
		n.t.Fatal(path, r.Status, err)
	}
}

func TestCommandsSearchAndRunJobs(t *testing.T) {
	t.Parallel()
	n := newSearchedNode(t)
	n.push("mail", 600, "newsletter", map[string]any{"delay": 3600.0, "name": `App\Jobs\Send`})
	id := n.push("mail", 1, `{"to":"Ren\u00e9e"}`, map[string]any{"delay": 7200.0})[0]
	other := n.push("sms", 1, "for RENÉE", nil)[0]

	n.command("search renée", id+"  mail   delayed", other+"  sms    ready")
	n.command("search renée --queue sms --state delayed", "no job found")
	n.command("search "+id+":7 --json", `{"jobs":[{"id":"`+id+`"`)
	_, cursor, _ := strings.Cut(n.command("search renée --limit 1", other), "--cursor ")
	n.command("search renée --cursor "+cursor, id)
	n.command("search two words", "takes one text")
	n.command("peek mail --state delayed --limit 1", "NAME", `App\Jobs\Send`)

	n.command(`run mail --all --name App\Jobs\Send --dry-run`, "600 delayed jobs would be made ready")
	n.command(`run mail --all --name App\Jobs\Send`, "600 delayed jobs made ready")
	n.command("search --state delayed", id)
	n.command("run mail "+id+" --tag a", "need --all")
	for range 2 {
		n.command("run mail "+id, id+" is ready")
	}
	n.command("run sms "+id, "404")
	n.command(`clear mail --name App\Jobs\Send`, "600 jobs deleted")
}

func TestADeadLetterSaysWhatItIs(t *testing.T) {
	t.Parallel()
	started, _ := startNode(t, short(t), "[queue]\nauto_create = true\nfailed_to = \"failures\"\n")
	started.admin.tcp.SetAccess(admin.Access{Open: true})
	n := searchedNode{started, t}
	n.push("mail", 1, "job", map[string]any{"expires": 0.001})

	var found api.FoundJobs
	until(t, "the failed job and its dead letter are found", func() bool {
		n.ask("GET", "", "", &found)
		return len(found.Jobs) >= 2
	})

	for _, job := range found.Jobs {
		isLetter := job.Queue == "failures"
		page := n.expect("GET /queues/"+job.Queue+"/jobs/"+job.ID, "")
		if job.DeadLetter != isLetter || bytes.Contains(page, []byte(`"dead_letter":true`)) != isLetter {
			t.Errorf("in the list %+v, and alone %s", job, page)
		}
	}
}

func TestDeadLettersAreLeftOutOnRequest(t *testing.T) {
	t.Parallel()
	started, _ := startNode(t, short(t), "[queue]\nauto_create = true\nfailed_to = \"failures\"\n")
	started.admin.tcp.SetAccess(admin.Access{Open: true})
	n := searchedNode{started, t}
	n.push("mail", 1, "job", map[string]any{"expires": 0.001})
	until(t, "the dead letter is found", func() bool {
		var letters api.FoundJobs
		n.ask("GET", "?dead_letter=true", "", &letters)
		return len(letters.Jobs) == 1
	})
	own := n.push("failures", 1, "own", map[string]any{})[0]

	var found api.FoundJobs
	n.ask("GET", "?order=newest&dead_letter=false", "", &found)
	if len(found.Jobs) != 2 || found.Jobs[0].ID != own || found.DeadLettersLeftOut != 1 {
		t.Errorf("found %+v", found)
	}

	var counted api.CountedJobs
	var deleted api.ChangedJobs
	n.ask("GET", "/count?state=ready&dead_letter=false", "", &counted)
	n.ask("POST", "/delete", `{"state":"ready","dead_letter":false}`, &deleted)
	n.ask("GET", "?state=ready", "", &found)
	if counted.Count != 1 || deleted.Count != 1 || len(found.Jobs) != 1 || !found.Jobs[0].DeadLetter {
		t.Errorf("counted %d, deleted %d, and left %+v", counted.Count, deleted.Count, found.Jobs)
	}
}

func TestFailedJobsOfOneReasonAreDeleted(t *testing.T) {
	t.Parallel()
	n := newSearchedNode(t)
	var id string
	for _, name := range []string{"mail", "sms"} {
		id = n.push(name, 3, "job", map[string]any{"expires": 0.001, "name": "Send"})[0]
	}

	var doc api.JobReasons
	awaitReasons := func(count uint64) {
		t.Helper()
		until(t, fmt.Sprintf("one reason has %d jobs", count), func() bool {
			n.ask("GET", "/reasons", "", &doc)
			return doc.Complete && len(doc.Reasons) == 1 && doc.Reasons[0].Count == count
		})
	}
	awaitReasons(6)
	n.command("failed sms", "NAME", "Send")
	n.command("run sms "+id, "409", "it is failed")

	var counted api.CountedJobs
	n.ask("GET", "/count?state=failed", "", &counted)
	n.push("mail", 1, "later", map[string]any{"expires": 0.001})
	awaitReasons(7)

	var deleted uint64
	for cursor := []byte("null"); ; {
		var some api.ChangedJobs
		const body = `{"state":"failed","reason":%q,"until":%q,"cursor":%s}`
		n.ask("POST", "/delete", fmt.Sprintf(body, doc.Reasons[0].Key, counted.Until, cursor), &some)
		deleted += some.Count
		if some.NextCursor == nil {
			break
		}
		cursor, _ = json.Marshal(some.NextCursor)
	}
	if counted.Count != 6 || deleted != 6 {
		t.Errorf("counted %d, and deleted %d", counted.Count, deleted)
	}
	awaitReasons(1)
}
