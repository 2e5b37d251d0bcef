//go:build samples

package faults_test

import (
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"

	"pogod/cluster_test/harness"
)

// way is how a node becomes a member.
type way struct {
	name    string
	founder bool // it is one of the first three voters; otherwise it comes after them
	byHand  bool // the cluster has no secret, and its nodes join with tokens
	worker  bool
}

// disposable reports whether the node has a credential, with which it joins again by itself.
func (w way) disposable() bool { return w.worker && !w.byHand }

var ways = []way{
	{name: "founder", founder: true},
	{name: "voter-by-secret"},
	{name: "voter-by-token", byHand: true},
	{name: "worker-by-token", byHand: true, worker: true},
	{name: "worker-by-credential", worker: true},
}

// memberEvents are what happens to a member. Those that wait longest come first.
var memberEvents = []struct {
	name   string
	happen func(*cell)
}{
	{"wipe", (*cell).wipe},
	{"revocation", (*cell).revocation},
	{"forgotten-removal", (*cell).forgottenRemoval},
	{"voters-rolled-back-before-it", (*cell).rollbackBeforeSubject},
	{"voters-rolled-back", (*cell).rollbackOfVoters},
	{"rolled-back", (*cell).rollback},
	{"removal", (*cell).removal},
	{"clone", (*cell).clone},
	{"restart", (*cell).restart},
}

// cellsAtOnce is how many cells run side by side. They mostly wait, but many more would starve each other on two cores.
const cellsAtOnce = 10

// TestWaysOfJoining crosses each way of joining with each event, and asks the same four questions of each cell.
// It runs a sample of the cells, and make test-members runs all.
func TestWaysOfJoining(t *testing.T) {
	sample := harness.NewSample(t, len(memberEvents), len(ways))
	var cells sync.WaitGroup
	defer cells.Wait()

	running := make(chan struct{}, cellsAtOnce) // unlike t.Parallel, it keeps the order
	for row, event := range memberEvents {
		for column, w := range ways {
			if !sample.Has(row, column) {
				continue
			}
			running <- struct{}{}
			cells.Go(func() { // ended with its cell
				defer func() { <-running }()
				t.Run(event.name+"/"+w.name, func(t *testing.T) {
					c := newCell(t, w)
					defer c.ask() // also if the event could not go on, which the answers may explain
					event.happen(c)
				})
			})
		}
	}
}

// restart kills the subject, and then stops it. Each time it misses jobs.
func (c *cell) restart() {
	c.enter()
	id := c.subject.ID()
	c.subject.Kill()
	c.pushBacklog()
	c.up(c.subject)
	c.requireID(c.subject, id)

	c.subject.Stop()
	c.push()
	c.up(c.subject)
	if !c.way.disposable() { // which leaves at its stop
		c.requireID(c.subject, id)
	}
}

// wipe empties the subject's disk. Whatever supervises it starts it, before anybody gives it a token.
func (c *cell) wipe() {
	c.enter()
	id := c.subject.ID()
	wipeDisk(c.subject)
	c.pushBacklog()

	if c.way.byHand {
		c.knock(c.subject)
		wipeDisk(c.subject)
	}
	c.join(c.subject)
	if c.way.disposable() {
		c.remove(id) // as worker_timeout would
	}
}

// clone boots a copy of the subject's disk at another address, while the subject runs.
func (c *cell) clone() {
	c.enter()
	id, twin := c.subject.ID(), c.newNode(spareHost)
	twin.Env, twin.Settings = c.subject.Env, c.subject.Settings
	harness.Check(c.T, c.subject.Freeze())
	imageDisk(c.T, c.subject.Dir, twin.Dir)
	c.subject.GoOn()

	c.shutOut(twin, id)
	c.push()
	c.Whole()
	c.comeBack(twin)
	c.requireEnded(twin)
	c.requireID(c.subject, id)
}

// rollback puts an older snapshot of the subject's disk back. A new node then takes its place.
func (c *cell) rollback() {
	c.enter()
	id, old := c.subject.ID(), c.subject
	snapshot := c.snapshot(old)
	c.shutOut(old, id)
	c.push()

	snapshot.putBack()
	c.comeBack(old)
	c.requireEnded(old)
	c.remove(id)
	if !c.way.disposable() {
		c.subject = c.newSubject()
		c.join(c.subject)
	}
}

// rollbackOfVoters puts older snapshots of all voters' disks back. Only a worker node still has the later jobs.
func (c *cell) rollbackOfVoters() {
	c.enter()
	id, all := c.subject.ID(), c.others
	if !c.way.worker {
		all = append(slices.Clip(all), c.subject)
	}
	snapshot := c.snapshot(all...)
	c.push()

	c.subject.Kill()
	snapshot.putBack()
	c.goOnFrom(snapshot)
	if !c.way.worker {
		c.accepted = slices.Clone(c.held) // the later jobs were on these disks alone
		return
	}
	c.comeBack(c.subject)
	c.remove(id)
}

// rollbackBeforeSubject takes the other voters back to a time when the subject was no member. Only it has the later
// jobs.
func (c *cell) rollbackBeforeSubject() {
	if c.way.founder {
		c.rollbackBeforeFounding()
		return
	}

	snapshot := c.snapshot(c.others...)
	c.enter()
	id := c.subject.ID()
	c.subject.Kill()
	snapshot.putBack()
	c.shutOut(c.subject, id)
	c.goOnFrom(snapshot)
	c.comeBack(c.subject)
}

// rollbackBeforeFounding empties the disks of the other founders. They must wait until the subject is recovered.
func (c *cell) rollbackBeforeFounding() {
	c.enter()
	for _, n := range c.others {
		wipeDisk(n)
	}
	c.knock(c.others...)

	c.subject.Kill()
	c.subject.Run("cluster", "recover", "--yes")
	c.up(append(slices.Clip(c.others), c.subject)...)
}

// removal removes the subject while it is dead. Then it returns.
func (c *cell) removal() {
	c.enter()
	id := c.subject.ID()
	c.subject.Kill()
	c.remove(id)
	c.shutOut(c.subject, id)
	c.push()

	c.comeBack(c.subject)
	c.requireEnded(c.subject)
}

// forgottenRemoval has the subject ask for a data file, when nobody remembers its removal and it cannot join again.
func (c *cell) forgottenRemoval() {
	c.enter()
	id := c.subject.ID()
	c.subject.Kill()
	c.remove(id)
	c.shutOut(c.subject, id)

	c.restartOthers(func(n *harness.Node) {
		changeSecret(n)
		forgetPeer(n, id)
	})
	c.push()
	c.restartOthers(func(*harness.Node) {}) // so that their data files have that job

	harness.Check(c.T, os.Remove(filepath.Join(c.subject.Dir, "state.db")))
	c.knock(c.subject)
}

// revocation takes away what the subject has joined with, while it runs. Only a credential can be revoked. Any other
// node is removed by force: its secret is changed, or its token is used up. Then it tries again, also as an empty node.
func (c *cell) revocation() {
	c.enter()
	id := c.subject.ID()
	if c.way.disposable() {
		c.revokeCredential()
		c.awaitUnlisted(id)
	} else {
		c.restartOthers(changeSecret)
		c.remove(id)
	}
	c.shutOut(c.subject, id)
	c.push()

	empty := c.newNode(spareHost)
	empty.Env = c.subject.Env
	c.shutOut(empty, "")
	if c.way.byHand {
		harness.Check(c.T, empty.Configure())
		empty.Refused("cluster", "join", c.others[0].Addr, c.token)
	}
	c.knock(c.subject, empty)
}
