package faults_test

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/queue"
	"pogod/queue/queuejson"
	"pogod/server/api"
)

// limitQueue is a queue of the load of limits. Its consumers are more than its limits allow, also without one node.
type limitQueue struct {
	name      string
	limits    harness.Limits
	groups    []string      // "": jobs without a group
	consumers int           // on all nodes together
	works     time.Duration // the longest that one holds a job
	hangs     int           // one job in so many; its lease then takes a place for over five seconds
}

var limitQueues = []limitQueue{
	{
		harness.QueueCapped,
		harness.Limits{Concurrency: 4, GroupConcurrency: 2},
		[]string{"a", ""},
		9, 800 * time.Millisecond, 100,
	},
	{
		harness.QueuePaced,
		harness.Limits{
			Rate:      harness.Rate{Count: 12, Per: time.Second, Burst: 3},
			GroupRate: harness.Rate{Count: 4, Per: 2 * time.Second, Burst: 1},
		},
		[]string{"a", "b", ""},
		6, 20 * time.Millisecond, 20,
	},
	{
		harness.QueueOrdered,
		harness.Limits{GroupConcurrency: 1},
		[]string{"a", "b", "c", "d"},
		9, 100 * time.Millisecond, 10,
	},
}

// limitSection declares a queue in which a job ends only by its consumer's word.
const limitSection = "\n[queue.%s]\nmax_attempts = 0\nmax_failed = 10\n" +
	"visibility_timeout = '20s'\nbackoff = ['50ms']\n%s"

func limitSections() (text string) {
	for _, q := range limitQueues {
		text += fmt.Sprintf(limitSection, q.name, q.limits)
	}
	return text
}

func declareLimitQueues(n *harness.Node) { n.PHP += limitSections() }

// limitBacklog is how many jobs of each group are kept waiting for their first delivery.
const limitBacklog = 3

// limitLoad keeps queues with limits full, and works them on all nodes while faults strike.
type limitLoad struct {
	c                    *harness.Cluster
	stopPushes, stop     context.CancelFunc
	producers, consumers sync.WaitGroup
	hasRemoteWorkers     atomic.Bool // the consumers also take remote turns

	mu       sync.Mutex                // guards the rest
	counter  uint64                    // the highest id or lease that a client has got
	marks    []command.JobID           // of all accepted pushes
	waiting  map[command.JobID]string  // accepted and not delivered yet: its queue and group
	releases map[command.JobID]int     // that were sent, for each job that was delivered
	turns    map[string][]harness.Turn // by queue
	found    []harness.Violation
}

// limitJob is a job's payload.
type limitJob struct {
	Group string
	Hangs bool // it has a short time-out, which its first attempt meets
}

// startLimitLoad waits until the limits are in force.
func startLimitLoad(c *harness.Cluster, seed uint64) *limitLoad {
	awaitLimits(c.Nodes[0])
	l := &limitLoad{
		c: c, waiting: map[command.JobID]string{}, releases: map[command.JobID]int{},
		turns: map[string][]harness.Turn{},
	}
	var pushing, working context.Context
	working, l.stop = context.WithCancel(c.T.Context())
	pushing, l.stopPushes = context.WithCancel(working)
	c.T.Cleanup(func() { l.stop(); l.producers.Wait(); l.consumers.Wait() })

	r := rand.New(rand.NewPCG(seed, 2))
	start := func(ctx context.Context, all *sync.WaitGroup, node int, turn func(*optionClient)) {
		own := rand.New(rand.NewPCG(seed, r.Uint64()))
		all.Go(func() { stayWith(ctx, c.Nodes[node], own, turn) }) // ended by finish
	}
	for _, q := range limitQueues {
		for node := range c.Nodes {
			start(pushing, &l.producers, node, func(k *optionClient) { l.fill(k, q) })
		}
		for i := range q.consumers {
			node := i % len(c.Nodes)
			start(working, &l.consumers, node, func(k *optionClient) { l.work(k, q, node) })
		}
	}
	return l
}

// noNode is the node of a remote turn.
const noNode = -1

// hesitation is how late a remote worker accepts its offer. Only a rate is put to the test by that.
func (q limitQueue) hesitation(r *rand.Rand) time.Duration {
	if q.limits.Rate.Count == 0 || r.IntN(3) > 0 {
		return 0
	}
	return time.Duration(r.Int64N(int64(time.Second)))
}

func awaitLimits(n *harness.Node) {
	n.T.Helper()
	client := n.Caller(link.RolePHP, "")
	k := &optionClient{Client: client.C}
	harness.Eventually(n.T, "the limits are in force", func() bool {
		q, ok := k.status(harness.QueueOrdered)
		return ok && q.Limits.GroupConcurrency == 1 && levelOf(n) >= limitsLevel
	})
}

// stayWith takes turns on one connection, because its end would interrupt a job that is left to its time-out.
func stayWith(ctx context.Context, n *harness.Node, r *rand.Rand, turn func(*optionClient)) {
	for harness.Pause(ctx, harness.LookPause) {
		conn, err := link.Dial(ctx, n.Socket(), link.RolePHP, "")
		if err != nil {
			continue
		}
		keep := context.AfterFunc(ctx, conn.Close)
		k := &optionClient{Client: conn, Rand: r}
		for !k.lost && harness.Pause(ctx, harness.LookPause) {
			turn(k)
		}
		keep()
		conn.Close()
	}
}

// fill pushes a job for a group that has too few.
func (l *limitLoad) fill(k *optionClient, q limitQueue) {
	job := limitJob{Group: q.groups[k.IntN(len(q.groups))], Hangs: k.IntN(q.hangs) == 0}
	line := q.name + "/" + job.Group
	l.mu.Lock()
	others := slices.DeleteFunc(slices.Collect(maps.Values(l.waiting)), func(o string) bool { return o != line })
	l.mu.Unlock()
	if len(others) >= limitBacklog {
		return
	}

	options := map[string]any{}
	if job.Group != "" {
		options["group"] = job.Group
	}
	if job.Hangs {
		options["timeout"] = 0.3
	}
	if q.limits.GroupConcurrency == 1 { // elsewhere it would starve jobs, and they would be the whole backlog
		options["priority"] = k.IntN(3)
	}

	var answer struct{ ID string }
	k.ask(link.Request(nil, link.PushWith).String(q.name).String(asJSON(job)).String(asJSON(options)), &answer)
	if id, ok := command.ParseJobID(answer.ID); ok {
		l.mu.Lock()
		defer l.mu.Unlock()
		l.counter, l.marks = max(l.counter, id.Seq), append(l.marks, id)
		if _, delivered := l.releases[id]; !delivered {
			l.waiting[id] = line
		}
	}
}

func asJSON(v any) string {
	b, _ := json.Marshal(v) // of strings and numbers
	return string(b)
}

// work takes a job, holds it for a moment, and ends its attempt in one of all ways.
func (l *limitLoad) work(k *optionClient, q limitQueue, node int) {
	where := node
	if l.hasRemoteWorkers.Load() && k.IntN(remoteTurns) == 0 {
		defer k.asRemote(l.c, l.c.Nodes[node])()
		where = noNode
	}

	asked := time.Now()
	got := k.take(q.name, 2*time.Second, q.hesitation(k.Rand))
	id, lease, ok := queue.ParseDeliveryID(got.ID)
	if !ok {
		return
	}
	var job limitJob
	err := json.Unmarshal([]byte(got.Payload), &job)
	turn := harness.Turn{Job: id, Group: job.Group, Lease: lease, Attempts: got.Attempts, Node: where}
	ending := k.ending()
	turn.End = ending.end
	if job.Hangs && got.Attempts == 1 && k.remote == nil { // a remote lease would take its place for most of a run
		turn.End = harness.EndLeave
	}

	l.mu.Lock()
	if err != nil || got.Group != job.Group {
		l.found = append(l.found, harness.Violation{Kind: harness.Protocol, Text: fmt.Sprintf("delivered: %+v", got)})
	}
	explained := 1 + l.releases[id]
	if l.releases[id] += 0; turn.End == harness.EndRelease {
		l.releases[id]++
	}
	delete(l.waiting, id)
	l.counter = max(l.counter, lease)
	l.mu.Unlock()

	if turn.Attempts > explained {
		turn.Lost = lostAttempts(l.c.Nodes[node], q.name, id, turn.Attempts)
	}

	// The turn is on record before its end lets the next one begin.
	l.mu.Lock()
	at := len(l.turns[q.name])
	l.turns[q.name] = append(l.turns[q.name], turn)
	l.mu.Unlock()
	if turn.End == harness.EndLeave {
		return
	}

	harness.Pause(l.c.T.Context(), time.Duration(k.Int64N(int64(q.works))))
	l.mu.Lock()
	counter := l.counter
	l.mu.Unlock()
	mayBeLate := k.remote != nil && time.Since(asked) > harness.SureGrace // such an ack counts without a lease
	if k.settle(&queue.Delivery{Queue: q.name, Job: id, Lease: lease}, ending) && !mayBeLate {
		l.mu.Lock()
		l.turns[q.name][at].HeldAt = counter
		l.mu.Unlock()
	}
}

// ending draws a call that settles a delivery.
func (k *optionClient) ending() settlement {
	switch n := k.IntN(100); {
	case n < 2:
		return settlement{end: harness.EndRelease, delay: time.Second}
	case n < 15:
		return settlement{end: harness.EndRelease}
	case n < 35:
		holds := []string{"", "", "", "group", "group", "queue"}[k.IntN(6)]
		return settlement{harness.EndPostpone, time.Duration(k.IntN(3)) * 50 * time.Millisecond, holds}
	case n < 40:
		return settlement{end: harness.EndFail}
	}
	return settlement{end: harness.EndAck}
}

// lostAttempts counts the interruptions and time-outs in a job's history. It returns -1 if that cannot be read, or
// may have lost its beginning.
func lostAttempts(n *harness.Node, name string, id command.JobID, attempts int) (lost int) {
	const kept = 10
	ctx, cancel := context.WithTimeout(n.T.Context(), harness.HealedFor)
	defer cancel()
	body, err := n.Get(ctx, fmt.Sprint(api.ListQueues.Path, "/", name, "/jobs/", id))
	var job queuejson.JobStatus
	if err != nil || json.Unmarshal(body, &job) != nil || len(job.History) >= kept {
		return -1
	}
	if int(job.Attempts) < attempts { // a remote worker has got the job from another node, and n lags
		return -1
	}

	for _, a := range job.History {
		if a.Outcome == queue.Interrupted.String() || a.Outcome == queue.TimedOut.String() {
			lost++
		}
	}
	return lost
}

const unexcusedSign = ": deliveries without a lost attempt"

// judge checks what is on record so far. signs has their counts, by queue and name.
func (l *limitLoad) judge() (found []harness.Violation, signs map[string]int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	found, signs = slices.Clone(l.found), map[string]int{}
	for _, q := range limitQueues {
		f := harness.CheckLimits(q.name, q.limits, l.turns[q.name], l.marks)
		found = append(found, f.Violations...)
		for sign, count := range f.Signs {
			signs[q.name+": "+sign] = count
		}

		unexcused, byNode := 0, map[int]int{}
		for _, t := range l.turns[q.name] {
			byNode[t.Node]++
			if t.Lost == 0 {
				unexcused++
			}
		}
		signs[q.name+": deliveries"] = len(l.turns[q.name])
		signs[q.name+unexcusedSign] = unexcused
		for node := range l.c.Nodes {
			signs[fmt.Sprint("deliveries on node ", node)] += byNode[node]
		}
		if l.hasRemoteWorkers.Load() {
			signs[q.name+": deliveries to remote workers"] = byNode[noNode]
		}
	}
	return found, signs
}

// requireEnough fails the test unless each sign has come some times in each whole minute of faults, on average.
// The faults of a single minute may leave no time for that, and finish waits for each sign anyway.
func (l *limitLoad) requireEnough(lasted time.Duration) {
	_, signs := l.judge()
	for sign, count := range signs {
		if minutes := int(lasted / time.Minute); minutes > 1 && count < 3*minutes {
			harness.Errorf(l.c.T, "the load of limits was too thin: %s: %d in %s", sign, count, lasted)
		}
	}
	for _, q := range limitQueues { // a history excuses attempts, which must stay the exception
		if all := signs[q.name+": deliveries"]; lasted > time.Minute && 2*signs[q.name+unexcusedSign] < all {
			harness.Errorf(l.c.T, "most jobs of %s have lost attempts", q.name)
		}
	}
	l.c.T.Logf("limits, until the last fault was over:\n%s", listSigns(signs))
}

func listSigns(signs map[string]int) (text string) {
	for _, sign := range slices.Sorted(maps.Keys(signs)) {
		text += fmt.Sprintf("  %s: %d\n", sign, signs[sign])
	}
	return text
}

// finish goes on until each sign has come, lets all be worked off, and judges.
func (l *limitLoad) finish() []harness.Violation {
	t := l.c.T
	var found []harness.Violation
	var signs map[string]int
	harness.Until(t, func() bool {
		found, signs = l.judge()
		return len(found) > 0 || !slices.Contains(slices.Collect(maps.Values(signs)), 0)
	}, func() string { return "the load of limits is too thin:\n" + listSigns(signs) })

	l.stopPushes()
	l.producers.Wait()
	for _, q := range limitQueues {
		var is harness.QueueStatus
		harness.Until(t, func() bool {
			is = l.c.Nodes[0].Figures(q.name)
			return is.Waiting() == 0
		}, func() string { return fmt.Sprintf("jobs are left: %+v", is) })
	}
	l.stop()
	l.consumers.Wait()

	found, _ = l.judge()
	for id, line := range l.waiting {
		found = append(found, harness.Violation{Kind: harness.LostJob, Text: fmt.Sprint("job ", id, " of ", line)})
	}

	var record strings.Builder
	for _, q := range limitQueues {
		for _, turn := range l.turns[q.name] {
			fmt.Fprintf(&record, "%s %+v\n", q.name, turn)
		}
	}
	harness.WriteFile(t, filepath.Join(t.ArtifactDir(), "limits"), []byte(record.String()))
	return found
}

// TestControlLimits takes a node that gets a limit wrong: the load must find each, for queues and for groups.
func TestControlLimits(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		bug   string
		want  harness.Kind
		texts []string // a violation begins with each
	}{
		{"one-lease-more", harness.TooManyLeases, []string{"capped may", "capped, group"}},
		{"hasty-rate", harness.TooFast, []string{"paced may", "paced, group"}},
		{"head-loses-place", harness.OutOfOrder, []string{"in ordered"}},
		{"postponing-spends", harness.AttemptSpent, []string{"in "}},
	} {
		t.Run(c.bug, func(t *testing.T) {
			n := harness.NewNode(t, harness.Build(t, "seeded"), "")
			declareLimitQueues(n)
			n.Env = []string{bugEnv + "=" + c.bug}
			n.Up()
			l := startLimitLoad(&harness.Cluster{T: t, Nodes: []*harness.Node{n}}, 1)

			for _, text := range c.texts {
				harness.Eventually(t, fmt.Sprintf("the bug is found: %s: %s", c.want, text), func() bool {
					found, _ := l.judge()
					i := slices.IndexFunc(found, func(v harness.Violation) bool {
						return v.Kind == c.want && strings.HasPrefix(v.Text, text)
					})
					if i >= 0 {
						t.Log(found[i])
					}
					return i >= 0
				})
			}
		})
	}
}
