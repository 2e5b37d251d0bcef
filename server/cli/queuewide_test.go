package cli

import (
	"io"
	"net/http"
	"strings"
	"testing"

	"pogod/internal/command"
	"pogod/queue/queuetest"
)

// newNodeOfUserSeven has one failed job with the field user, and two that refer to that user in other ways.
func newNodeOfUserSeven(t *testing.T) *stepNode {
	n := newStepNode(t)
	for _, payload := range []string{`{"user":7}`, `{"user":12,"approver":{"user_id":7}}`, `{"user":{"id":7}}`} {
		n.commands.does("", "push", "q", payload)
		n.reserve()
		n.machine.Apply(queuetest.Settle(command.Fail, &n.running))
	}
	return n
}

func TestAChangeBySearchIsNarrowUnlessWide(t *testing.T) {
	t.Parallel()
	for _, change := range []string{"purge q", "retry q --all", "retry --all-queues --from-start"} {
		n := newNodeOfUserSeven(t)
		for _, c := range []struct{ flags, want string }{
			{"", `left out: 2 failed jobs that "queue search" also finds`},
			{"", " 1 failed job of "},
			{"--wide", "with --search 'user: 7' --wide?"},
			{"--json --dry-run", `"count":1,"skipped":0,"left_out":2`},
			{"--json --yes", `"count":1,"skipped":0,"left_out":2`},
			{"--json --yes", `"count":0,"skipped":0,"left_out":2`},
			{"--json --yes --wide", `"count":2,"skipped":0,"left_out":0`},
		} {
			args := strings.Fields("queue " + change + " " + c.flags)
			args = append(args, "--search", "user: 7", "--admin", n.commands.address)
			_, out, errs := runOn(screens{stderr: true}, Deps{Stdin: strings.NewReader("n\n")}, args...)
			if !strings.Contains(out+errs, c.want) {
				t.Errorf("%q: %q %q", args, out, errs)
			}
		}
	}
}

// Older commands send such requests too.
func TestARequestWithoutWideChangesWhatItCounts(t *testing.T) {
	t.Parallel()
	n := newNodeOfUserSeven(t)
	for _, c := range []struct{ method, path, body, want string }{
		{"GET", "?state=failed&q=user:+7", "", "approver"},
		{"GET", "/reasons?q=user:+7", "", `"count":3,`},
		{"GET", "/count?q=user:+7", "", `"count":1,"left_out":2`},
		{"POST", "/delete", `{"state":"failed","q":"user: 7"}`, `"count":1,"skipped":0,"left_out":2`},
		{"POST", "/retry", `{"state":"failed","q":"user: 7"}`, `"count":0,"skipped":0,"left_out":2`},
		{"POST", "/delete", `{"state":"failed","q":"user: 7","wide":true}`, `"count":2,"skipped":0,"left_out":0`},
	} {
		url := "http://" + n.commands.address + "/api/v1/jobs" + c.path
		request, err := http.NewRequestWithContext(t.Context(), c.method, url, strings.NewReader(c.body))
		if err != nil {
			t.Fatal(err)
		}
		request.Header.Set("Content-Type", "application/json")
		request.Close = true

		r, err := http.DefaultClient.Do(request)
		if err != nil {
			t.Fatal(err)
		}
		answer, err := io.ReadAll(r.Body)
		_ = r.Body.Close() // only read
		if !strings.Contains(string(answer), c.want) {
			t.Errorf("%s %s: %s, %v", c.path, c.body, answer, err)
		}
	}
}
