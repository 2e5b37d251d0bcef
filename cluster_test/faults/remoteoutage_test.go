package faults_test

import (
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

// sparedFor is how long no remote lease ends after an election or an outage.
const sparedFor = 30 * time.Second

// The promises to remote workers that a scene can find broken.
var (
	errLeaseLost = errors.New("a lease has not outlived the outage")
	errTrySpent  = errors.New("an offer has cost a try")
)

// TestRemoteJobsOutliveNodes plays scenes in which nodes go away. Those with a deliberate bug must find it.
func TestRemoteJobsOutliveNodes(t *testing.T) {
	t.Parallel()

	// The scenes mostly wait, so together they take only one of the places of -parallel.
	var scenes sync.WaitGroup
	defer scenes.Wait()
	for name, scene := range map[string]struct {
		play  func(*harness.Cluster) error
		nodes int
		bug   string
		want  error
	}{
		"all nodes killed":     {play: killBeyondLeases, nodes: voters},
		"single node killed":   {play: killBeyondLeases, nodes: 1},
		"single node stopped":  {play: freezeBeyondLeases, nodes: 1},
		"offering node killed": {play: killWithOffer, nodes: voters},

		"control of the session": {killBeyondLeases, 1, "remote-lease-in-session", errLeaseLost},
		"control of the kill":    {killBeyondLeases, 1, "tick-beats-ack", errLeaseLost},
		"control of the stop":    {freezeBeyondLeases, 1, "tick-beats-ack", errLeaseLost},
		"control of the offer":   {killWithOffer, 1, "lost-offer-spends", errTrySpent},
	} {
		scenes.Go(func() { // ended with its scene
			t.Run(name, func(t *testing.T) {
				if err := scene.play(nodesForRemote(t, scene.nodes, scene.bug)); !errors.Is(err, scene.want) {
					t.Errorf("found: %v; want: %v", err, scene.want)
				} else if err != nil {
					t.Log(err)
				}
			})
		})
	}
}

// nodesForRemote starts a single node or three. bug may be "".
func nodesForRemote(t *testing.T, nodes int, bug string) *harness.Cluster {
	variant := ""
	if bug != "" {
		variant = "seeded"
	}
	prepare := func(n *harness.Node) {
		declareStepQueues(n)
		admitRemoteWorkers(n)
		declareNumberedQueue(n)
		declareResultQueue(n)
		declareFamilyQueues(n)
		n.Env = []string{bugEnv + "=" + bug}
	}

	c := &harness.Cluster{T: t}
	if nodes == voters {
		c = harness.NewCluster(t, harness.Build(t, variant), prepare)
	} else {
		n := harness.NewNode(t, harness.Build(t, variant), "")
		prepare(n)
		n.Up()
		c.Nodes = append(c.Nodes, n)
	}

	for _, n := range c.Nodes {
		hasAtLeast(n, remoteLevel)
	}
	return c
}

func killBeyondLeases(c *harness.Cluster) error {
	return outlastLeases(c, (*harness.Node).Kill, (*harness.Node).Start)
}

func freezeBeyondLeases(c *harness.Cluster) error {
	// Otherwise the election at the node's start would still spare the leases when it wakes up.
	harness.Pause(c.T.Context(), sparedFor-harness.RemoteGrace)

	freeze := func(n *harness.Node) {
		if err := n.Freeze(); err != nil {
			c.T.Fatal(err)
		}
	}
	return outlastLeases(c, freeze, (*harness.Node).GoOn)
}

// outlastLeases takes all nodes away until two leases are over. The ack of one waits meanwhile. It might beat the
// first Tick by luck, so that of the other comes only when a Tick has made a delayed job ready.
func outlastLeases(c *harness.Cluster, leave, comeBack func(*harness.Node)) error {
	const timeout = time.Millisecond
	n := c.Nodes[0]
	k := remoteCallerAt(n)
	waiting, late := startRemoteJob(n, "waiting", timeout), startRemoteJob(n, "late", timeout)
	k.must(posting(jsonObject{"payload": "x", "delay": (harness.RemoteGrace + time.Second).Seconds()},
		"queues", harness.QueueLater, "jobs"))

	for _, n := range c.Nodes {
		leave(n)
	}
	worker := remoteCallerAt(c.Nodes[len(c.Nodes)-1])
	answer := make(chan remoteAnswer, 1)                     // the one
	go func() { answer <- worker.await(waiting.acking()) }() // ended by the answer
	harness.Pause(c.T.Context(), harness.RemoteGrace+2*time.Second)
	for _, n := range c.Nodes {
		comeBack(n)
	}

	n.Serving()
	harness.Eventually(c.T, "a Tick has come", func() bool { return n.Figures(harness.QueueLater).Delayed == 0 })
	holder := k.await(askingForHolder(late.name))
	acks := []remoteAnswer{k.await(late.acking()), <-answer}
	if is := n.Figures(harness.QueueRemote); is.Acked != 2 {
		return fmt.Errorf("%w: the acks were answered %s, and the queue is %+v", errLeaseLost, acks, is)
	}
	if holder.Lock.Fence != late.fence { // an ack also counts late, but a lock ends with its lease
		return fmt.Errorf("%w: a tied lock with fence %d has not outlived the outage: %s", errLeaseLost, late.fence, holder)
	}
	return nil
}

// killWithOffer kills the node that has offered a job with one try. Only a single node is started again.
func killWithOffer(c *harness.Cluster) error {
	offering, other := c.Nodes[len(c.Nodes)-1], c.Nodes[0]
	push := pushingRemote("one try")
	push.body["max_attempts"] = 1
	remoteCallerAt(offering).must(push)
	offer := awaitOffer(remoteCallerAt(offering))

	offering.Kill()
	if offering == other {
		offering.Up()
	}
	harness.Eventually(c.T, "the offer is over", func() bool { return other.Figures(offer.Queue).Reserved == 0 })
	if is := other.Figures(offer.Queue); is.Failed > 0 {
		return fmt.Errorf("%w: %+v", errTrySpent, is)
	}

	k := remoteCallerAt(other)
	if a := k.await(offer.accepting("test", longTimeout)); !a.NotHeld {
		return fmt.Errorf("the accept of an offer that has gone was answered %s", a)
	}
	if _, got := takeRemote(k, k, longTimeout); got.Attempts != 1 {
		return fmt.Errorf("%w: %s", errTrySpent, got)
	}
	return nil
}
