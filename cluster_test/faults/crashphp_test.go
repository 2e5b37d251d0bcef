//go:build php

package faults_test

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
	"pogod/internal/command"
)

// runPHP gives a node a jobs host that runs testdata/worker.php as the consumer of one of
// the queues, and returns the path of what the script records.
func runPHP(n *harness.Node) (record string) {
	n.T.Helper()
	app, record := filepath.Join(n.Home, "app"), filepath.Join(n.T.TempDir(), "php")
	script, err := os.ReadFile(filepath.Join("..", "testdata", "worker.php"))
	if err == nil {
		err = errors.Join(os.MkdirAll(filepath.Join(app, "public"), 0o700),
			os.WriteFile(filepath.Join(app, "worker.php"), script, 0o600))
	}
	if err != nil {
		n.T.Fatal(err)
	}
	n.NoScripts = true
	n.PHP = fmt.Sprintf("\n[php]\napp = %q\n\n[web]\nlisten = \"127.0.0.1:0\"\nprocesses = 1\n"+
		"\n[[worker]]\nname = \"php\"\nscript = \"worker.php\"\nqueues = [%q]\nprocesses = 4\nenv = { RECORD = %q }\n",
		app, harness.QueuePHP, record)
	return record
}

// TestCrashPHP is TestCrash with a PHP worker. Its host dies with its node.
func TestCrashPHP(t *testing.T) {
	n := harness.NewNode(t, harness.PHPBuild(t), "")
	record := runPHP(n)
	tr := harness.Trial{Rounds: harness.EnvInt(t, "POGOD_CRASH_ROUNDS", 3), Seed: harness.NewSeed(t), PHP: 5}
	handled := 0
	tr.Extra = func(h *harness.History) (err error) {
		handled, err = readPHP(h, record)
		return err
	}
	r, err := tr.Run(t, n)
	if err != nil {
		t.Error(err)
	}
	r.Require(t)
	t.Logf("deliveries to PHP: %d", handled)
	if handled == 0 {
		t.Error("PHP has handled nothing")
	}
}

// phpConns is the first connection's number of PHP's deliveries, each of which stands
// for a connection of its own.
const phpConns = 1_000_000

// readPHP adds what the PHP workers of some nodes recorded, in the order of their times.
// An ack without an answer is one of unknown outcome: the host died with its node. So is
// one that answered 5, which PHP gets for a lost lease and for a link that was lost after
// sending: the host may live a moment longer than its node, long enough to note it.
func readPHP(h *harness.History, paths ...string) (deliveries int, err error) {
	var lines [][]string
	for _, path := range paths {
		b, err := os.ReadFile(path)
		if err != nil {
			return 0, err
		}
		for line := range strings.Lines(string(b)) {
			w := strings.Fields(line)
			if len(w) != 5 {
				return 0, fmt.Errorf("not a line of testdata/worker.php: %q", line)
			}
			lines = append(lines, w)
		}
	}
	slices.SortStableFunc(lines, func(a, b []string) int { return strings.Compare(a[0], b[0]) }) // of one length
	conns := map[string]int{}                                                                    // by delivery id
	for _, w := range lines {
		n, _, _ := harness.ParsePayload(w[1])
		attempts, err := strconv.Atoi(w[2])
		job, number, _ := strings.Cut(w[4], ":")
		lease, err2 := strconv.ParseUint(number, 10, 64)
		if err := errors.Join(err, err2); err != nil {
			return 0, err
		}
		settle := harness.Event{What: harness.EvSettle, At: h.At, Verb: "ack", Job: job, Lease: lease}
		if w[3] == "-" {
			deliveries++
			settle.Conn = phpConns + deliveries
			conns[w[4]] = settle.Conn
			h.Add(harness.Event{
				What: harness.EvGot, At: h.At, Conn: settle.Conn, N: n, Queue: harness.QueuePHP, Job: job, Lease: lease,
				Attempts: attempts, Asked: h.At,
			})
			h.Add(settle)
			continue
		}
		settle.What, settle.Conn = harness.EvSettled, conns[w[4]]
		if settle.Code, err = strconv.Atoi(w[3]); err != nil {
			return 0, err
		}
		if settle.Code == int(command.Failure) {
			continue
		}
		h.Add(settle)
	}
	return deliveries, nil
}
