//go:build samples

package faults_test

import (
	"os/exec"
	"slices"

	"pogod/cluster_test/harness"
)

// outsider is a node that must get no more jobs, unless it becomes a member under another id.
type outsider struct {
	node  *harness.Node
	id    string
	since int // how many jobs were accepted before
}

// shutOut says that a node is no member from now on, or not the holder of its id.
func (c *cell) shutOut(n *harness.Node, id string) {
	c.Nodes = slices.DeleteFunc(c.Nodes, func(member *harness.Node) bool { return member == n })
	c.outsiders = append(c.outsiders, outsider{n, id, len(c.accepted)})
}

// firstReady is what a node showed when it first answered 200 after a start.
type firstReady struct {
	node    *harness.Node
	process *exec.Cmd
	status  *harness.StatusDoc
	member  bool // it was to be one
	held    int  // jobs of the cluster when it started
}

func (c *cell) noteReady(n *harness.Node, status *harness.StatusDoc) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.firsts = append(c.firsts, firstReady{n, n.Cmd, status, slices.Contains(c.Nodes, n), len(c.held)})
}

// wasReady reports whether the node's present process has ever answered 200.
func (c *cell) wasReady(n *harness.Node) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.ContainsFunc(c.firsts, func(f firstReady) bool { return f.process == n.Cmd })
}

// ask asks the four questions, and ends all nodes.
func (c *cell) ask() {
	defer c.askDirectories() // also if the members never agree
	c.askReadiness()
	c.askOneCluster()
}

// askReadiness: was each node ready only when it had caught up, and a voter only with its vote?
func (c *cell) askReadiness() {
	for _, f := range c.firsts {
		if !f.member {
			continue
		}
		if jobs := f.status.Queue(harness.QueueLater).Pending; jobs != f.held {
			c.T.Errorf("ready only when caught up: the node at %s was ready with %d of %d jobs",
				f.node.Addr, jobs, f.held)
		}
		placed := func(m harness.Member) bool { return m.Self && (m.Voter || m.Worker) }
		if !slices.ContainsFunc(f.status.Raft.Members, placed) {
			c.T.Errorf("ready only when caught up: the node at %s was ready without its vote", f.node.Addr)
		}
	}
}

// askOneCluster: has nobody served but the members? Do all of them run, list each other and nobody else, take a job,
// and have one state?
func (c *cell) askOneCluster() {
	for _, f := range c.firsts {
		if !f.member {
			c.T.Errorf("one cluster: the node at %s was ready, and must be no member", f.node.Addr)
		}
	}
	if err := c.Exited(); err != nil {
		c.T.Errorf("one cluster: %v", err)
	}
	if c.T.Failed() {
		return // the rest would wait in vain
	}

	c.Whole()
	c.push() // the outsiders that still run have a last chance to get a job
	for _, n := range c.Nodes {
		id := n.ID()
		if slices.ContainsFunc(c.Nodes, func(member *harness.Node) bool { return !c.lists(member, id) }) {
			c.T.Errorf("one cluster: not all members list the node at %s", n.Addr)
		}
	}
	if count := authorities(c.Nodes...); count != 1 {
		c.T.Errorf("one cluster: the members have %d authorities", count)
	}
	if _, differ := c.SameState(); len(differ) > 0 {
		c.T.Errorf("one cluster: %v", differ)
	}

	for _, n := range c.all {
		if n.Cmd == nil || slices.Contains(c.Nodes, n) {
			continue
		}
		if _, err := n.Get(c.T.Context(), "/readyz"); err == nil {
			c.T.Errorf("one cluster: the node at %s is ready, and must be no member", n.Addr)
		}
	}
}

// askDirectories: has no outsider got a job, and is every accepted job in some directory?
func (c *cell) askDirectories() {
	for _, n := range c.all {
		n.Kill()
	}

	for _, o := range c.outsiders {
		for id, marks := range marksIn(c.T, o.node.Dir, c.accepted[o.since:]) {
			if id == o.id || !slices.Contains(c.Nodes, o.node) {
				c.T.Errorf("no data to an outsider: the node at %s has got %q as %s", o.node.Addr, marks, id)
			}
		}
	}

	missing := slices.Clone(c.accepted)
	for _, n := range c.all {
		if len(missing) == 0 {
			return
		}
		for _, marks := range marksIn(c.T, n.Dir, missing) {
			missing = slices.DeleteFunc(missing, func(mark string) bool { return slices.Contains(marks, mark) })
		}
	}
	if len(missing) > 0 {
		c.T.Errorf("no accepted job in no directory: %q are in none", missing)
	}
}
