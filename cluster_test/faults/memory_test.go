package faults_test

import (
	"context"
	"fmt"
	"os"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

// These tests take the whole disk and all processors, so they run beside no other. POGOD_MEMORY_SECONDS lengthens them.

const smallMachine = 256 << 20

// onSmallMachines returns what prepares each of so many nodes.
func onSmallMachines(t *testing.T, nodes int) func(*harness.Node) {
	var groups []*harness.Cgroup
	for range nodes {
		groups = append(groups, harness.NewCgroup(t, smallMachine))
	}

	return func(n *harness.Node) {
		n.Cgroup = groups[0]
		groups = groups[1:]
		for _, name := range largeQueues {
			n.PHP += fmt.Sprintf("\n[queue.%s]\nmax_payload_bytes = '15M'\nvisibility_timeout = '1h'\n", name)
		}
	}
}

func TestLargeJobsFitOneSmallNode(t *testing.T) {
	prepare := onSmallMachines(t, 1)
	n := harness.NewNode(t, harness.Build(t, ""), "")
	prepare(n)
	n.Up()

	underLargeLoad(t, []*harness.Node{n}, func() {
		n.Kill() // it replays its log, with a backlog and with workers that wait
		n.Up()
	})
}

func TestLargeJobsFitThreeSmallNodes(t *testing.T) {
	c := harness.NewLoopbackCluster(t, harness.Build(t, ""), onSmallMachines(t, 3))
	leads, term := c.Leader(), c.Term()
	leader, wiped := c.Nodes[leads], c.Nodes[(leads+1)%3]
	id := wiped.ID()

	underLargeLoad(t, c.Nodes, func() {
		wiped.Kill()
		if err := os.RemoveAll(wiped.Dir); err != nil {
			t.Fatal(err)
		}
		harness.Eventually(t, "the wiped node is removed", func() bool {
			said, err := leader.Try("cluster", "leave", "--yes", id)
			return err == nil || strings.Contains(said, "is not a member")
		})

		began := time.Now()
		harness.Eventually(t, "it joins again", func() bool { // the load may cause an election
			made, _ := leader.Try("cluster", "token")
			_, err := wiped.Try("cluster", "join", leader.Addr, regexp.MustCompile(`pogod1_\S+`).FindString(made))
			return err == nil
		})
		wiped.Up()
		t.Logf("the wiped node was ready after %s", time.Since(began).Round(time.Second))
	})

	c.Whole()
	if _, differences := c.SameState(); len(differences) > 0 {
		t.Error(differences)
	}
	risen := c.Term() - term
	t.Logf("the term has risen by %d", risen)
	if risen > 2 { // the nodes share a disk, which may stall once, and the votes may be split
		t.Error("the load starts elections")
	}
}

// underLargeLoad calls strike while 32 clients push large jobs, and twelve workers take them.
func underLargeLoad(t *testing.T, nodes []*harness.Node, strike func()) {
	lasts := time.Duration(harness.EnvInt(t, "POGOD_MEMORY_SECONDS", 3)) * time.Second
	l := newLargeLoad(t, nodes)
	var pushers, others sync.WaitGroup
	defer pushers.Wait()
	defer others.Wait()
	working, stopWork := context.WithCancel(t.Context())
	defer stopWork()
	pushing, stopPushes := context.WithCancel(working)
	defer stopPushes()

	for i, n := range nodes {
		others.Go(func() { watchMemory(working, t, i, n.Cgroup) })
	}
	for i := range 12 {
		others.Go(func() { l.work(working, fmt.Sprint("worker", i), largeQueues[i%len(largeQueues)]) })
	}
	for _, send := range []largeSender{l.overHTTP, l.overLink} {
		for range 8 {
			pushers.Go(func() { l.push(pushing, send, mediumLines) })
			pushers.Go(func() { l.push(pushing, send, largeLines) })
		}
		pushers.Go(func() { l.push(pushing, send, smallLines) })
		pushers.Go(func() { l.browse(pushing) })
	}

	end := time.Now().Add(lasts)
	harness.Pause(pushing, lasts/3)
	l.awaitEachSize()
	easing := time.AfterFunc(max(lasts, 20*time.Second), func() { l.isEased.Store(true) }) // for a slow machine
	strike()
	if !easing.Stop() {
		t.Log("large pushes have paused until the node was back")
		harness.Eventually(t, "they go on", func() bool { return l.isEased.Swap(false) })
	}
	l.awaitEachSize()
	harness.Pause(pushing, time.Until(end))
	stopPushes()
	pushers.Wait()

	for lines, f := range l.figures() {
		t.Logf("pushes of %d bytes: %d accepted, the slowest in %s; %d failed",
			lines*len(payloadLine), f.accepted, f.slowest.Round(time.Millisecond), f.failed)
	}
	t.Logf("%d jobs are left after %s", l.missing(), (lasts + time.Since(end)).Round(time.Second))
	for left := l.missing(); left > 0; left = l.missing() {
		harness.Eventually(t, fmt.Sprintf("one of the last %d jobs runs", left), func() bool { return l.missing() < left })
	}
}

// watchMemory reports a node's peak and its kills, when ctx ends.
func watchMemory(ctx context.Context, t *testing.T, node int, group *harness.Cgroup) {
	peak := 0
	for harness.Pause(ctx, 10*time.Millisecond) {
		peak = max(peak, group.Used())
	}

	t.Logf("node %d had at most %d MiB", node, peak>>20)
	if group.Kills() > 0 {
		t.Errorf("node %d was killed for its memory", node)
	}
}
