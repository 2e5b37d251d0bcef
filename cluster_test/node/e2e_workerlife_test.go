//go:build php

package node_test

import (
	"fmt"
	"maps"
	"net/http"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

// lifeSite serves a worker script of testdata/life.
func lifeSite(t *testing.T, script, webKeys string, env ...string) *site {
	t.Helper()
	s := newSite(t, inApp(t, "../life"), "")
	s.rewrite(t, "[web]\n", fmt.Sprintf("[web]\nworker = %q\n%s\n", script, webKeys))
	s.Env = append(s.Env, env...)
	s.serve(t)
	return s
}

// life counts the lines that the scripts have noted with that first word, by the rest of the line.
func (s *site) life(t *testing.T, word string) map[string]int {
	t.Helper()
	counts := map[string]int{}
	for line := range strings.Lines(string(harness.ReadFile(t, filepath.Join(s.record, "life")))) {
		if rest, ok := strings.CutPrefix(strings.TrimSpace(line), word+" "); ok {
			counts[rest]++
		}
	}
	return counts
}

// shop orders and pays until stop is set, and returns the requests that were answered.
func (s *site) shop(t *testing.T, name string, stop *atomic.Bool, rounds *atomic.Int64) (answered []string) {
	client := s.regular(t, false)
	for i := 0; !stop.Load(); i++ {
		for _, step := range []string{"/order", "/pay"} {
			path := fmt.Sprintf("%s?id=%s-%d", step, name, i)
			if status, body, err := client.post(path); status != http.StatusOK || err != nil {
				t.Errorf("%s: %d %q %v", path, status, body, err)
				return answered
			}
			answered = append(answered, path)
		}
		rounds.Add(1)
	}
	return answered
}

// Three clients keep three of four processes busy after the answer, each until its next request has run. So if a
// request waited for a busy process, it would wait forever.
func outliveReloads(t *testing.T, s *site) {
	var stop atomic.Bool
	var rounds atomic.Int64
	var clients sync.WaitGroup
	answered := make([][]string, 3)
	defer clients.Wait()
	defer stop.Store(true)
	for i := range answered {
		clients.Go(func() { answered[i] = s.shop(t, strconv.Itoa(i), &stop, &rounds) })
	}

	for range 20 {
		before := rounds.Load()
		harness.Eventually(t, "the clients go on", func() bool { return rounds.Load() > before+3 })
		if err := s.reload(t); err != nil {
			t.Fatal(err)
		}
	}
	stop.Store(true)
	clients.Wait()

	s.page(t, "/order?id=last")
	var stopping sync.WaitGroup
	stopping.Go(func() { s.Stop() })
	harness.Eventually(t, "all other loops have ended", func() bool {
		return len(s.life(t, "left")) == len(s.life(t, "started"))-1
	})
	s.mark(t, "paid-last", true)
	stopping.Wait()

	want := map[string]int{"/order?id=last": 1}
	for _, paths := range answered {
		for _, path := range paths {
			want[path] = 1
		}
	}
	if got := s.life(t, "terminated"); !maps.Equal(got, want) {
		maps.DeleteFunc(want, func(path string, _ int) bool { return got[path] == 1 })
		t.Errorf("of %d requests, these were not terminated exactly once: %v", len(got), want)
	}

	started, left, shutdown := s.life(t, "started"), s.life(t, "left"), s.life(t, "shutdown")
	if len(started) != 21*4 || !maps.Equal(left, started) || !maps.Equal(shutdown, started) {
		t.Errorf("%d scripts have started, %d have left their loop, %d have shut down", len(started), len(left), len(shutdown))
	}
	if log := s.log(t); strings.Contains(log, "level=ERROR") || strings.Contains(log, "PHP Warning") {
		t.Error(log)
	}
	t.Logf("%d orders", rounds.Load())
}

func TestE2EPageWorkersOutliveReloads(t *testing.T) {
	t.Parallel()
	outliveReloads(t, lifeSite(t, "loop.php", "processes = 4"))
}

func TestE2EPageWorkerThatStartsAgainGetsNoRequest(t *testing.T) {
	t.Parallel()
	s := lifeSite(t, "loop.php", "processes = 2", "LIFE=gated")
	s.mark(t, "hold", true)
	_, starts := s.page(t, "/exit")
	for range 20 {
		if _, pid := s.page(t, "/"); pid == starts {
			t.Fatal("the script has not asked, and has answered")
		}
	}

	// The process leaves as soon as its script asks, and does not start it a third time.
	var stopping sync.WaitGroup
	stopping.Go(func() { s.Stop() })
	harness.Eventually(t, "the other loop has ended", func() bool { return len(s.life(t, "left")) == 1 })
	s.mark(t, "hold", false)
	stopping.Wait()
	if started, left := s.life(t, "started")[starts], s.life(t, "left")[starts]; started != 2 || left != 1 {
		t.Errorf("%d starts, and it has left its loop %d times", started, left)
	}
}

// Each script ends although it does not want to, and its shutdown function runs.
func TestE2EPageWorkerThatDoesNotLeave(t *testing.T) {
	t.Parallel()
	for life, warns := range map[string]bool{"deaf": false, "endless": true} {
		s := lifeSite(t, "loop.php", "processes = 1\nfinish_timeout = \"1s\"", "LIFE="+life)
		_, old := s.page(t, "/")
		if err := s.reload(t); err != nil {
			t.Fatal(err)
		}

		pid, _ := strconv.Atoi(old)
		harness.Eventually(t, "the old process exits", func() bool { return !runs(pid) })
		if s.life(t, "shutdown")[old] != 1 || s.life(t, "started")[old] != 1 || s.life(t, "left")[old] != 0 {
			t.Errorf("%s: %s", life, harness.ReadFile(t, filepath.Join(s.record, "life")))
		}
		if warns {
			s.Logged(t, "kept running after its loop")
		}
		if w := s.document(t).Web; w.Restarts != 0 || w.Crashes != 0 {
			t.Errorf("%s: the last end of a script is counted: %+v", life, w)
		}
	}
}

func TestE2EPageWorkerStuckBetweenRequests(t *testing.T) {
	t.Parallel()
	s := newSite(t, inApp(t, "../life"), "")
	s.rewrite(t, "[web]\n", "[web]\nworker = 'loop.php'\nprocesses = 1\ntimeout = '1s'\n")
	s.Env = append(s.Env, "LIFE=slow")
	s.serve(t)

	_, stuck := s.page(t, "/stuck")
	status, next := s.page(t, "/")
	if status != http.StatusOK || next == stuck {
		t.Errorf("%d from process %s, and %s is stuck", status, next, stuck)
	}
	s.Logged(t, "stuck beyond [web] timeout", "between_requests", "fread")

	s.Stop()
	if s.life(t, "left")[next] != 1 {
		t.Error("[web] timeout has ended the code after the loop, which has finish_timeout")
	}
}

// The new HTTP process has never heard of the only PHP process, which is busy when the stop begins.
func TestE2EStopWaitsForAPageWorkerThatFinishes(t *testing.T) {
	t.Parallel()
	s := lifeSite(t, "loop.php", "processes = 1")
	s.page(t, "/order?id=1")
	s.client.CloseIdleConnections()
	if err := syscall.Kill(s.document(t).host(t, "web").pids()[0], syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}
	harness.Eventually(t, "another takes over", func() bool {
		web := s.document(t).host(t, "web")
		return web.Restarts == 1 && web.Ready == 1
	})

	var waiting sync.WaitGroup
	defer waiting.Wait()
	waiting.Go(func() {
		if status, body := s.page(t, "/"); status != http.StatusOK {
			t.Errorf("%d %q", status, body)
		}
	})
	harness.Eventually(t, "the request waits", func() bool { return s.document(t).Web.Waiting == 1 })
	waiting.Go(func() { s.Stop() })
	time.Sleep(2 * time.Second)
	s.mark(t, "paid-1", true)
}

func TestE2EStopWaitsForTheSuccessorOfACrashedHost(t *testing.T) {
	t.Parallel()
	s := lifeSite(t, "loop.php", "processes = 1")
	_, busy := s.page(t, "/order?id=unpaid")
	pid, err := strconv.Atoi(busy)
	if err != nil {
		t.Fatal(err)
	}

	var waiting sync.WaitGroup
	defer waiting.Wait()
	waiting.Go(func() {
		if status, body := s.page(t, "/"); status != http.StatusOK {
			t.Errorf("%d %q", status, body)
		}
	})
	harness.Eventually(t, "the request waits", func() bool { return s.document(t).Web.Waiting == 1 })
	waiting.Go(func() { s.Stop() })
	s.Logged(t, "shutting down")
	if err := syscall.Kill(pid, syscall.SIGKILL); err != nil {
		t.Error(err)
	}
}

func TestE2EStopSaysThatItCutsWork(t *testing.T) {
	t.Parallel()
	s := newSite(t, inApp(t, "../life"), "", `shutdown_timeout = "1s"`)
	s.rewrite(t, "[web]\n", "[web]\nworker = 'loop.php'\nprocesses = 1\n")
	s.serve(t)
	s.page(t, "/order?id=unpaid")
	s.client.CloseIdleConnections()
	s.Stop()
	s.Logged(t, "the PHP hosts of pages are killed", "hosts=1")
}

// The form is within post_max_size. PHP reads it before the callback runs.
func TestE2EFormThatExhaustsTheMemory(t *testing.T) {
	t.Parallel()
	s := lifeSite(t, "loop.php", "processes = 1", "LIFE=deaf")
	for i := range 2 { // as the first request of a script, and as a later one
		res, err := s.client.Post(s.web+"/", "application/x-www-form-urlencoded",
			strings.NewReader("a="+strings.Repeat("x", 40<<20)))
		if err != nil {
			t.Fatal(err)
		}
		_ = res.Body.Close()

		status, pid := s.page(t, "/")
		if res.StatusCode != http.StatusInternalServerError || status != http.StatusOK || s.life(t, "shutdown")[pid] != i+1 {
			t.Errorf("the form has got %d, and the next page %d: %v", res.StatusCode, status, s.life(t, "shutdown"))
		}
	}
	if seen := s.life(t, "last-error"); seen["none"] != 2 {
		t.Errorf("the script would blame an earlier request for the errors %v", seen)
	}
	s.Logged(t, "Allowed memory size")
	harness.Eventually(t, "both count as crashes", func() bool { return s.document(t).Web.Crashes == 2 })
}

// The worker is near its limit, and each pair of brackets costs an array.
func TestE2EQueryThatExhaustsTheMemory(t *testing.T) {
	t.Parallel()
	s := lifeSite(t, "loop.php", "processes = 1", "LIFE=full")
	before, _ := s.page(t, "/")
	status, _ := s.page(t, "/?"+strings.Repeat("a[]"+strings.Repeat("[b]", 50)+"&", 200))
	after, _ := s.page(t, "/")

	if before != http.StatusOK || status != http.StatusInternalServerError || after != http.StatusOK {
		t.Fatalf("the pages have got %d, %d and %d", before, status, after)
	}
	if seen := s.life(t, "last-error"); seen["none"] != 1 {
		t.Errorf("the script would blame an earlier request for the errors %v", seen)
	}
	s.Logged(t, "Allowed memory size")
}
