package faults_test

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
	"pogod/internal/testseed"
	"pogod/queue"
)

const (
	familyPace      = time.Second // between two roots
	familyConsumers = 4           // on each node, and as many remote workers for each

	// familySection declares a queue whose jobs not even crashes end.
	familySection = stepSection + "max_crashes = 0\n"
)

func declareFamilyQueues(n *harness.Node) {
	n.PHP += fmt.Sprintf(familySection+familySection, harness.QueueFamilies, harness.QueueFamiliesRemote)
}

func familyRecord(t *testing.T) string { return filepath.Join(t.ArtifactDir(), "families") }

// declareFamilyWorker lets a node with PHP run the jobs of QueueFamiliesPHP. app is the folder of its application.
func declareFamilyWorker(n *harness.Node, app string) {
	installWorker(n.T, app, "family-load.php")
	n.PHP += fmt.Sprintf(familySection+"\n[[worker]]\nname = 'families'\nscript = 'family-load.php'\n"+
		"queues = [%[1]q]\nprocesses = 2\nenv = { RECORD = %q }\n", harness.QueueFamiliesPHP, familyRecord(n.T))
}

// familyLoad pushes parents with children and grandchildren, runs them, and retries them, while faults strike.
type familyLoad struct {
	c       *harness.Cluster
	queues  []string
	record  *os.File // PHP appends to it too
	ctx     context.Context
	stop    context.CancelFunc
	clients sync.WaitGroup

	stopPushes context.CancelFunc
	pushes     sync.WaitGroup

	mu    sync.Mutex // guards found
	found []harness.Violation
}

// startFamilyLoad needs nodes with declareFamilyQueues and admitRemoteWorkers. more are the queues of other workers.
func startFamilyLoad(c *harness.Cluster, seed uint64, pace time.Duration, more ...string) *familyLoad {
	hasAtLeast(c.Nodes[0], childrenLevel)
	l := &familyLoad{c: c, record: openRecord(c.T, familyRecord(c.T))}
	l.queues = append([]string{harness.QueueFamilies, harness.QueueFamiliesRemote}, more...)

	var pushing context.Context
	l.ctx, l.stop = context.WithCancel(c.T.Context())
	pushing, l.stopPushes = context.WithCancel(l.ctx)
	c.T.Cleanup(func() { l.stop(); l.pushes.Wait(); l.clients.Wait() })

	// All of these are ended by finish.
	l.pushes.Go(func() { l.produce(pushing, rand.New(rand.NewPCG(seed, 5)), pace) })
	for i, n := range c.Nodes {
		for k := range familyConsumers {
			l.clients.Go(func() { l.workOn(n) })
			l.clients.Go(func() { l.workRemotely(fmt.Sprintf("families-%d-%d", i, k)) })
		}
		l.clients.Go(func() { l.retryOn(n) })
	}
	return l
}

// caller returns one that goes through any of these nodes.
func (l *familyLoad) caller(nodes ...*harness.Node) *stepCaller {
	return &stepCaller{ctx: l.ctx, nodes: nodes, forget: forgetOneIn}
}

func (l *familyLoad) note(e harness.FamilyEvent) {
	if _, err := l.record.WriteString(asJSON(e) + "\n"); err != nil {
		harness.Errorf(l.c.T, "%v", err)
	}
}

// unexpected notes an answer that the call cannot have.
func (l *familyLoad) unexpected(call, name string, a stepAnswer) {
	if a.Code == 0 {
		return
	}

	l.mu.Lock()
	defer l.mu.Unlock()
	text := fmt.Sprintf("relative %s: %s was answered %+v", name, call, a)
	l.found = append(l.found, harness.Violation{Kind: harness.Protocol, Text: text})
}

// produce waits for each push, so an outage leaves no backlog.
func (l *familyLoad) produce(ctx context.Context, r *rand.Rand, pace time.Duration) {
	k := l.caller(l.c.Nodes...)
	defer k.close()

	for number := 0; harness.Pause(ctx, pace); number++ {
		root := newFamily(harness.FamilyPlans[number%len(harness.FamilyPlans)], r, l.queues)
		root.Name = fmt.Sprint(number)
		a := k.ask(pushingOnce(root.Queue, asJSON(root), "root "+root.Name, 0))
		if !a.accepted() {
			l.unexpected("its push", root.Name, a)
			continue
		}
		l.note(harness.FamilyEvent{
			What: harness.RootPushed, Plan: root.Plan, Name: root.Name, Queue: root.Queue, ID: a.ID,
		})
	}
}

func (l *familyLoad) workOn(n *harness.Node) {
	k := l.caller(n)
	defer k.close()
	for harness.Pause(l.ctx, harness.LookPause) {
		if d, ok := k.reserve(harness.QueueFamilies); ok {
			l.handle(linkFamily{k, &d}, &d)
		}
	}
}

func (l *familyLoad) workRemotely(worker string) {
	k := &remoteCaller{ctx: l.ctx, nodes: l.c.Nodes, via: atPort, forget: forgetOneIn}
	defer k.close()

	for harness.Pause(l.ctx, harness.LookPause) {
		offer := k.ask(polling(worker, time.Second, harness.QueueFamiliesRemote)).Offer
		if offer == nil {
			continue
		}
		if got := k.ask(offer.accepting(worker, 20*time.Second)); got.accepted() {
			id := remoteID{offer.Queue, got.ID}
			d := &stepDelivery{Delivery: id.parsed(), payload: got.Payload}
			d.Retried = got.Retried
			l.handle(remoteFamily{k, id}, d)
		}
	}
}

// retryOn is an operator. In all plans but one, it leaves failed children to the retry of their root.
func (l *familyLoad) retryOn(n *harness.Node) {
	k := l.caller(n)
	defer k.close()

	for harness.Pause(l.ctx, testseed.N(3*time.Second)) {
		for _, name := range l.queues {
			for _, job := range k.ask(listing(name, queue.IsFailed)).Jobs {
				isRoot := !strings.Contains(job.Payload, `"Root"`)
				if isRoot || strings.Contains(job.Payload, string(harness.SomeRetried)) {
					k.call(link.Request(nil, link.RetryFailed).String(name).String(job.ID))
				}
			}
		}
	}
}

// judge checks what is on record so far.
func (l *familyLoad) judge() *harness.StepFindings {
	f := harness.CheckFamilies(readRecord[harness.FamilyEvent](l.c.T, l.record.Name()), l.queues)

	l.mu.Lock()
	defer l.mu.Unlock()
	f.Violations = append(f.Violations, l.found...)
	return f
}

// windDown follows the last fault. By then each sign must have come once a minute, but the faults of a single minute
// may leave no time for that. So it goes on until each has come, and then lets the jobs end while other loads finish.
func (l *familyLoad) windDown(lasted time.Duration) {
	t, minutes, f := l.c.T, int(lasted/time.Minute), l.judge()
	rarest := func() int { return slices.Min(slices.Collect(maps.Values(f.Signs))) }

	t.Logf("families, until the last fault was over:\n%s", listSigns(f.Signs))
	if minutes > 1 && rarest() < minutes {
		harness.Errorf(t, "the load of families was too thin for %s", lasted)
	}

	harness.Until(t, func() bool {
		f = l.judge()
		return len(f.Violations) > 0 || rarest() > 0
	}, func() string { return "the load of families is too thin:\n" + listSigns(f.Signs) })
	l.stopPushes()
}

// finish waits for the last jobs, and judges. It follows windDown.
func (l *familyLoad) finish() []harness.Violation {
	giveUp := time.AfterFunc(harness.DrainWithin, l.stop)
	defer giveUp.Stop()

	l.pushes.Wait()
	left := l.jobsLeft()
	for left != nil && harness.Pause(l.ctx, repeatAfter) {
		left = l.jobsLeft()
	}
	l.stop()
	l.clients.Wait()

	f := l.judge()
	l.c.T.Logf("families, in the end:\n%s", listSigns(f.Signs))
	return slices.Concat(f.Violations, f.Missing, left)
}

// jobsLeft looks at all queues at one moment, because each pushes to the others.
func (l *familyLoad) jobsLeft() (left []harness.Violation) {
	doc, err := l.c.Nodes[0].Document(l.c.T.Context(), "?consistent=1")
	if err != nil {
		return []harness.Violation{{Kind: harness.NeverEnded, Text: err.Error()}}
	}
	for _, name := range l.queues {
		if is := doc.Queue(name); is.Waiting()+is.Failed > 0 {
			left = append(left, harness.Violation{Kind: harness.NeverEnded, Text: fmt.Sprintf("%+v", is)})
		}
	}
	return left
}

// TestControlChildCountedTwice takes a node that wakes a parent before its last child has ended.
func TestControlChildCountedTwice(t *testing.T) {
	t.Parallel()
	l := startFamilyLoad(nodesForRemote(t, 1, "child-counted-twice"), 1, familyPace/8)
	awaitViolation(t, harness.WentOnEarly, func() []harness.Violation { return l.judge().Violations })
}
