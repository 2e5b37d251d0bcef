//go:build php

package node_test

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
)

// aheadWorker is one process of workers/ahead.php, with work_ahead.
func aheadWorker(t *testing.T, queue string) string {
	return worker(t, queue, "ahead.php", 1) + "work_ahead = true\n"
}

// pushBacklog pushes so many hundreds of short jobs. One in the middle of each hundred has this payload.
func (s *site) pushBacklog(t *testing.T, queue string, hundreds int, payload string) {
	t.Helper()
	hundred := slices.Repeat([]string{"short"}, 100)
	hundred[50] = payload
	if a := s.call(t, "pogo_queue_push_many", queue, slices.Repeat(hundred, hundreds)).answer(t); !a.OK {
		t.Fatalf("%+v", a)
	}
}

// actAhead keeps a backlog until a job with this payload has found others reserved ahead, and returns its note.
func (s *site) actAhead(t *testing.T, queue, payload string) noted {
	t.Helper()
	pushed := 0
	harness.Eventually(t, "jobs are reserved ahead", func() bool {
		done := len(s.notes(t, queue, "", "end")) == pushed
		found := len(s.notes(t, queue, "", "found")) > 0
		if done && !found {
			s.pushBacklog(t, queue, 10, payload)
			pushed += 1000
		}
		return found
	})
	return s.await(t, queue, "", "found", 1)
}

// workedOff waits until a queue is empty. Each job that was not deleted must have run once, as attempt 1.
func (s *site) workedOff(t *testing.T, queue string) (is harness.QueueStatus) {
	t.Helper()
	harness.Eventually(t, queue+" is empty", func() bool { is = s.Figures(queue); return is.Waiting() == 0 })

	started := map[string]bool{}
	for _, n := range s.notes(t, queue, "", "start") {
		if started[n.Job] || n.Attempts != 1 {
			t.Fatalf("job %s ran as attempt %d; it had run before: %v", n.Job, n.Attempts, started[n.Job])
		}
		started[n.Job] = true
	}
	if len(started) != is.Enqueued-is.Deleted {
		t.Errorf("%d jobs ran: %+v", len(started), is)
	}
	return is
}

func TestE2EWorkAhead(t *testing.T) {
	t.Parallel()
	tests := map[string]func(t *testing.T, s *site, queue string){
		"codes": testAsyncCodes, "crash": testAsyncAckBeforeCrash, "unique": testAsyncAckFreesKey,
		"long": testAheadOfLongJob, "pause": testAheadPaused, "delete": testAheadDeleted,
	}
	settings := ""
	for queue := range tests {
		settings += aheadWorker(t, queue)
	}
	s := startSite(t, settings)
	for queue, test := range tests {
		t.Run(queue, func(t *testing.T) { test(t, s, queue) })
	}
}

func testAsyncCodes(t *testing.T, s *site, queue string) {
	for payload, want := range map[string]string{
		"wrong": "[6,5,1]", "twice": "[1,1,1]", "ack, fail": "[1,5]", "fail, ack": "[1,5]", "many, ack": "[1,5]",
		strings.Repeat("é", 500_000): "1000000",
	} {
		if got := s.await(t, queue, s.push(t, queue, payload), "end", 1).code(); got != want {
			t.Errorf("%.20s: %s, want %s", payload, got, want)
		}
	}
	if is := s.workedOff(t, queue); is.Acked != 4 || is.Failed != 2 {
		t.Errorf("%+v", is)
	}
}

func testAsyncAckBeforeCrash(t *testing.T, s *site, queue string) {
	s.pushBacklog(t, queue, 2, "crash")
	if is := s.workedOff(t, queue); is.Acked != 200 {
		t.Errorf("%+v", is)
	}
}

// Each job pushes another with its own key. Jobs wait behind it, so the node is in no hurry with its ack.
func testAsyncAckFreesKey(t *testing.T, s *site, queue string) {
	const keys = 10
	s.Done("pause", queue)
	for i := range keys {
		s.pushBacklog(t, queue, 1, "short")
		key := fmt.Sprint("key", i)
		s.call(t, "pogo_queue_push_with", queue, "unique", map[string]string{"unique_key": key, "name": key})
	}
	last := s.push(t, queue, "short")
	s.Done("resume", queue)

	s.await(t, queue, last, "end", 1)
	if is, want := s.workedOff(t, queue), keys*102+1; is.Acked != want {
		t.Errorf("want %d jobs: %+v", want, is)
	}
}

func testAheadOfLongJob(t *testing.T, s *site, queue string) {
	s.actAhead(t, queue, "long")
	harness.Eventually(t, "the jobs behind it go back", func() bool { return s.Figures(queue).Reserved == 1 })
	s.open(t, queue)
	s.workedOff(t, queue)
}

func testAheadPaused(t *testing.T, s *site, queue string) {
	pauser := s.actAhead(t, queue, "pause").Job
	harness.Eventually(t, "the jobs go back", func() bool { return s.Figures(queue).Reserved == 0 })
	if starts := s.notes(t, queue, "", "start"); starts[len(starts)-1].Job != pauser {
		t.Errorf("job %s started after job %s had paused the queue", starts[len(starts)-1].Job, pauser)
	}
	s.Done("resume", queue)
	s.workedOff(t, queue)
}

func testAheadDeleted(t *testing.T, s *site, queue string) {
	deleted := strings.Trim(s.actAhead(t, queue, "delete").code(), `"`)
	if got := s.await(t, queue, "", "acted", 1).code(); got != "1" {
		t.Errorf("the delete answered %s", got)
	}
	if is := s.workedOff(t, queue); is.Deleted != 1 || len(s.notes(t, queue, deleted, "start")) > 0 {
		t.Errorf("job %s ran after it was deleted: %+v", deleted, is)
	}
}

// TestE2EWorkAheadKeepsLimits serves queues with limits alone, and then after a plain one that is never empty.
func TestE2EWorkAheadKeepsLimits(t *testing.T) {
	t.Parallel()
	s := startSite(t, "[queue.ordered]\ngroup_concurrency = 1\n[queue.capped]\nconcurrency = 50\n"+
		strings.Replace(aheadWorker(t, "plain"), `["plain"]`, `["plain", "ordered", "capped"]`, 1))
	workLimited := func() {
		for _, queue := range []string{"ordered", "capped"} {
			s.evals(t, `$each = array_map(fn ($i) => ['group' => 'g' . $i % 5], range(1, 15));
				$payloads = array_fill(0, 15, 'look');
				return json_decode(pogo_queue_push_many('`+queue+`', $payloads, ['each' => $each]))->code;`, "1")
			s.workedOff(t, queue)
			s.requireNothingAhead(t, queue, 0)
		}
	}
	workLimited()

	s.pushBacklog(t, "plain", 5, "feed")
	harness.Eventually(t, "plain jobs are reserved ahead", func() bool { return s.Figures("plain").Reserved > 3 })
	workLimited()
	s.open(t, "plain")
	s.workedOff(t, "plain")
}

// requireNothingAhead checks the jobs of a queue after the first few. All have the payload "look".
func (s *site) requireNothingAhead(t *testing.T, queue string, few int) {
	t.Helper()
	for _, n := range s.notes(t, queue, "", "start")[few:] {
		if behind := s.await(t, queue, n.Job, "end", 1).code(); n.code() != "false" || behind != "0" {
			t.Fatalf("job %s of queue %s has ahead=%s, and %s were reserved behind it", n.Job, queue, n.code(), behind)
		}
	}
}

// TestE2EWorkAheadByReload starts without the key, turns it on, and turns it off in the middle of a backlog.
func TestE2EWorkAheadByReload(t *testing.T) {
	t.Parallel()
	const queue = "jobs"
	s := startSite(t, worker(t, queue, "ahead.php", 1))
	without := string(harness.ReadFile(t, s.config()))
	reload := func(key string) {
		applied, restart, err := s.Reconfigured(t, func(string) string { return without + key })
		if err != nil || applied == "" || restart != "" {
			t.Fatalf("applied %q, needs a restart %q: %v", applied, restart, err)
		}
	}
	lastEntry := func() uint64 {
		doc, err := s.Document(t.Context(), "")
		if err != nil {
			t.Fatal(err)
		}
		return doc.Raft.Applied
	}
	requireOff := func() {
		before := s.workedOff(t, queue).Acked
		s.call(t, "pogo_queue_push_many", queue, slices.Repeat([]string{"look"}, 20))
		s.workedOff(t, queue)
		s.requireNothingAhead(t, queue, before)
	}
	requireOff()

	reload("work_ahead = true\n")
	harness.Eventually(t, "an entry serves five jobs", func() bool { // on a busy machine, jobs are long at times
		before := lastEntry()
		s.pushBacklog(t, queue, 5, "short")
		s.workedOff(t, queue)
		entries := lastEntry() - before
		t.Logf("500 jobs took %d entries", entries)
		return entries <= 100
	})

	s.pushBacklog(t, queue, 1, "feed")
	reload("work_ahead = false\n")
	s.open(t, queue)
	requireOff()
}

// TestE2EWorkAheadStops sends SIGTERM in the middle of a backlog that feeds itself.
func TestE2EWorkAheadStops(t *testing.T) {
	t.Parallel()
	const queue = "jobs"
	s := startSite(t, aheadWorker(t, queue))
	s.pushBacklog(t, queue, 10, "feed")
	harness.Eventually(t, "jobs are reserved ahead", func() bool { return s.Figures(queue).Reserved > 3 })
	s.Stop()
	before := len(s.notes(t, queue, "", "start"))

	s.open(t, queue)
	s.serve(t)
	if is := s.workedOff(t, queue); is.Acked != is.Enqueued || is.Acked == before {
		t.Errorf("%d jobs ran before the stop: %+v", before, is)
	}
}

func TestE2EALoopWorksAhead(t *testing.T) {
	t.Parallel()
	s := startSite(t, "[queue.urgent]\n[queue.usual]\n")
	php := s.plainPHP(t, filepath.Join(filepath.Dir(pogod(t)), "pogo.so"), "cli/ahead.php")
	if code, out, errs := ran(t, php); code != 0 || out != "ok" {
		t.Fatalf("%d %s%s", code, out, errs)
	}

	harness.Eventually(t, "its tray is back, and its notes are gone", func() bool {
		notes, _ := filepath.Glob(filepath.Join(s.Dir, "progress.*"))
		return s.Figures("usual").Reserved == 0 && len(notes) == 0
	})
}
