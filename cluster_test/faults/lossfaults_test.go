package faults_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
	"pogod/server/api"
)

// lossesEnv names the file that says which calls a node is to lose that was built with the patches;
// see package controls.
const lossesEnv = "POGOD_SEEDED_LOSSES"

func lossesFile(n *harness.Node) string { return filepath.Join(n.Home, "losses") }

// lose has the node lose each of these once, and no others. number is that of the fault.
func lose(n *harness.Node, number int, losses ...string) {
	n.T.Helper()
	replaceFile(n, lossesFile(n), fmt.Sprintf("%d\n%s\n", number, strings.Join(losses, "\n")))
}

// replaceFile writes a file that the running node may read at any time.
func replaceFile(n *harness.Node, path, text string) {
	n.T.Helper()
	harness.WriteFile(n.T, path+".new", []byte(text))
	if err := os.Rename(path+".new", path); err != nil {
		n.T.Fatal(err)
	}
}

// lostCalls counts what the nodes have lost, by call and part.
func lostCalls(c *harness.Cluster) map[string]int {
	count := map[string]int{}
	for _, n := range c.Nodes {
		b, _ := os.ReadFile(lossesFile(n) + ".done") // without it, nothing was lost
		for line := range strings.Lines(string(b)) {
			count[strings.TrimSpace(line)]++
		}
	}
	return count
}

// The calls between nodes: those that come all the time, and those that need an occasion.
var (
	steadyCalls = []string{"append", "heartbeat", "submit", "offer", "ping"}
	rareCalls   = []string{
		"vote", "pre-vote", "timeout-now", "file", "append-after-file", "peers", "open-session", "end-session",
		"read-index", "define", "transfer",
	}
)

// loseCalls has each node lose the request or the answer of the next call of each rare kind, and of some
// steady kinds. It gives an occasion for some rare ones. The faults that begin meanwhile give more.
func (s *siege) loseCalls(ctx context.Context, o *ongoing) {
	r := rand.New(rand.NewPCG(uint64(o.pick), 0))
	for _, n := range s.c.Nodes {
		var losses []string
		steady := slices.DeleteFunc(slices.Clone(steadyCalls), func(string) bool { return r.IntN(2) == 0 })
		for _, call := range append(steady, rareCalls...) {
			losses = append(losses, call+[]string{" request", " answer"}[r.IntN(2)])
		}
		lose(n, o.number, losses...)
	}

	n := s.c.Nodes[o.node]
	ask, cancel := context.WithTimeout(ctx, harness.HealedFor)
	defer cancel()
	harness.Pause(ask, 2*harness.LookPause) // the nodes read their files
	_, _ = n.Document(ask, "?consistent=1") // it may fail
	for range r.IntN(3) {                   // the first may get lost on its way to the leader
		change(ask, n, api.TransferLeadership.Path)
	}
}

// change posts to the admin endpoint, and returns the status; 0: there was no answer.
func change(ctx context.Context, n *harness.Node, path string) int {
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, "http://"+n.Admin+path, nil)
	if err != nil {
		n.T.Fatal(err)
	}
	req.Header.Set("Content-Type", "application/json")
	res, err := n.HTTP.Do(req)
	if err != nil {
		return 0
	}
	defer res.Body.Close()
	return res.StatusCode
}

// aroundStream is what is lost before the first append after a stream.
var aroundStream = []string{"", "file request", "file answer", "vote answer", "pre-vote answer"}

// stream leaves two nodes up, of which one needs the data file. The answer to the first append after the file
// is lost. The third node stays down until the two serve, or for so long that the checker must notice.
func (s *siege) stream(ctx context.Context, o *ongoing) error {
	c, behind := s.c, o.node
	away, err := s.kill(behind)
	if err != nil {
		return err
	}
	outgrowNode(ctx, c.Nodes[s.elected()])

	sender := s.elected()
	third := 3 - behind - sender
	gone, err := s.kill(third)
	if err != nil {
		return err
	}
	harness.Pause(ctx, time.Second) // the sender steps down, and its data file gets all that is committed
	const last = "append-after-file answer"
	before := lostCalls(c)[last]
	lose(c.Nodes[sender], o.number, last, aroundStream[o.pick%len(aroundStream)])
	c.Nodes[behind].Start()

	// The transfer takes as long as the file is large, so the node counts as down until then.
	readyOr(ctx, c.Nodes[behind], harness.ReadyWithin, func() bool { return lostCalls(c)[last] > before })
	if err := s.heal(away); err != nil {
		return err
	}
	readyOr(ctx, c.Nodes[behind], harness.AcceptedWithin+harness.PushTimeout+2*time.Second,
		func() bool { return false })

	lose(c.Nodes[sender], o.number)
	c.Nodes[third].Start()
	c.Whole()
	return s.heal(gone)
}

// readyOr waits until the node is ready or done is true, but no longer than most without a part of a data file.
func readyOr(ctx context.Context, n *harness.Node, most time.Duration, done func() bool) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	late := time.AfterFunc(most, cancel)
	defer late.Stop()

	var transfers harness.Transfers
	for !done() && harness.Pause(ctx, harness.LookPause) {
		if transfers.GoOn(n) {
			late.Reset(most)
		}
		if _, err := n.Get(ctx, "/readyz"); err == nil {
			return
		}
	}
}

// elected waits for a leader. It reads the ledgers, because a busy node is slow to answer.
func (s *siege) elected() (leader int) {
	harness.Eventually(s.c.T, "a node leads", func() bool {
		if err := s.differ(); err != nil {
			s.c.T.Fatal(err)
		}
		leader = s.leader()
		return leader >= 0
	})
	return leader
}

// outgrowWithin bounds the wait for a shorter log. It is kept for up to 30 s for a member that got the data file.
const outgrowWithin = 15 * time.Second

// outgrowNode pushes large jobs that expire at once, until the node's log has lost all that it holds now.
func outgrowNode(ctx context.Context, n *harness.Node) {
	last, k := lastEntry(n), n.Caller(link.RolePHP, "")
	defer k.C.Close()
	ballast := strings.Repeat("x", 1000<<10)

	ctx, cancel := context.WithTimeout(ctx, outgrowWithin)
	defer cancel()
	for ctx.Err() == nil {
		if doc, err := n.Document(ctx, ""); err == nil && doc.Storage.LogFirst > last+1 {
			return
		}
		k.Call(link.Request(nil, link.PushWith).String(harness.QueueBallast).String(ballast).
			String(harness.ExpiresAtOnce))
	}
}
