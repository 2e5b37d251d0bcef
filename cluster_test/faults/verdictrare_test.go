package faults_test

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/fasthttp/websocket"

	"pogod/cluster_test/harness"
	"pogod/kv"
	"pogod/server/api"
	"pogod/server/config"
)

const endsSoon = "over_after = '400ms'\n"

// repeat runs a step again and again, until stop has returned.
func repeat(t *testing.T, step func()) (stop func()) {
	ctx, cancel := context.WithCancel(t.Context())
	var running sync.WaitGroup
	running.Go(func() {
		for ctx.Err() == nil {
			step()
		}
	})
	t.Cleanup(running.Wait)
	return func() {
		cancel()
		running.Wait()
	}
}

func TestEachTroubleOfAClusterHasOneVerdict(t *testing.T) {
	t.Parallel()
	var refuses atomic.Bool
	receiver := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		if refuses.Load() {
			w.WriteHeader(http.StatusBadGateway)
		}
	}))
	t.Cleanup(receiver.Close)

	hubs := map[*harness.Node]string{}
	j := newJudged(t, endsSoon, func(n *harness.Node) {
		n.Settings, hubs[n] = "", harness.FreeAddress(t) // in production mode
		n.PHP += fmt.Sprintf("[websocket]\nlisten = %q\n%swebhook_url = %q\n", hubs[n], hubApp, receiver.URL)
		own := filepath.Join(t.TempDir(), "pogod")
		harness.Check(t, os.Link(n.Bin, own))
		n.Bin = own
	})
	n, other := j.Nodes[0], j.Nodes[1]
	restartOther := func(from, to string) func() {
		return func() {
			other.Stop()
			other.PHP = strings.Replace(other.PHP, from, to, 1)
			other.Up()
		}
	}
	stranger := (&harness.Cluster{T: t}).Add(harness.Build(t, ""), 0, nil)
	running := n.Bin
	var stop func()

	j.meet(n, []verdictCase{
		{"no_backup", api.Warning, false, func() {}, func() { n.Run("backup", filepath.Join(t.TempDir(), "backup")) }},
		{
			"programs_replaced", api.Warning, false,
			func() { n.Bin = running + ".old"; harness.Check(t, os.Rename(running, n.Bin)) },
			func() { harness.Check(t, os.Rename(n.Bin, running)); n.Bin = running },
		},
		{
			"webhooks_retried", api.Warning, false,
			func() {
				refuses.Store(true)
				ws, _, err := websocket.DefaultDialer.Dial("ws://"+hubs[n]+"/app/app-key?protocol=7", nil)
				harness.Check(t, err)
				t.Cleanup(func() { _ = ws.Close() })
				subscribe := `{"event":"pusher:subscribe","data":{"channel":"a"}}`
				harness.Check(t, ws.WriteMessage(websocket.TextMessage, []byte(subscribe)))
			},
			func() { refuses.Store(false); n.Run("queue", "clear", config.WebhookQueue, "--yes") },
		},
		{
			"apps_differ", api.Warning, false,
			restartOther("app secret", "another"), restartOther("another", "app secret"),
		},
		{
			"cluster_split", api.Warning, false,
			func() { n.Stop(); n.Cluster = fmt.Sprintf("join = [%q]\n", stranger.Addr); n.Up() }, stranger.Kill,
		},
		{"pages_uncounted", api.Hint, false, other.Kill, func() { other.Start(); j.Whole() }},
		{
			"store_full", api.Warning, false,
			func() {
				value := strings.Repeat("x", kv.MaxValue)
				for i := range kv.Capacity.Bytes / kv.MaxValue * 92 / 100 {
					post(n, api.SetValue.Path, fmt.Sprintf(`{"key":"large:%d","value":%q}`, i, value))
				}
			},
			func() { post(n, api.ClearValues.Path, `{"prefix":"large:"}`) },
		},
		{
			"member_silent", api.Warning, false,
			func() {
				stop = repeat(t, func() { // too short for its connections to end
					_ = other.Freeze()
					time.Sleep(time.Second)
					_ = other.Cmd.Process.Signal(syscall.SIGCONT)
					time.Sleep(700 * time.Millisecond) // the next overview, a second later, then ends during a freeze
				})
			},
			func() { stop() },
		},
		{
			api.NotReady, api.Broken, false,
			func() { other.Kill(); j.Nodes[2].Kill() },
			func() { other.Start(); j.Nodes[2].Start(); j.Whole() },
		},
	})
}

func TestEachTroubleOfTimeHasOneVerdict(t *testing.T) {
	t.Parallel()
	zones := t.TempDir()
	harness.WriteFile(t, filepath.Join(zones, "Mars"), harness.ReadFile(t, "/usr/share/zoneinfo/UTC"))
	j := newJudged(t, endsSoon, func(n *harness.Node) {
		n.Bin = harness.Build(t, "seeded")
		n.Env = append(n.Env, harness.SkewEnv+"="+n.SkewFile(), "ZONEINFO="+zones)
		n.Skew(-3 * time.Hour)
		zones = t.TempDir() // only the first node knows that zone
		n.PHP += harness.Schedule("hourly", "every = '1h'\ncatch_up_window = '1s'\nqueue = 'later'\npayload = 'x'")
	})
	other, n := j.Nodes[0], j.Nodes[1]
	reloadOther := reloading(other)
	skewAll := func(by time.Duration) {
		for _, n := range j.Nodes {
			n.Skew(by)
		}
	}

	n.Run("queue", "push", harness.QueueNow, "x") // three hours ago

	j.meet(n, []verdictCase{
		{
			"schedule_uncomputable", api.Warning, false,
			reloadOther("every = '1h'", "cron = '0 * * * *'\ntimezone = 'Mars'"), reloadOther("", ""),
		},
		{
			"clock_off", api.Warning, false,
			func() { other.Skew(-4 * time.Hour) }, func() { skewAll(-3 * time.Hour) },
		},
		{
			"schedule_missed", api.Warning, true,
			func() { skewAll(0) }, func() { n.Run("cron", "backfill", "hourly", "--missed") },
		},
		{
			"queue_paused", api.Warning, false,
			func() { n.Run("queue", "pause", harness.QueueNow) }, func() { n.Run("queue", "resume", harness.QueueNow) },
		},
		{
			"time_ahead", api.Warning, false,
			func() { skewAll(-3 * time.Hour) }, func() { n.Insist("cluster", "clock", "--reset") },
		},
	})
}

func TestEachTroubleOfADiskHasOneVerdict(t *testing.T) {
	t.Parallel()
	var disks []*harness.FaultyDisk
	j := newJudged(t, endsSoon, func(n *harness.Node) {
		n.Env = append(n.Env, noticeSlowDisks)
		disks = append(disks, onFaultyDisk(n))
	})
	leader := j.Leader()
	n := j.Nodes[leader]
	follower, disk := j.Nodes[(leader+1)%3], disks[(leader+1)%3]
	strike := func(fault harness.DiskFault) func() {
		return func() {
			disk.Strike(fault)
			n.Run("queue", "push", harness.QueueLater, "x")
		}
	}

	j.meet(n, []verdictCase{
		{"disk_slow", api.Warning, true, strike(harness.DiskFault{Delay: 300 * time.Millisecond}), disk.Heal},
		{"member_behind", api.Warning, true, strike(harness.Stall(90 * time.Second)), disk.Heal},
	})

	j.Whole()
	var stop func()
	j.meet(follower, []verdictCase{{
		"status_lags", api.Warning, false,
		func() {
			disk.Strike(harness.DiskFault{Delay: 2 * time.Second})
			stop = repeat(t, func() { _, _ = follower.Try("queue", "push", harness.QueueLater, "x") })
		},
		func() { stop(); disk.Heal() },
	}})
}

// Doctor makes this check itself, also where no node runs.
func TestAKeyWithoutEffectHasOneVerdict(t *testing.T) {
	t.Parallel()
	included := filepath.Join(t.TempDir(), "pogod.toml")
	harness.WriteFile(t, included, nil)
	j := newJudged(t, endsSoon, func(n *harness.Node) { n.Settings += fmt.Sprintf("include = %q\n", included) })
	n := j.Nodes[1]
	include := func(text string) func() {
		return func() {
			harness.WriteFile(t, included, []byte(text))
			n.Run("config", "reload")
		}
	}

	j.meet(n, []verdictCase{{
		api.OfMachine, api.Warning, false, include("[cluster]\ncompare_every = '1m'\n"), include(""),
	}})
	j.awaitNotices(nil)
}

// A hint, and with it the incident, outlasts the repair by a minute.
func TestADifferingStateHasOneVerdict(t *testing.T) {
	t.Parallel()
	odd := oddReplica
	j := newJudged(t, endsSoon, func(n *harness.Node) {
		n.Bin, n.Env = harness.Build(t, "seeded"), []string{odd}
		odd = bugEnv + "="
	})
	n := j.Nodes[1]

	n.Run("queue", "push", harness.QueueNow, "odd")
	if said, err := n.Try("cluster", "compare"); err == nil {
		t.Fatal(said)
	}
	line := n.AwaitVerdict("state_differs", api.Broken)
	j.awaitNotices([]string{"open state_differs"})

	kept := awaitRepair(j.Nodes[0])
	j.Whole()
	requireAllAgree(n)
	n.AwaitCleared("state_differs", line)
	j.meet(n, []verdictCase{
		{"data_file_kept_elsewhere", api.Warning, false, func() {}, func() { harness.Check(t, os.RemoveAll(kept)) }},
	})
	j.awaitNotices([]string{"open state_differs", "over state_differs"})
}

// Only the node that was restored knows what the restore has paused.
func TestARestoredClusterHasOneVerdict(t *testing.T) {
	t.Parallel()
	old, _, file := backUpOneJob(t)
	old.Kill()
	isFirst := true
	j := newJudged(t, endsSoon, func(n *harness.Node) {
		if isFirst {
			harness.Check(t, n.Configure())
			n.Run("restore", file)
		}
		isFirst = false
	})
	restored, other := j.Nodes[0], j.Nodes[1]

	own := restored.AwaitVerdict("restore_paused", api.Warning)
	told := other.AwaitVerdict("elsewhere restore_paused", api.Warning)
	other.Run("queue", "resume", "--all")
	other.Run("cron", "resume", "--all")
	restored.AwaitCleared("restore_paused", own)
	other.AwaitCleared("elsewhere restore_paused", told)
	j.awaitNotices(nil)
}

func TestAVoterWithACredentialHasOneVerdict(t *testing.T) {
	t.Parallel()
	_, voters, w := withWorkerNodeOf(t, harness.Build(t, ""), "1m")
	n := voters.Nodes[0]
	restartWith := func(env []string) {
		n.Stop()
		n.Env = env
		n.Up()
	}

	own := n.Env
	restartWith(w.Env)
	line := n.AwaitVerdict("role_misfit", api.Warning)
	restartWith(own)
	n.AwaitCleared("role_misfit", line)
}
