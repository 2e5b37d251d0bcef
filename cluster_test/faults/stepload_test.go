package faults_test

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/internal/testseed"
	"pogod/queue"
)

const (
	stepPace      = time.Second / 3 // between two jobs
	jobsPerMinute = 100             // must end while faults strike
	stepConsumers = 12              // on each node, and as many for children: enough for slow commits
	shareOneIn    = 5               // of the jobs is for PHP workers, if there are any, and one for remote workers
	forgetOneIn   = 15              // of the answers
	stallTimeout  = time.Second     // of a job that stalls
	signalName    = "paid"
)

// stepJob is a job's payload. testdata/app/workers/step-load.php reads it too.
type stepJob struct {
	Number   int
	Sleep    float64 // seconds
	Timeout  float64 // likewise, of its wait
	StallsAt int     // its first attempt outlasts its lease in that step; 0: in none
}

// stepChild is the payload of a job that a step has pushed.
type stepChild struct {
	Job, Step int
	Value     uint64
}

// signalPlan says how a job gets its signal.
type signalPlan struct {
	cue         int           // the step whose child makes it send; 0: the push
	least, most time.Duration // later
	senders     int           // each with a value of its own
	timeout     time.Duration
}

var signalPlans = map[string]signalPlan{
	"early":       {0, 0, 0, 1, harness.StepTimeout},
	"asleep":      {harness.BeforeSleep, 0, harness.StepSleep, 1, harness.StepTimeout},
	"at the wait": {harness.BeforeWait, 0, 0, 1, queue.Forever},
	"on time":     {harness.BeforeWait, 100 * time.Millisecond, 3 * time.Second, 1, queue.Forever},
	"twice":       {harness.BeforeWait, 0, time.Second, 2, queue.Forever},
	"near":        {harness.BeforeWait, 800 * time.Millisecond, 1100 * time.Millisecond, 1, harness.StepTimeout},
	"late":        {harness.BeforeWait + 1, 0, 0, 1, harness.StepTimeout},
	"never":       {0, 0, 0, 0, harness.StepTimeout},
}

// stepLoad pushes jobs with steps at a steady pace, signals them, and retries those that fail, while faults strike.
type stepLoad struct {
	c       *harness.Cluster
	queues  []string // that get jobs
	record  *os.File // PHP appends to it too, so its lines are in the order in which things happened
	ctx     context.Context
	stop    context.CancelFunc
	clients sync.WaitGroup

	stopPushes context.CancelFunc
	pushes     sync.WaitGroup

	mu        sync.Mutex               // guards the rest
	cues      map[[2]int]chan struct{} // by job and step; closed when that child has come
	abandoned map[[2]int]*stepAttempt  // likewise: the attempt that was cut off in it
	found     []harness.Violation
}

func stepRecord(t *testing.T) string { return filepath.Join(t.ArtifactDir(), "steps") }

// declareStepWorker lets a node with PHP run the jobs of QueueStepsPHP. app is the folder of its application.
func declareStepWorker(n *harness.Node, app string) {
	installWorker(n.T, app, "step-load.php")
	n.PHP += fmt.Sprintf(stepSection+"max_crashes = 0\n\n[[worker]]\nname = 'steps'\nscript = 'step-load.php'\n"+
		"queues = [%[1]q]\nprocesses = 2\nenv = { RECORD = %q }\n", harness.QueueStepsPHP, stepRecord(n.T))
}

// startStepLoad pushes a job after each pace. queues has QueueSteps, and the others that have workers.
func startStepLoad(c *harness.Cluster, seed uint64, pace time.Duration, queues []string) *stepLoad {
	hasAtLeast(c.Nodes[0], stepsLevel)
	l := &stepLoad{
		c: c, queues: queues, record: openRecord(c.T, stepRecord(c.T)),
		cues: map[[2]int]chan struct{}{}, abandoned: map[[2]int]*stepAttempt{},
	}
	var pushing context.Context
	l.ctx, l.stop = context.WithCancel(c.T.Context())
	pushing, l.stopPushes = context.WithCancel(l.ctx)
	c.T.Cleanup(func() { l.stop(); l.pushes.Wait(); l.clients.Wait() })

	// All of these are ended by finish.
	l.pushes.Go(func() { l.produce(pushing, rand.New(rand.NewPCG(seed, 3)), pace) })
	for _, n := range c.Nodes {
		for range stepConsumers {
			l.clients.Go(func() { l.stayWith(n, harness.LookPause, l.work) })
			l.clients.Go(func() { l.stayWith(n, harness.LookPause, l.takeChild) })
		}
		l.clients.Go(func() { l.stayWith(n, time.Second, l.retryFailed) })
	}
	return l
}

// caller returns one that goes through any of these nodes.
func (l *stepLoad) caller(nodes ...*harness.Node) *stepCaller {
	return &stepCaller{ctx: l.ctx, nodes: nodes, forget: forgetOneIn}
}

// askAny makes one call through any node.
func (l *stepLoad) askAny(request link.Builder) stepAnswer {
	k := l.caller(l.c.Nodes...)
	defer k.close()
	return k.ask(request)
}

func (l *stepLoad) stayWith(n *harness.Node, rest time.Duration, turn func(*stepCaller)) {
	k := l.caller(n)
	defer k.close()
	for harness.Pause(l.ctx, rest) {
		turn(k)
	}
}

func (l *stepLoad) note(e harness.StepEvent) {
	if _, err := l.record.WriteString(asJSON(e) + "\n"); err != nil {
		harness.Errorf(l.c.T, "%v", err)
	}
}

// unexpected notes an answer that the call cannot have.
func (l *stepLoad) unexpected(call string, job int, a stepAnswer) {
	if a.Code == 0 {
		return
	}

	l.mu.Lock()
	defer l.mu.Unlock()
	text := fmt.Sprintf("job %d: %s was answered %d: %s", job, call, a.Code, a.Message)
	l.found = append(l.found, harness.Violation{Kind: harness.Protocol, Text: text})
}

// produce keeps its pace, however long a push takes.
func (l *stepLoad) produce(ctx context.Context, r *rand.Rand, pace time.Duration) {
	begin, plans := time.Now(), slices.Sorted(maps.Keys(signalPlans))
	for number := 1; harness.Pause(ctx, time.Until(begin.Add(time.Duration(number)*pace))); number++ {
		plan := signalPlans[plans[r.IntN(len(plans))]]
		job := stepJob{Number: number, Sleep: harness.StepSleep.Seconds(), Timeout: plan.timeout.Seconds()}
		if r.IntN(12) == 0 {
			job.StallsAt = 1 + r.IntN(harness.StepsOfJob)
		}

		l.pushes.Go(func() { l.push(job, plan) }) // ended by its answer
	}
}

func (l *stepLoad) queueOf(job int) string {
	shares := [shareOneIn]string{harness.QueueStepsPHP, harness.QueueStepsRemote}
	if name := shares[job%shareOneIn]; slices.Contains(l.queues, name) {
		return name
	}
	return harness.QueueSteps
}

func (l *stepLoad) push(job stepJob, plan signalPlan) {
	name, cue := l.queueOf(job.Number), make(chan struct{})
	if plan.cue == 0 {
		close(cue)
	} else {
		l.mu.Lock()
		l.cues[[2]int{job.Number, plan.cue}] = cue
		l.mu.Unlock()
	}

	key, timeout := fmt.Sprint("job ", job.Number), time.Duration(0)
	if job.StallsAt > 0 {
		timeout = stallTimeout
	}
	a := l.askAny(pushingOnce(name, asJSON(job), key, timeout))
	if !a.accepted() {
		l.unexpected("its push", job.Number, a)
		return
	}
	l.note(harness.StepEvent{What: harness.JobPushed, Job: job.Number, ID: a.ID})

	after := plan.least + testseed.N(plan.most-plan.least+1)
	for sender := range plan.senders {
		l.clients.Go(func() { // ended by finish
			select {
			case <-cue:
			case <-l.ctx.Done():
			}
			if !harness.Pause(l.ctx, after) {
				return
			}

			// A job that has failed has no unique key, but its first id always leads to it.
			value := uint64(100*job.Number + 10*sender)
			if testseed.N(2) == 0 || l.signal(job.Number, receiver{queue: name, key: key}, value+1).Gone {
				l.signal(job.Number, receiver{queue: name, id: a.ID}, value+2)
			}
		})
	}
}

func (l *stepLoad) signal(job int, to receiver, value uint64) stepAnswer {
	note := func(what harness.StepWhat) { l.note(harness.StepEvent{What: what, Job: job, Value: value}) }
	note(harness.SignalSent)
	a := l.askAny(to.signalling(signalName, fmt.Sprint(value)))

	switch {
	case a.accepted() && a.Duplicate:
		note(harness.SignalDuplicate)
	case a.accepted():
		note(harness.SignalAccepted)
	case a.Code == command.Unmet:
		note(harness.SignalLate)
	case !a.Gone:
		l.unexpected("a signal", job, a)
	}
	if !a.repeated && (a.Gone || a.Duplicate) {
		note(harness.SignalRefused)
	}
	return a
}

func (l *stepLoad) takeChild(k *stepCaller) {
	if d, ok := k.reserve(harness.QueueChildren); ok {
		l.noteChild(d)
		k.call(d.request(link.Ack))
	}
}

func (l *stepLoad) noteChild(d stepDelivery) {
	var child stepChild
	if err := json.Unmarshal([]byte(d.payload), &child); err != nil {
		harness.Errorf(l.c.T, "child %s: %v", d.Job, err)
	}
	l.note(harness.StepEvent{
		What: harness.ChildCame, Job: child.Job, ID: d.Job.String(), Step: child.Step, Value: child.Value,
	})

	l.mu.Lock()
	at := [2]int{child.Job, child.Step}
	if cue := l.cues[at]; cue != nil {
		close(cue)
		delete(l.cues, at)
	}
	l.mu.Unlock()
}

func (l *stepLoad) retryFailed(k *stepCaller) {
	for _, name := range l.queues {
		for _, job := range k.ask(listing(name, queue.IsFailed)).Jobs {
			k.call(link.Request(nil, link.RetryFailed).String(name).String(job.ID))
		}
	}
}

// judge checks what is on record so far.
func (l *stepLoad) judge() *harness.StepFindings {
	record := readRecord[harness.StepEvent](l.c.T, l.record.Name())
	f := harness.CheckSteps(record)
	for _, name := range l.queues {
		ended := map[int]bool{}
		for _, e := range record {
			if e.What == harness.JobDone && l.queueOf(e.Job) == name {
				ended[e.Job] = true
			}
		}
		f.Signs[harness.SignEnded+" in queue "+name] = len(ended)
	}

	l.mu.Lock()
	defer l.mu.Unlock()
	f.Violations = append(f.Violations, l.found...)
	return f
}

// requireEnough fails the test unless enough jobs have ended while faults struck, and each sign has come once a minute.
// The faults of a single minute may leave no time for that.
func (l *stepLoad) requireEnough(lasted time.Duration) {
	signs, minutes := l.judge().Signs, int(lasted/time.Minute)
	l.c.T.Logf("steps, until the last fault was over:\n%s", listSigns(signs))

	rarest := slices.Min(slices.Collect(maps.Values(signs)))
	if minutes > 1 && (rarest < minutes || signs[harness.SignEnded] < jobsPerMinute*minutes) {
		harness.Errorf(l.c.T, "the load of steps was too thin for %s", lasted)
	}
}

// finish goes on until each sign has come, lets all jobs end, and judges.
func (l *stepLoad) finish() []harness.Violation {
	var f *harness.StepFindings
	harness.Until(l.c.T, func() bool {
		f = l.judge()
		return len(f.Violations) > 0 || !slices.Contains(slices.Collect(maps.Values(f.Signs)), 0)
	}, func() string { return "the load of steps is too thin:\n" + listSigns(f.Signs) })

	l.stopPushes()
	l.pushes.Wait()
	left := l.drain()
	l.stop()
	l.clients.Wait()

	f = l.judge()
	l.c.T.Logf("steps, in the end:\n%s", listSigns(f.Signs))
	return slices.Concat(f.Violations, f.Missing, left)
}

// drain waits until the queues are empty. The children come last, because the others push them.
func (l *stepLoad) drain() (left []harness.Violation) {
	ctx, cancel := context.WithTimeout(l.ctx, harness.DrainWithin)
	defer cancel()

	for _, name := range slices.Concat(l.queues, []string{harness.QueueChildren}) {
		for {
			is := l.c.Nodes[0].Figures(name)
			if is.Waiting()+is.Failed == 0 {
				break
			}
			if !harness.Pause(ctx, harness.LookPause) {
				left = append(left, harness.Violation{Kind: harness.NeverEnded, Text: fmt.Sprintf("%+v", is)})
				break
			}
		}
	}
	return left
}

// TestControlSteps takes a node that gets steps wrong: the load must find each bug.
func TestControlSteps(t *testing.T) {
	t.Parallel()
	for bug, want := range map[string]harness.Kind{
		"stale-step-kept": harness.StepStale, "step-pushes-again": harness.ChildTwice,
		"early-signal-lost": harness.SignalLost, "postponing-spends": harness.AttemptSpent,
	} {
		t.Run(bug, func(t *testing.T) {
			n := harness.NewNode(t, harness.Build(t, "seeded"), "")
			declareStepQueues(n)
			n.Env = []string{bugEnv + "=" + bug}
			n.Up()
			l := startStepLoad(&harness.Cluster{T: t, Nodes: []*harness.Node{n}}, 1, stepPace/8,
				[]string{harness.QueueSteps})
			awaitViolation(t, want, func() []harness.Violation { return l.judge().Violations })
		})
	}
}

// awaitViolation waits until a load has found one of that kind.
func awaitViolation(t *testing.T, want harness.Kind, soFar func() []harness.Violation) {
	t.Helper()
	harness.Eventually(t, fmt.Sprint("the bug is found: ", want), func() bool {
		found := soFar()
		i := slices.IndexFunc(found, func(v harness.Violation) bool { return v.Kind == want })
		if i >= 0 {
			t.Log(found[i])
		}
		return i >= 0
	})
}
