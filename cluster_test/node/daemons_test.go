package node_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"pogod/cluster_test/harness"
	"pogod/server/api"
)

// daemonOf returns the zero value if the node does not list that daemon.
func daemonOf(t *testing.T, n *harness.Node, name string) api.Daemon {
	t.Helper()
	var status api.Status
	if err := json.Unmarshal(harness.Must(n.Get(t.Context(), "/status")), &status); err != nil {
		t.Fatal(err)
	}
	for _, d := range status.Daemons {
		if d.Name == name {
			return d
		}
	}
	return api.Daemon{}
}

// awaitUnruly waits for that many starts of the unruly daemon, and returns the directory of the last.
func awaitUnruly(t *testing.T, n *harness.Node, starts int) string {
	t.Helper()
	harness.Eventually(t, fmt.Sprint("start ", starts, " of the daemon"), func() bool {
		return len(n.UnrulyStarts()) >= starts && daemonOf(t, n, "unruly").State == "running"
	})

	all := n.UnrulyStarts()
	if len(all) != starts {
		t.Fatalf("%d starts, want %d", len(all), starts)
	}
	return all[starts-1]
}

// linkRelease lets the link "current" in dir point to a new directory, and returns that.
func linkRelease(t *testing.T, dir, name string) string {
	t.Helper()
	release, next := filepath.Join(dir, name), filepath.Join(dir, "next")
	err := errors.Join(os.Mkdir(release, 0o700), os.Symlink(name, next), os.Rename(next, filepath.Join(dir, "current")))
	if err != nil {
		t.Fatal(err)
	}
	return release
}

// asGuest returns the status that a caller without a token gets.
func asGuest(t *testing.T, n *harness.Node) string {
	t.Helper()
	res, err := http.Get("http://" + n.Admin + "/status")
	if err != nil {
		t.Fatal(err)
	}
	defer res.Body.Close()
	return string(harness.Must(io.ReadAll(res.Body)))
}

func sendSignal(t *testing.T, pid int, signal syscall.Signal) {
	t.Helper()
	if pid <= 1 {
		t.Fatalf("%d is no process of this test", pid)
	}
	if err := syscall.Kill(pid, signal); err != nil {
		t.Fatal(err)
	}
}

func TestADaemonThroughDeployments(t *testing.T) {
	t.Parallel()
	n := harness.NewNode(t, harness.Build(t, ""), "")
	table := harness.UnrulyDaemon("wait")
	n.PHP = "[php]\napp = 'current'\n" + table
	first := linkRelease(t, n.Home, "1")
	n.Up()
	awaitUnruly(t, n, 1)

	second := linkRelease(t, n.Home, "2")
	before := daemonOf(t, n, "unruly")
	if _, _, err := n.Reconfigured(t, func(text string) string { return text + "wrong = 1\n" }); err == nil {
		t.Fatal("a wrong file was taken")
	}
	if after := daemonOf(t, n, "unruly"); after.PID != before.PID || after.State != "running" {
		t.Fatalf("a refused reload has made %+v of %+v", after, before)
	}

	sendSignal(t, before.PID, syscall.SIGKILL)
	if dir := awaitUnruly(t, n, 2); dir != first {
		t.Errorf("after a crash it runs in %s, which no reload has loaded", dir)
	}

	harness.ReplaceInFile(t, n.Config(), "wrong = 1\n", "")
	for starts := 3; starts < 6; starts++ {
		n.Run("config", "reload")
		if dir := awaitUnruly(t, n, starts); dir != second {
			t.Errorf("after a reload it runs in %s", dir)
		}
	}
	if d := daemonOf(t, n, "unruly"); d.Restarts != 1 || d.LastExit != "SIGKILL" || d.Failing {
		t.Errorf("%+v", d)
	}
	n.Logged(t, "a daemon has not stopped within its stop_timeout, and is killed", "daemon=unruly")

	harness.ReplaceInFile(t, n.Config(), table, "")
	n.Run("config", "reload")
	harness.Eventually(t, "the daemon is forgotten", func() bool { return daemonOf(t, n, "unruly").Name == "" })
	if n.UnrulyRuns() {
		t.Error("a daemon that was removed has left a process")
	}
}

func TestADaemonThroughKillsOfItsNode(t *testing.T) {
	t.Parallel()
	n := harness.NewNode(t, harness.Build(t, ""), "")
	n.PHP = harness.UnrulyDaemon("wait")
	n.Up()
	awaitUnruly(t, n, 1)

	n.Kill()
	harness.Eventually(t, "the daemon ends with its node", func() bool { return !n.UnrulyRuns() })
	n.Up()
	awaitUnruly(t, n, 2)

	n.Kill()
	n.Up()
	awaitUnruly(t, n, 3)

	// Without its guard, only the next start can end the daemon.
	killWithGuard := func() {
		guard, err := syscall.Getpgid(daemonOf(t, n, "unruly").PID)
		if err != nil {
			t.Fatal(err)
		}
		sendSignal(t, guard, syscall.SIGKILL)
		n.Kill()
		if !n.UnrulyRuns() {
			t.Fatal("the daemon has ended without its guard")
		}
	}
	killWithGuard()
	n.Up()
	awaitUnruly(t, n, 4)

	killWithGuard()
	n.PHP = ""
	n.Up()
	harness.Eventually(t, "a daemon that is no longer configured ends", func() bool { return !n.UnrulyRuns() })
}

// The node must take a daemon's first call and its last, and must not wait for one beyond shutdown_timeout.
func TestADaemonLivesWithinItsNode(t *testing.T) {
	t.Parallel()
	n := harness.NewNode(t, harness.Build(t, ""), "")
	const pusher = `push() { curl -sSf --unix-socket "$POGOD_SOCKET" -o /dev/null -d '{"payload":"x"}' \
		-H 'Content-Type: application/json' http://localhost/api/v1/queues/default/jobs && echo "pushed $1"; }
		sleep 900 & trap 'push last; exit' USR1; push first; wait`
	n.PHP = fmt.Sprintf("[[daemon]]\nname = 'pusher'\nstop_signal = 'USR1'\nstop_timeout = '1h'\ncommand = %q\n", pusher)
	n.Up()
	n.Logged(t, "pushed first", "daemon=pusher")
	n.Stop()
	n.Logged(t, "pushed last", "daemon=pusher")

	n.Settings = "shutdown_timeout = '200ms'"
	n.PHP = strings.Replace(harness.UnrulyDaemon("wait"), "100ms", "1h", 1)
	n.Up()
	awaitUnruly(t, n, 1)
	if pending := n.Figures("default").Pending; pending != 2 {
		t.Errorf("%d jobs were pushed", pending)
	}

	n.Stop()
	if n.UnrulyRuns() {
		t.Error("the node has left a process of its daemon")
	}
}

func TestAFailingDaemonIsPlainToSee(t *testing.T) {
	t.Parallel()
	n := harness.NewNode(t, harness.Build(t, ""), "")
	n.PHP = "[notices]\nover_after = '1s'\n" +
		"[[daemon]]\nname = 'typo'\ncommand = 'no-such-program'\n" +
		"[[daemon]]\nname = 'lost'\ncommand = 'sleep 900'\ndirectory = 'later'\n" +
		harness.UnrulyDaemon("exit 3")
	n.Up()
	harness.Eventually(t, "all are failing", func() bool {
		return !slices.ContainsFunc([]string{"typo", "lost", "unruly"}, func(name string) bool {
			return !daemonOf(t, n, name).Failing
		})
	})
	n.UnrulyStarts()
	n.Logged(t, "no-such-program", "not found", "daemon=typo")
	n.Logged(t, "level=ERROR", "a daemon has crashed", "daemon=unruly", `by="exit code 3"`)

	doctor, _ := n.Command("doctor").Output() // it fails, for it finds problems
	for shown, wanted := range map[string][]string{
		n.Run("status"): {"daemon “typo” keeps failing", "exit code 127", "no-such-program", "later: no such file"},
		string(doctor):  {"daemon “unruly” keeps failing", ": exit code 3"},
		string(harness.Must(n.Get(t.Context(), "/api/v1/nodes"))): {`"name":"typo"`, "no-such-program"},
		string(harness.Must(n.Get(t.Context(), "/metrics"))): {
			`pogod_daemon_failing{daemon="typo"} 1`, `pogod_daemon_running{daemon="lost"} 0`,
		},
	} {
		for _, want := range wanted {
			if !strings.Contains(shown, want) {
				t.Errorf("%q is not in\n%s", want, shown)
			}
		}
	}

	harness.Eventually(t, "each has a notice", func() bool {
		return strings.Count(string(harness.Must(n.Get(t.Context(), "/api/v1/notices"))), "daemon_failing") == 3
	})
	if !strings.Contains(asGuest(t, n), `"last_output":"(not shown without a token)"`) {
		t.Error("a guest sees what a daemon has printed")
	}

	if err := os.Mkdir(filepath.Join(n.Home, "later"), 0o700); err != nil {
		t.Fatal(err)
	}
	n.Run("config", "reload")
	harness.Eventually(t, "a reload ends the failure", func() bool {
		d := daemonOf(t, n, "lost")
		return d.State == "running" && !d.Failing
	})
	n.Stop()
}
