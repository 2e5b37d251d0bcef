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
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/command"
	"pogod/internal/link"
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
	*turnLog
	stopPushes, stop     context.CancelFunc
	producers, consumers sync.WaitGroup

	marks []command.JobID // of all accepted pushes; mu guards it
}

// limitJob is a job's payload.
type limitJob struct {
	Group string
	Hangs bool // it has a short time-out, which its first attempt meets
}

// startLimitLoad waits until the limits are in force.
func startLimitLoad(c *harness.Cluster, seed uint64) *limitLoad {
	awaitLimits(c.Nodes[0])
	l := &limitLoad{turnLog: newTurnLog(c)}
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
		l.notePush(id, line)
		l.mu.Lock()
		defer l.mu.Unlock()
		l.marks = append(l.marks, id)
	}
}

func asJSON(v any) string {
	b, _ := json.Marshal(v) // of strings and numbers
	return string(b)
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

	var record strings.Builder
	for _, q := range limitQueues {
		for _, turn := range l.turns[q.name] {
			fmt.Fprintf(&record, "%s %+v\n", q.name, turn)
		}
	}
	harness.WriteFile(t, filepath.Join(t.ArtifactDir(), "limits"), []byte(record.String()))
	return append(found, l.undelivered()...)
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
