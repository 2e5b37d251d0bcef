package faults_test

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/internal/testseed"
	"pogod/queue/outbox"
)

const (
	transactionPace = time.Second / 4
	maxWaitingRows  = 100 // beyond them no transaction begins, so that the end comes soon
	rowConsumers    = 3   // on each node
	rowsOfPage      = 50

	sweepPause   = 200 * time.Millisecond
	leftAfter    = 200 * time.Millisecond // a sweeper takes rows of that age
	longestStall = 1500 * time.Millisecond

	// Between two acts, a process dies once in so many times, and as often it stalls. The sweepers must keep up.
	writerMishaps  = 8
	sweeperMishaps = 40

	largePadding = 600 // bytes. The queue may have no room for such a row, and room for the next one.
	loadOutbox   = "load"
)

func declareOutboxQueue(n *harness.Node) {
	n.PHP += fmt.Sprintf(stepSection+"group_concurrency = 1\nmax_bytes = %d\n", harness.QueueRows, 4*largePadding)
}

// outboxLoad commits rows and pushes them as PHP does, while faults strike. Two sweepers work at once, whoever has
// the lease, and they forget each receipt as soon as they can.
type outboxLoad struct {
	c     *harness.Cluster
	table outboxTable
	judge *rowJudge

	ctx     context.Context
	stop    context.CancelFunc
	clients sync.WaitGroup

	stopWrites context.CancelFunc
	writers    sync.WaitGroup
}

// startOutboxLoad commits a transaction after each pace.
func startOutboxLoad(c *harness.Cluster, seed uint64, pace time.Duration) *outboxLoad {
	hasAtLeast(c.Nodes[0], stepsLevel)
	l := &outboxLoad{c: c, judge: newRowJudge()}
	var writing context.Context
	l.ctx, l.stop = context.WithCancel(c.T.Context())
	writing, l.stopWrites = context.WithCancel(l.ctx)
	c.T.Cleanup(func() { l.stop(); l.writers.Wait(); l.clients.Wait() })

	// All of these are ended by finish.
	l.writers.Go(func() { l.write(writing, rand.New(rand.NewPCG(seed, 4)), pace) })
	for _, n := range []*harness.Node{c.Nodes[0], c.Nodes[len(c.Nodes)-1]} {
		l.clients.Go(func() { l.process(n).repeat(sweepPause, (*outboxProcess).sweep) })
	}
	for _, n := range c.Nodes {
		for range rowConsumers {
			l.clients.Go(func() { l.process(n).repeat(harness.PollPause, (*outboxProcess).work) })
		}
	}
	return l
}

func (l *outboxLoad) write(ctx context.Context, r *rand.Rand, pace time.Duration) {
	for number := 1; harness.Pause(ctx, pace); number++ {
		if l.table.count() > maxWaitingRows {
			continue
		}

		prefix := fmt.Sprintf("%08d-", number)
		rows := drawRows(r, prefix)
		l.judge.commit(rows)
		l.table.commit(rows)

		p := l.process(l.c.Nodes[r.IntN(len(l.c.Nodes))])
		p.mishaps = writerMishaps
		l.writers.Go(func() { // ended by its answers
			defer p.close()
			p.relay(func(row outboxRow) bool { return strings.HasPrefix(row.Key, prefix) })
		})
	}
}

// drawRows returns those of a transaction. Some are more than the queue holds.
func drawRows(r *rand.Rand, prefix string) (rows []outboxRow) {
	last := map[string]string{}
	for i := range []int{1, 1, 2, 3, 10}[r.IntN(5)] {
		row := outboxRow{Key: fmt.Sprint(prefix, i), written: time.Now()}
		row.Padding = strings.Repeat("x", largePadding*r.IntN(2))
		if r.IntN(3) > 0 {
			row.Group = []string{"g", "h"}[r.IntN(2)]
			row.After = last[row.Group]
			last[row.Group] = row.Key
		}
		rows = append(rows, row)
	}
	return rows
}

// finish goes on until each sign has come, lets all rows become jobs, and judges.
func (l *outboxLoad) finish() []harness.Violation {
	var found []harness.Violation
	var signs map[string]int
	harness.Until(l.c.T, func() bool {
		found, signs = l.judge.soFar()
		return len(found) > 0 || !slices.Contains(slices.Collect(maps.Values(signs)), 0)
	}, func() string { return "the load of outboxes is too thin:\n" + listSigns(signs) })

	l.stopWrites()
	l.writers.Wait()
	jobs := l.drain()
	l.stop()
	l.clients.Wait()

	_, signs = l.judge.soFar()
	l.c.T.Logf("outboxes, in the end:\n%s", listSigns(signs))
	return l.judge.verdict(jobs)
}

// drain waits until the table is empty, and after it the queue. It returns how many jobs that has had.
func (l *outboxLoad) drain() (jobs int) {
	ctx, cancel := context.WithTimeout(l.ctx, harness.DrainWithin)
	defer cancel()
	for {
		rows := l.table.count()
		is := l.c.Nodes[0].Figures(harness.QueueRows)
		if rows+is.Waiting() == 0 || !harness.Pause(ctx, harness.LookPause) {
			return is.Enqueued
		}
	}
}

// outboxProcess stands for a PHP process on one node. It repeats no call: the sweepers find what it leaves behind.
type outboxProcess struct {
	*stepCaller
	table   *outboxTable
	judge   *rowJudge
	mishaps int
}

func (l *outboxLoad) process(n *harness.Node) *outboxProcess {
	return &outboxProcess{&stepCaller{ctx: l.ctx, nodes: []*harness.Node{n}}, &l.table, l.judge, sweeperMishaps}
}

func (p *outboxProcess) repeat(rest time.Duration, turn func(*outboxProcess)) {
	defer p.close()
	for harness.Pause(p.ctx, rest) {
		turn(p)
	}
}

// survives is called between two acts. It is false if the process dies there. It may stall first.
func (p *outboxProcess) survives() bool {
	switch testseed.N(p.mishaps) {
	case 0:
		return false
	case 1:
		return harness.Pause(p.ctx, testseed.N(longestStall))
	}
	return true
}

func outboxCall(call string, arguments map[string]any) link.Builder {
	all := map[string]any{"outbox": loadOutbox}
	maps.Copy(all, arguments)
	return link.Request(nil, link.Outbox).String(call).String(asJSON(all))
}

// gets makes a call, and reports whether it has its answer.
func (p *outboxProcess) gets(answer any, call string, arguments map[string]any) bool {
	code, body := p.call(outboxCall(call, arguments))
	if code == 0 || code == command.ShuttingDown || code == command.Failure {
		return false
	}
	if code != command.Accepted || json.Unmarshal(body, answer) != nil {
		p.judge.unexpected(call, fmt.Sprintf("%d %s", code, body))
		return false
	}
	return true
}

// relay looks, reads rows, pushes them and deletes them. It counts those that the node has.
func (p *outboxProcess) relay(wanted func(outboxRow) bool) int {
	var sight outbox.Looked
	if !p.survives() || !p.gets(&sight, "look", nil) || !p.survives() {
		return 0
	}

	rows := p.table.read(wanted)
	if len(rows) == 0 || !p.survives() {
		return 0
	}

	pushed := p.push(sight.Round, rows[:min(len(rows), rowsOfPage)])
	if len(pushed) > 0 && p.survives() {
		p.table.delete(pushed)
	}
	return len(pushed)
}

// push returns the keys of the rows that were accepted.
func (p *outboxProcess) push(round uint64, rows []outboxRow) (pushed []string) {
	var pushes []map[string]any
	for _, row := range rows {
		push := map[string]any{"queue": harness.QueueRows, "payload": asJSON(row)}
		if row.Group != "" {
			push["options"] = map[string]string{"group": row.Group}
		}
		pushes = append(pushes, push)
	}

	var answer outbox.Results
	p.gets(&answer, "push", map[string]any{"round": round, "keys": rowKeys(rows), "pushes": pushes})
	for i, r := range answer.Results {
		switch r.Code {
		case command.Accepted:
			p.judge.accepted(rows[i].Key, r.ID)
			pushed = append(pushed, rows[i].Key)
		case command.Unmet:
			p.judge.sentBack(rows[i].Key)
		case command.Full:
			p.judge.count(signRowsFull, 1)
		case command.ShuttingDown:
		default:
			p.judge.unexpected("push", asJSON(r))
		}
	}
	return pushed
}

func (p *outboxProcess) sweep() {
	p.gets(&outbox.Swept{}, "sweep", map[string]any{"sweeper": p.nodes[0].Socket(), "waiting": p.table.count()})

	for pushed := 1; pushed > 0; {
		p.forgetReceipts()
		pushed = p.relay(leftRows())
		p.judge.count(signSwept, pushed)
	}
}

// leftRows chooses the rows that are old enough now. If it read the clock for each row, it could leave one out and take
// the next of the same group.
func leftRows() func(outboxRow) bool {
	now := time.Now()
	return func(row outboxRow) bool { return now.Sub(row.written) > leftAfter }
}

func (p *outboxProcess) forgetReceipts() {
	var old outbox.Receipts
	if !p.gets(&old, "receipts", nil) || len(old.Keys) == 0 || !p.survives() {
		return
	}
	p.table.delete(old.Keys)

	var forgotten outbox.Forgotten
	if p.survives() && p.gets(&forgotten, "forget", map[string]any{"up_to": old.UpTo}) {
		p.judge.count(signForgotten, int(forgotten.Count))
	}
}

func (p *outboxProcess) work() {
	d, ok := p.reserve(harness.QueueRows)
	if !ok {
		return
	}

	p.judge.noteJob(d)
	if code, _ := p.call(d.request(link.Ack)); code != command.Accepted {
		p.close() // that gives the job back, for its group waits for it
	}
}

func TestASweeperThatStallsSkipsNoRow(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		var table outboxTable
		table.commit([]outboxRow{{Key: "a", written: time.Now()}, {Key: "b", After: "a", written: time.Now()}})

		isLeft := leftRows()
		rows := table.read(func(row outboxRow) bool {
			defer time.Sleep(2 * leftAfter)
			return isLeft(row)
		})
		if len(rows) > 0 && rows[0].Key != "a" {
			t.Errorf("it would push %q", rowKeys(rows))
		}
	})
}

// TestControlOutboxes takes a node that gets outboxes wrong: the load must find each bug.
func TestControlOutboxes(t *testing.T) {
	t.Parallel()
	for bug, want := range map[string]harness.Kind{
		"no-receipt": harness.RowTwice, "round-unchecked": harness.RowTwice, "row-overtakes": harness.OutOfOrder,
	} {
		t.Run(bug, func(t *testing.T) {
			n := harness.NewNode(t, harness.Build(t, "seeded"), "")
			declareOutboxQueue(n)
			n.Env = []string{bugEnv + "=" + bug}
			n.Up()
			l := startOutboxLoad(&harness.Cluster{T: t, Nodes: []*harness.Node{n}}, 1, transactionPace/10)

			harness.Eventually(t, fmt.Sprint("the bug is found: ", want), func() bool {
				found, _ := l.judge.soFar()
				i := slices.IndexFunc(found, func(v harness.Violation) bool { return v.Kind == want })
				if i >= 0 {
					t.Log(found[i])
				}
				return i >= 0
			})
		})
	}
}
