//go:build samples

package faults_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

// spareHost is the host of a cell that no member has at first.
const spareHost = voters + 1

// oneThread keeps forty nodes from spending the machine's cores on looking for work.
const oneThread = "GOMAXPROCS=1"

// cell is one cluster of TestWaysOfJoining. The Nodes of its Cluster are those that must be members now.
type cell struct {
	*harness.Cluster
	way     way
	subject *harness.Node   // joins in that way, and meets the event
	others  []*harness.Node // voters
	all     []*harness.Node // with those that are no members
	token   string          // the last one that was used

	pushes    int
	accepted  []string // the marks of all jobs
	held      []string // of those that the cluster must have: a rollback takes some away
	outsiders []outsider

	mu     sync.Mutex // guards firsts
	firsts []firstReady
}

// newCell forms a cluster of three voters that holds a job. The subject is among them only if it is a founder.
func newCell(t *testing.T, w way) *cell {
	t.Helper()
	c := &cell{Cluster: &harness.Cluster{T: t, LAN: harness.NewLAN(t, spareHost+1)}, way: w}
	for host := range voters {
		c.others = append(c.others, c.newNode(host))
	}

	if w.byHand {
		harness.Check(c.T, c.others[0].Configure())
		c.others[0].Run("cluster", "init")
		c.up(c.others[0])
		for _, n := range c.others[1:] {
			c.join(n)
		}
	} else {
		c.up(c.others...)
	}
	c.Whole()

	if w.founder {
		c.subject, c.others = c.others[voters-1], c.others[:voters-1]
	}
	c.push()
	return c
}

// newNode prepares an empty node with the voters' file.
func (c *cell) newNode(host int) *harness.Node {
	n := harness.NewNode(c.T, harness.Build(c.T, ""), "")
	n.Enter(c.LAN, host)
	n.Settings, n.Env = fmt.Sprintf("name = 'n%d'\n", host), []string{oneThread}
	if c.way.byHand {
		n.Cluster = "join = ['" + strings.Join(c.LAN.Addrs[:voters], ":8083', '") + ":8083']\n"
	} else {
		n.Env, n.Cluster = append(n.Env, foundingSecret), foundingKeys(c.LAN)+noneRevoked
	}
	c.all = append(c.all, n)
	return n
}

// newSubject prepares an empty node for the cell's way, on the host after those of the others.
func (c *cell) newSubject() *harness.Node {
	n := c.newNode(len(c.others))
	if c.way.disposable() {
		n.Env = []string{oneThread, credential(c.others[0], "pool")}
	}
	return n
}

// enter makes the subject a member, with a job that is accepted after that.
func (c *cell) enter() {
	if !c.way.founder {
		c.subject = c.newSubject()
		c.join(c.subject)
	}
	c.Whole()
	c.push()
}

// join lets an empty node in.
func (c *cell) join(n *harness.Node) {
	c.T.Helper()
	if c.way.byHand {
		c.useToken(n)
	}
	c.up(n)
}

// useToken runs "pogod cluster join". That gives up during a long election, and is then repeated.
func (c *cell) useToken(n *harness.Node) {
	c.T.Helper()
	args := []string{"cluster", "token"}
	if c.way.worker && n == c.subject {
		args = append(args, "--worker")
	}
	harness.Check(c.T, n.Configure())

	var said string
	harness.Until(c.T, func() bool {
		var err error
		c.token = regexp.MustCompile(`pogod1_\S+`).FindString(c.others[0].Run(args...))
		said, err = n.Try("cluster", "join", c.others[0].Addr, c.token)
		return err == nil
	}, func() string { return said })
}

// up starts nodes that must become ready as members. One with a credential may need its supervisor for that.
func (c *cell) up(nodes ...*harness.Node) {
	c.T.Helper()
	for _, n := range nodes {
		if !slices.Contains(c.Nodes, n) {
			c.Nodes = append(c.Nodes, n)
		}
	}

	c.run(nodes, harness.ReadyWithin)
	for _, n := range nodes {
		if hasEnded(n) && hasCredential(n) {
			c.run([]*harness.Node{n}, harness.ReadyWithin)
		}
		if !c.wasReady(n) {
			c.T.Fatalf("the node at %s did not become ready: %s", n.Addr, n.LastLine())
		}
	}
}

// knockFor is how long a node that neither ends nor becomes ready may try. It asks the members at least once a second.
const knockFor = 3 * time.Second

// knock lets nodes try that must not become members. They are left running, unless they end by themselves.
func (c *cell) knock(nodes ...*harness.Node) {
	c.Nodes = slices.DeleteFunc(c.Nodes, func(n *harness.Node) bool { return slices.Contains(nodes, n) })
	c.run(nodes, knockFor)
}

// comeBack starts a node whose data is of no use to the cluster. Only one with a credential becomes a member again.
func (c *cell) comeBack(n *harness.Node) {
	c.T.Helper()
	if c.way.disposable() {
		c.up(n)
	} else {
		c.knock(n)
	}
}

// run starts those of the nodes that do not run, and watches each until it is ready or has ended, or for so long after
// its first answer.
func (c *cell) run(nodes []*harness.Node, patience time.Duration) {
	var watching sync.WaitGroup
	defer watching.Wait()
	for _, n := range nodes {
		if n.Cmd == nil || hasEnded(n) {
			n.Start()
		}
		watching.Go(func() { // ended by the patience
			if doc := awaitFirstReady(c.T.Context(), n, patience); doc != nil {
				c.noteReady(n, doc)
			}
		})
	}
}

// requireEnded requires that a node which is no member ends by itself, with an error.
func (c *cell) requireEnded(n *harness.Node) {
	c.T.Helper()
	if slices.Contains(c.Nodes, n) || c.wasReady(n) { // ask judges those
		return
	}
	if n.Ended() == nil {
		c.T.Errorf("the node at %s has ended without an error", n.Addr)
	}
}

// requireID requires that a node still runs as the member that it was.
func (c *cell) requireID(n *harness.Node, id string) {
	c.T.Helper()
	if hasEnded(n) {
		c.T.Fatalf("the member at %s has ended: %s", n.Addr, n.LastLine())
	}
	if now := n.ID(); now != id {
		c.T.Errorf("the member at %s was %s, and is %s", n.Addr, id, now)
	}
}

// push has one job accepted, and waits until every member that runs has it.
func (c *cell) push() {
	c.T.Helper()
	c.pushPadded(0)
	for _, n := range c.Nodes {
		if n.Cmd != nil {
			harness.Eventually(c.T, "the member at "+n.Addr+" has the job", func() bool {
				doc, err := n.Document(c.T.Context(), "?consistent=1")
				return err == nil && doc.Queue(harness.QueueLater).Pending == len(c.held)
			})
		}
	}
}

// pushBacklog has so much accepted that a node needs a while to catch up.
func (c *cell) pushBacklog() {
	c.T.Helper()
	for range 12 {
		c.pushPadded(900 << 10)
	}
}

// pushPadded pushes a job with a mark of its own. Its key lets it be repeated, as during an election.
func (c *cell) pushPadded(padding int) {
	c.T.Helper()
	c.pushes++
	mark := fmt.Sprintf("<accepted job %d>", c.pushes)
	push := link.Request(nil, link.PushWith).String(harness.QueueLater).String(mark + strings.Repeat("x", padding)).
		String(fmt.Sprintf(`{"idempotency_key":%q}`, mark))
	mustAccept(c.others[0], push)
	c.accepted, c.held = append(c.accepted, mark), append(c.held, mark)
}

// remove takes an id off the list of members.
func (c *cell) remove(id string) {
	c.T.Helper()
	if c.lists(c.others[0], id) {
		harness.Eventually(c.T, "the node is removed", func() bool { // that is declined while it leads, or others lag
			_, err := c.others[0].Try("cluster", "leave", "--yes", "--force", id)
			return err == nil
		})
	}
	c.awaitUnlisted(id)
}

func (c *cell) awaitUnlisted(id string) {
	c.T.Helper()
	for _, n := range c.others {
		harness.Eventually(c.T, id+" is off the list", func() bool { return !c.lists(n, id) })
	}
}

func (c *cell) lists(n *harness.Node, id string) bool {
	c.T.Helper()
	doc, err := n.Document(c.T.Context(), "")
	harness.Check(c.T, err)
	return slices.ContainsFunc(doc.Raft.Members, func(m harness.Member) bool { return m.ID == id })
}

const noneRevoked = "revoked = []\n"

func (c *cell) revokeCredential() {
	for _, n := range c.others {
		_, _, err := n.Reconfigured(c.T, strings.NewReplacer(noneRevoked, "revoked = ['pool']\n").Replace)
		harness.Check(c.T, err)
	}
}

// restartOthers stops the other voters, changes each, and starts them.
func (c *cell) restartOthers(change func(*harness.Node)) {
	c.T.Helper()
	for _, n := range slices.Backward(c.others) {
		n.Kill()
		change(n)
	}
	c.up(c.others...)
}

// changeSecret gives a voter another secret, if it has one. Credentials are made from it, so they end with it.
func changeSecret(n *harness.Node) {
	if slices.Contains(n.Env, foundingSecret) {
		n.Env = []string{oneThread, foundingSecret + "-changed"}
	}
}
