package harness

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"
)

// Cluster is nodes, three as a rule.
type Cluster struct {
	T     *testing.T
	LAN   *LAN // gives each node a network namespace; nil: all are on loopback
	Nodes []*Node

	Workers int // how many of the last nodes have no vote
}

// NewCluster makes a cluster of three voters that are ready. prepare is called before a
// node's first start; nil: nothing.
func NewCluster(t *testing.T, bin string, prepare func(n *Node)) *Cluster {
	t.Helper()
	return newCluster(t, NewLAN(t, 3), bin, prepare)
}

// NewLoopbackCluster is NewCluster without a LAN, so it needs no root.
func NewLoopbackCluster(t *testing.T, bin string, prepare func(n *Node)) *Cluster {
	t.Helper()
	return newCluster(t, nil, bin, prepare)
}

func newCluster(t *testing.T, lan *LAN, bin string, prepare func(n *Node)) *Cluster {
	t.Helper()
	c := &Cluster{T: t, LAN: lan}
	for i := range 3 {
		c.Add(bin, i, prepare)
	}
	c.Whole()
	return c
}

// Add starts one more node, on a host of the LAN: the first one begins the cluster, the
// others join with a token that is made with these options.
func (c *Cluster) Add(bin string, host int, prepare func(n *Node), token ...string) *Node {
	t := c.T
	t.Helper()
	n := NewNode(t, bin, "")
	if c.LAN != nil {
		n.Enter(c.LAN, host)
	} else {
		n.Addr = FreeAddress(t)
	}
	if prepare != nil {
		prepare(n)
	}
	if err := n.Configure(); err != nil {
		t.Fatal(err)
	}
	if len(c.Nodes) == 0 {
		n.Run("cluster", "init")
	} else {
		c.Nodes[0].Lets(n, token...)
	}
	n.Start()
	if err := n.Ready(); err != nil {
		t.Fatalf("node %d: %v", host, err)
	}
	c.Nodes = append(c.Nodes, n)
	return n
}

// Lets has a node join at this one, with a token that is made with these options.
func (n *Node) Lets(o *Node, token ...string) {
	n.T.Helper()
	made := n.Run(append([]string{"cluster", "token"}, token...)...)
	o.Run("cluster", "join", n.Addr, regexp.MustCompile(`pogod1_\S+`).FindString(made))
}

// Run runs a command of pogod to its end and returns what it says.
func (n *Node) Run(args ...string) string {
	n.T.Helper()
	out, err := n.Try(args...)
	if err != nil {
		n.T.Fatalf("pogod %v: %v\n%s", args, err, out)
	}
	return out
}

// Insist is run for a command that may be repeated. It tries again when the node says so, as during an election.
func (n *Node) Insist(args ...string) {
	n.T.Helper()
	var out string
	var err error
	Until(n.T, func() bool {
		out, err = n.Try(args...)
		return err == nil || !strings.Contains(out, "answers 503")
	}, func() string { return fmt.Sprintf("pogod %v: %s", args, out) })
	if err != nil {
		n.T.Fatalf("pogod %v: %v\n%s", args, err, out)
	}
}

// Try runs a command of pogod that may fail, and returns what it says.
func (n *Node) Try(args ...string) (string, error) {
	var out []byte
	err := n.Within(func() (err error) {
		out, err = n.Command(args...).CombinedOutput()
		return err
	})
	return string(out), err
}

// Refused runs a command of pogod that must fail and returns what it says.
func (n *Node) Refused(args ...string) (said string) {
	n.T.Helper()
	err := n.Within(func() error {
		said = TurnedAway(n.T, n.Command(args...))
		return nil
	})
	if err != nil {
		n.T.Fatal(err)
	}
	return said
}

// Ended waits until the process has ended by itself, and returns its error.
func (n *Node) Ended() error {
	n.T.Helper()
	select {
	case <-n.Exited:
		n.Cmd = nil
		return n.Err
	case <-time.After(EndWithin):
		n.T.Fatalf("the node did not end within %s", EndWithin)
		return nil
	}
}

// ID is that of the node, which runs.
func (n *Node) ID() string {
	n.T.Helper()
	return n.AwaitDocument().Node.ID
}

// Whole waits until all nodes are ready, and see as many members whose links are up, and
// which vote but for the workers.
func (c *Cluster) Whole() {
	c.T.Helper()
	for i, n := range c.Nodes {
		if err := n.Ready(); err != nil {
			c.T.Fatalf("node %d: %v", i, err)
		}
	}

	for i, n := range c.Nodes {
		var last string
		Until(c.T, func() bool {
			doc, err := n.Document(c.T.Context(), "")
			last = fmt.Sprint(doc, err)
			return err == nil && len(doc.Raft.Members) == len(c.Nodes) &&
				!slices.ContainsFunc(doc.Raft.Members, func(m Member) bool { return m.Voter == m.Worker || !m.Up })
		}, func() string {
			return fmt.Sprintf("node %d does not see %d members and their votes: %s", i, len(c.Nodes), last)
		})
	}
}

// Until asks again and again until f is true, and fails the test when that takes too long.
func Until(t *testing.T, f func() bool, failure func() string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), ReadyWithin)
	defer cancel()
	for !f() {
		if !Pause(ctx, 4*PollPause) {
			Fatalf(t, "after %s: %s", ReadyWithin, failure())
		}
	}
}

// HealedFor bounds a question to a node that was struck and may lag: its status first waits a second for the node's own
// writes.
const HealedFor = 2 * time.Second

// How long Leads waits. Even on an idle machine, a status waits 300 ms for a member that is paused or cut off.
const (
	leaderWithin = 5 * time.Second        // for a node that says that it leads
	rivalWithin  = 300 * time.Millisecond // after that, for one with a later term
)

// Leads returns the number of the node that leads, of those that run and answer; -1 when there is none.
func (c *Cluster) Leads() int {
	ctx, cancel := context.WithTimeout(c.T.Context(), leaderWithin)
	defer cancel()

	terms := make([]uint64, len(c.Nodes)) // 0: it does not lead
	var asking sync.WaitGroup
	for i, n := range c.Nodes {
		if !n.runs() {
			continue
		}
		asking.Go(func() { // ended by the answer, or by ctx
			if doc, err := n.Document(ctx, ""); err == nil && doc.Raft.State == "Leader" {
				terms[i] = doc.Raft.Term
				time.AfterFunc(rivalWithin, cancel)
			}
		})
	}
	asking.Wait()

	if latest := slices.Max(terms); latest > 0 {
		return slices.Index(terms, latest)
	}
	return -1
}

// Leader waits for one.
func (c *Cluster) Leader() int {
	c.T.Helper()
	i := -1
	Until(c.T, func() bool { i = c.Leads(); return i >= 0 }, func() string { return "no node leads" })
	return i
}

// Term is that of the group.
func (c *Cluster) Term() uint64 {
	c.T.Helper()
	return c.Nodes[c.Leader()].AwaitDocument().Raft.Term
}

// SameState asks all nodes for the hash of their states until they have said it for the
// same entry. It returns the hash, or a violation: two nodes differ.
func (c *Cluster) SameState() (string, []Violation) {
	c.T.Helper()
	said := map[uint64]map[int]string{} // by entry and node
	var agreed string
	var differ []Violation
	Until(c.T, func() bool {
		docs := make([]*StatusDoc, len(c.Nodes))
		var all sync.WaitGroup
		for i, n := range c.Nodes { // at once: a large state takes longer than there is between two entries
			all.Go(func() { docs[i], _ = n.Document(c.T.Context(), "?hash=1") }) // ended by the answer
		}
		all.Wait()
		for i, doc := range docs {
			if doc == nil || doc.Storage.Hash == "" {
				continue
			}
			at := doc.Storage.HashIndex
			if said[at] == nil {
				said[at] = map[int]string{}
			}
			for k, hash := range said[at] {
				if hash != doc.Storage.Hash {
					differ = append(differ, Violation{
						hashKind, fmt.Sprintf("at entry %d node %d has %s and node %d has %s",
							at, k, hash, i, doc.Storage.Hash),
					})
					return true
				}
			}
			said[at][i] = doc.Storage.Hash
			if len(said[at]) == len(c.Nodes) {
				agreed = fmt.Sprintf("%.16s at entry %d", doc.Storage.Hash, at)
				return true
			}
		}
		return false
	}, func() string { return fmt.Sprintf("the nodes have not shown their states at the same entry: %v", said) })
	return agreed, differ
}

// Exited returns an error when a node has ended by itself.
func (c *Cluster) Exited() error {
	for i, n := range c.Nodes {
		if n.Cmd == nil {
			continue
		}
		select {
		case <-n.Exited:
			return fmt.Errorf("%w: node %d: %w: %s", ErrExited, i, n.Err, n.LastLine())
		default:
		}
	}
	return nil
}

// StartLoad starts the load on all nodes.
func (c *Cluster) StartLoad(spec LoadSpec) *Loader {
	c.T.Helper()
	for _, n := range c.Nodes {
		spec.Sockets = append(spec.Sockets, n.Socket())
	}
	spec.FastWay = c.Nodes[0].FastWay
	l := startLoad(c.T, spec)
	if line, err := l.Ask("loaded", nil); err != nil || line != "loaded" {
		c.T.Fatal(line, err)
	}
	return l
}

// UsualLoad starts the load that most tests use, with so many pushes a second.
func (c *Cluster) UsualLoad(rate int) *Loader {
	c.T.Helper()
	return c.StartLoad(LoadSpec{
		Seed: NewSeed(c.T), Producers: Producers, Consumers: Consumers, Late: Lates,
		Outstanding: Outstanding, Rate: rate,
	})
}

// Tell gives the load a command whose answer is its first word.
func (l *Loader) Tell(command string) error {
	word, _, _ := strings.Cut(command, " ")
	if line, err := l.Ask(command, nil); err != nil || line != word {
		return errors.Join(err, fmt.Errorf("the load answered %q to %q", line, command))
	}
	return nil
}

// Killed kills a node; the load sees the end of all that was outstanding there.
func (c *Cluster) Killed(l *Loader, i, round int) error {
	c.Nodes[i].Kill()
	_, err := l.killed(i, round)
	return err
}

// Judge lets all be worked off once the faults are over, and judges. The error is that of
// what was not worked off.
func (c *Cluster) Judge(l *Loader, extra func(*History) error) (*Report, error) {
	c.T.Helper()
	c.Whole()
	if line, err := l.Ask("stop", nil); err != nil || line != "stopped" {
		c.T.Fatal(line, err)
	}
	n := c.Nodes[c.Leader()]
	queues, drainErr := n.Drained()
	hash, differ := c.SameState()
	failed, err := n.takeFailed()
	if err != nil {
		c.T.Fatal(err)
	}
	h := newHistory(allRules)
	h.nodes, h.workers, h.pushTimeout = len(c.Nodes), c.Workers, PushTimeout
	r := l.judge(h, extra, failed)
	r.hash = hash
	r.Violations = append(r.Violations, differ...)
	for _, n := range c.Nodes {
		r.disagree(n)
	}
	if queues != nil {
		r.compare(queues)
	}
	return r, drainErr
}

// PushTimeout is the default of [node] push_timeout.
const PushTimeout = 10 * time.Second

// Consistent checks what must be at the end of every run with faults. err is that of
// cluster.judge.
func (r *Report) Consistent(t *testing.T, err error) {
	t.Helper()
	r.Sound(t, err)
	if r.accepted == 0 || r.failed == 0 || r.justified() == 0 {
		Errorf(t, "the load was too thin: some of its kinds of job never came")
	}
}

// Sound is Consistent for a load that is too light to have each kind of job.
func (r *Report) Sound(t *testing.T, err error) {
	t.Helper()
	t.Logf("\n%s", r)
	if err != nil {
		Errorf(t, "%v", err)
	}
	r.requireNoViolation(t)
}

// LookPause is how long eventually waits before it looks again.
const LookPause = 20 * time.Millisecond

// Eventually waits until cond holds.
func Eventually(t *testing.T, what string, cond func() bool) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), ReadyWithin)
	defer cancel()
	for !cond() {
		if !Pause(ctx, LookPause) {
			Fatalf(t, "not within %s: %s", ReadyWithin, what)
		}
	}
}
