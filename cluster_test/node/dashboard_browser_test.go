//go:build php && dashboard

package node_test

import (
	"bufio"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"pogod/cluster_test/harness"
)

var screenshots = flag.String("screenshots", "", "see each view on every screen, and save it in this `directory`")

// The overview leads to the failed jobs of one reason, and the keyboard alone retries them.
func TestBrowserRetriesByKeyboard(t *testing.T) {
	s := newDashboardSite(t, shopQueues(t), developmentMode)
	s.serve(t)
	retryInBrowser(t, s, s.dashboardURL())
}

// The keyboard alone releases a lock, but never that of a later holder.
func TestBrowserReleasesALock(t *testing.T) {
	s := newDashboardSite(t, "", developmentMode)
	s.serve(t)
	const page = 50
	for i := range page {
		s.holdLock(t, plan{"name": fmt.Sprint("first page ", i), "owner": "test"})
	}
	name := "second page " + script("lock")
	s.holdLock(t, plan{"name": name, "owner": script("owner")})

	inBrowser(t, "locks", s.dashboardURL(), "--lock", name)

	_, left := s.Ask(http.MethodGet, "/api/v1/locks?limit=100", "")
	if strings.Count(left, "first page") != page || strings.Contains(left, "second page") {
		t.Errorf("the locks are %s", left)
	}
}

// A group is held, the limits are overridden and the queue is paused for a time. The browser asks the API after each.
func TestBrowserHoldsAndOverrides(t *testing.T) {
	queue, group := markup("queue"), script("group")+" &state=failed#"
	s := newDashboardSite(t, fmt.Sprintf("[queue.%q]\nrate = '1/h'\n", queue), developmentMode)
	s.serve(t)
	for _, name := range []string{group, "another", group} {
		s.pushPlan(t, queue, plan{"group": name}, plan{})
	}

	inBrowser(t, "limits", s.dashboardURL(), "--queue", queue, "--group", group)
}

// A class is paused and resumed. Its jobs and a successor say what they wait for.
func TestBrowserPausesAClass(t *testing.T) {
	queue, name := markup("queue"), `App\Jobs\`+markup("name")
	s := newDashboardSite(t, fmt.Sprintf("[queue.%q]\nconcurrency = 1\n", queue)+dashboardWorker(t, "jobs", queue),
		developmentMode)
	s.serve(t)

	replacing := plan{"name": "Successor", "unique_key": "key", "on_duplicate": "replace"}
	running := s.pushPlan(t, queue, replacing, plan{"run_on": true})
	s.awaitJobs(t, queue, "reserved", 1)
	for range 2 {
		s.pushPlan(t, queue, replacing, plan{})
		s.pushPlan(t, queue, plan{"name": name}, plan{})
	}

	inBrowser(t, "name-pause", s.dashboardURL(), "--queue", queue, "--name", name, "--job", running,
		"--screenshots", *screenshots)
}

// Every view fits every screen, can be read, and shows markup as text.
func TestBrowserViews(t *testing.T) {
	queue, schedule, worker, node := markup("queue"), markup("schedule"), markup("worker"), markup("node")
	name, tag := markup("name"), markup("tag")
	payload, reason, output := script("payload"), script("reason"), script("output")
	limited, group := markup("limited"), script("group")
	long := strings.Repeat("Unbroken", 16)

	s := newDashboardSite(t, "[queue]\nmax_attempts = 2\nbackoff = []\nvisibility_timeout = \"1h\"\n[queue."+long+"]\n"+
		fmt.Sprintf("[queue.%q]\nconcurrency = 1\ngroup_rate = '100/m burst 20'\n", limited)+
		dashboardWorker(t, worker, queue, limited)+"max_processes = 5\n"+
		"[[daemon]]\nname = 'ssr'\ncommand = 'exit 3'\n"+
		withApp+"ping = '1h'\n"+ // the test's socket answers none
		harness.Schedule(schedule, fmt.Sprintf("cron = '0 3 * * *'\nqueue = %q\npayload = %q\ntags = [%q]",
			queue, asJSON(t, plan{"print": output, "fail": reason}), tag))+
		harness.Schedule(long, "every = '24h'\nqueue = '"+long+"'"),
		developmentMode, fmt.Sprintf("name = %q", node))
	s.serve(t)

	named := plan{"name": name, "tags": []string{tag}}
	failed := s.pushPlan(t, queue, named, plan{
		"print": output + long, "throw": reason, markup("key"): payload, "long": long + long, "password": "hidden",
		"command": fmt.Sprintf(`O:3:"Job":1:{s:4:"text";s:%d:"%s";}`, len(payload), payload),
	})
	completed := s.pushPlan(t, queue, named, plan{"print": output})
	s.pushPlan(t, queue, plan{"name": long, "tags": []string{long}}, plan{"fail": long + long})
	s.Run("cron", "run", schedule)
	s.awaitJobs(t, queue, "failed", 3)
	s.awaitJobs(t, queue, "completed", 1)

	frame := filepath.Join(t.TempDir(), markup("frame")+".php")
	if err := os.WriteFile(frame, []byte("<?php sleep(3600);"), 0o600); err != nil {
		t.Fatal(err)
	}
	runs := s.pushPlan(t, queue, named, plan{"include": frame, "lock": "shop:laravel-queue-overlap:" + script("lock")})
	s.awaitJobs(t, queue, "reserved", 1)
	s.pushPlan(t, queue, plan{"name": name, "delay": 3600}, plan{})
	s.pushPlan(t, long, plan{}, plan{"text": payload})
	s.Run("queue", "pause", long)

	postponed := s.pushPlan(t, limited, plan{"group": group}, plan{"postpone": "group"})
	s.pushPlan(t, limited, plan{"group": long}, plan{"run_on": true})
	harness.Eventually(t, "the job after the postponed one runs", func() bool {
		running := s.firstIDs(t, limited, "reserved")
		return len(running) == 1 && running[0] != postponed
	})
	s.pushPlan(t, limited, plan{"group": long}, plan{})

	subscribeToMarkup(t, s, long)
	s.holdLock(t, plan{"name": long + long, "owner": script("owner") + long, "ttl": 3 * 3600})

	s.Ask(http.MethodPost, "/api/v1/outbox/sweep", asJSON(t, plan{
		"outbox": script("outbox") + long, "sweeper": script("sweeper"), "waiting": 3, "refused": 1,
		"refusal": script("refusal") + long,
	}))

	args := slices.Concat(
		view("#/", "Daemon “ssr” keeps failing", reason, script("outbox"), script("sweeper"), script("refusal")),
		view("#/queues", queue, long, "Concurrency limit"),
		view("#/queue?"+query("name", queue), queue, reason),
		view("#/queue?"+query("name", limited), group, long, "Held for", "100/m burst 20", "Reached"),
		view("#/job?"+query("queue", limited, "id", postponed), group, "spent no attempt", "Waits for the"),
		view("#/jobs", group, name, queue, reason),
		view("#/jobs?"+query("queue", queue, "state", "failed", "name", name, "tag", tag, "q", payload[:20]), name),
		view("#/jobs?state=delayed", name),
		view("#/jobs?state=failed&since=reload", reason, "Failed since"),
		view("#/jobs?"+query("state", "failed", markup("filter"), "x"), markup("filter"), "not understood"),
		view("#/jobs?"+query("q", markup("nothing"))),
		view("#/job?"+query("queue", queue, "id", failed), name, queue, tag, markup("key"), payload, reason, output),
		view("#/job?"+query("queue", queue, "id", completed), output),
		view("#/job?"+query("queue", queue, "id", runs, "stack", "1"), "Output so far", "frankenphp_handle_request",
			markup("frame")+".php:1", markup("frame")+".php, line 1"),
		view("#/names", name, long),
		view("#/name?"+query("name", name), name),
		view("#/name?"+query("queue", queue), "Unnamed in "+queue),
		view("#/schedules", schedule, long),
		view("#/schedule?"+query("name", schedule), schedule, queue),
		view("#/locks", script("lock"), name, node, "Job without overlapping", "with its job", "Still runs",
			long+long, script("owner"), "in 2 h"),
		view("#/locks?"+query("prefix", markup("nothing")), "No lock name"),
		view("#/workers", "Daemon ssr keeps failing", worker, name, "2 to 5 processes", "Least 2", "Most 5"),
		view("#/channels", long),
		view("#/cluster", node),
		view("#/batches"),
		view("#/sign-in"),
	)
	if *screenshots != "" {
		args = append(args, "--all", "--screenshots", *screenshots)
	}
	inBrowser(t, "views", s.dashboardURL(), args...)
}

// markup is a name that would leave an attribute, and become an element. Names have no space and no slash.
func markup(what string) string { return `"'><x-markup>` + what + `&amp;` }

// script is such a text where anything is allowed.
func script(what string) string { return markup(what) + `</x-markup><img src=x onerror=alert()>` }

// subscribeToMarkup subscribes to a channel, and sees that one with markup in its name cannot reach a view.
func subscribeToMarkup(t *testing.T, s *site, channel string) {
	t.Helper()
	ws := dialHub(t, s)
	subscribeHub(t, ws, channel)

	if err := ws.WriteJSON(plan{"event": "pusher:subscribe", "data": plan{"channel": markup("channel")}}); err != nil {
		t.Fatal(err)
	}
	if _, text, err := ws.ReadMessage(); err != nil || !strings.Contains(string(text), "error") {
		t.Fatalf("the hub did not refuse markup in the name of a channel: %s %v", text, err)
	}
}

// newDashboardSite makes a site that is not started yet. The test runs beside the others, or not at all.
func newDashboardSite(t *testing.T, settings string, nodeKeys ...string) *site {
	t.Helper()
	t.Parallel()
	return dashboardNode(t, settings, nodeKeys...)
}

// shopQueues declares what retryInBrowser needs.
func shopQueues(t *testing.T) string { return dashboardWorker(t, "shop", "payments", "mail") }

// retryInBrowser fails jobs for two reasons in two queues. The browser must retry those of one reason, and no other.
func retryInBrowser(t *testing.T, s *site, address string, args ...string) {
	t.Helper()
	reason := "The card was declined " + markup("reason")
	failing := map[string]int{"payments": 3, "mail": 2}
	retried, left := map[string][]string{}, map[string][]string{}
	for queue, count := range failing {
		left[queue] = []string{s.pushPlan(t, queue, plan{}, plan{"fail": "The mailbox is full"})}
		for range count {
			retried[queue] = append(retried[queue], s.pushPlan(t, queue, plan{}, plan{"fail": reason}))
		}
		s.awaitJobs(t, queue, "failed", count+1)
		s.Insist("queue", "pause", queue) // or they would fail again
	}

	inBrowser(t, "retry", address, append(args, "--reason", reason, "--count", "5")...)

	for queue := range failing {
		for state, want := range map[string][]string{"ready": retried[queue], "failed": left[queue]} {
			if got := s.firstIDs(t, queue, state); !slices.Equal(got, slices.Sorted(slices.Values(want))) {
				t.Errorf("%s in %s: %q, want %q", state, queue, got, want)
			}
		}
	}
}

// inBrowser runs a check of server/admin/dashboard/browser. That bounds its own waits.
func inBrowser(t *testing.T, check, address string, args ...string) {
	t.Helper()
	inBrowserWith(t, nil, check, address, args...)
}

// inBrowserWith also does what the check asks for by name, each time that it prints one.
func inBrowserWith(t *testing.T, deeds map[string]func(), check, address string, args ...string) {
	t.Helper()
	script := filepath.Join("..", "..", "server", "admin", "dashboard", "browser", "run.js")
	cmd := exec.Command("node", append([]string{script, check, "--url", address}, args...)...)
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL} // the browser ends with its pipe
	var faults strings.Builder
	cmd.Stderr = &faults
	done, errIn := cmd.StdinPipe()
	asked, errOut := cmd.StdoutPipe()
	if err := errors.Join(errIn, errOut, cmd.Start()); err != nil {
		t.Fatal(err)
	}
	defer func() { _ = cmd.Process.Kill() }() // it still waits if a deed has ended the test

	for lines := bufio.NewScanner(asked); lines.Scan(); {
		deed := deeds[lines.Text()]
		if deed == nil {
			t.Fatalf("%s asks for %q", check, lines.Text())
		}
		deed()
		fmt.Fprintln(done)
	}
	if err := cmd.Wait(); err != nil {
		t.Errorf("%s at %s: %v\n%s", check, address, err, &faults)
	}
}

// view is the arguments for a view, and the texts that it must show.
func view(address string, shows ...string) []string {
	args := []string{"--view", address}
	for _, text := range shows {
		args = append(args, "--shows", text)
	}
	return args
}

func query(pairs ...string) string {
	values := url.Values{}
	for pair := range slices.Chunk(pairs, 2) {
		values.Set(pair[0], pair[1])
	}
	return values.Encode()
}

func (s *site) dashboardURL() string { return "http://" + s.Admin + "/" }

func (s *site) holdLock(t *testing.T, request plan) {
	t.Helper()
	status, body := s.Ask(http.MethodPost, "/api/v1/locks/acquire", asJSON(t, request))
	var answer struct{ OK bool }
	if err := json.Unmarshal([]byte(body), &answer); err != nil || !answer.OK {
		t.Fatalf("a lock was answered %d %s", status, body)
	}
}
