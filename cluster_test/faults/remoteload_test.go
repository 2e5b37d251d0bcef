package faults_test

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

const (
	remoteWorkers = 20
	remotePace    = 400 * time.Millisecond // between two pairs of jobs
	jobsPerLock   = 6
	remoteLocks   = "remote-" // how their names begin
)

// The signs that remote workers have done what they are meant to do. Each call that ends a lease is one too.
const (
	signPushed        = "jobs without steps"
	signDelivered     = "deliveries"
	signAcceptedAgain = "deliveries by a repeated accept"
	signDeclined      = "offers declined"
	signNext          = "offers that came with a settle"
	signKilledPolling = "workers killed while polling"
	signKilledOffered = "workers killed with an offer"
	signKilledRunning = "workers killed with a job"
	signTouched       = "touches"
	signStep          = "steps with a push"
	signLocked        = "tied locks taken"
	signContended     = "tied locks found held"
	signUntied        = "locks untied"
	signStaleAck      = "stale settles refused"
	signEndedBy       = "leases ended by "

	// A short run may lack these.
	signAcceptedByAck = "deliveries that came with an ack"
	signGivenBack     = "such jobs given back"
	signOfferGone     = "offers gone before their accept"
	signLongRun       = "jobs that ran for longer than a session lasts"
	signRanOut        = "leases that ran out"
)

var remoteSigns = []string{
	signPushed, signDelivered, signAcceptedAgain, signDeclined, signNext, signKilledPolling, signKilledOffered,
	signKilledRunning, signTouched, signStep, signLocked, signContended, signUntied, signStaleAck,
	signEndedBy + "ack", signEndedBy + "release", signEndedBy + "fail", signEndedBy + "postpone",
	signEndedBy + "sleep", signEndedBy + "wait", signEndedBy + "free",
}

// remoteLoad runs remote workers while faults strike. They take its own jobs, and a share of those of a stepLoad.
type remoteLoad struct {
	*remoteRecord
	c       *harness.Cluster
	stepped *stepLoad

	slowSigns      []string // a short run may lack them
	needsSlowSigns bool

	ctx     context.Context
	stop    context.CancelFunc
	workers sync.WaitGroup
	pushes  sync.WaitGroup

	// When this ends, so do the pushes, the deaths of workers, and all that is slow on purpose.
	rough    context.Context
	calmDown context.CancelFunc

	// This ends when the queues are empty. Each worker then finishes its calls.
	working  context.Context
	stopWork context.CancelFunc
}

// startRemoteLoad needs nodes with admitRemoteWorkers, and a stepLoad with QueueStepsRemote. Every second worker asks
// for the queues under these names.
func startRemoteLoad(stepped *stepLoad, pace time.Duration, queues []string) *remoteLoad {
	c := stepped.c
	for _, n := range c.Nodes {
		hasAtLeast(n, remoteLevel)
	}

	l := &remoteLoad{remoteRecord: newRemoteRecord(c.T), c: c, stepped: stepped}
	l.ctx, l.stop = context.WithCancel(c.T.Context())
	l.working, l.stopWork = context.WithCancel(l.ctx)
	l.rough, l.calmDown = context.WithCancel(l.working)
	c.T.Cleanup(func() { l.stop(); l.pushes.Wait(); l.workers.Wait() })

	// All of these are ended by finish.
	for first := range 2 {
		l.pushes.Go(func() { l.produce(first, pace) })
	}
	for i := range remoteWorkers {
		w := &remoteWorker{load: l, pod: i, caller: l.caller([]entrance{atPort, atPort, atSocket}[i%3])}
		w.queues = [][]string{remoteQueues, queues}[i%2]
		l.workers.Go(w.work)
	}
	return l
}

func (l *remoteLoad) caller(via entrance) *remoteCaller {
	return &remoteCaller{ctx: l.ctx, nodes: l.c.Nodes, via: via, forget: forgetOneIn}
}

// produce pushes every second job. A payload has the job's number and the name of its lock, which follows from the
// time, so that the jobs of both producers meet.
func (l *remoteLoad) produce(first int, pace time.Duration) {
	k := l.caller(atPort)
	defer k.close()

	for number := first; harness.Pause(l.rough, pace-l.now()%pace); number += 2 {
		lock := int(l.now() / pace / (jobsPerLock / 2))
		request := pushingRemote(fmt.Sprintf("%d %s%d", number, remoteLocks, lock))
		if a := k.ask(request); a.accepted() {
			l.note(harness.RemoteEvent{What: harness.RemotePushed, Job: a.ID})
			l.count(signPushed)
		} else {
			l.unexpected(request, a)
		}
	}
}

// windDown follows the last fault. By then each sign must have come once a minute, but the faults of a single minute
// may leave no time for that. So it goes on until each has come, and then lets the jobs end while other loads finish.
func (l *remoteLoad) windDown(lasted time.Duration) {
	t, minutes := l.c.T, int(lasted/time.Minute)
	rarest := func() int {
		signs := l.signsSoFar()
		return signs[slices.MinFunc(remoteSigns, func(a, b string) int { return signs[a] - signs[b] })]
	}

	signs := l.signsSoFar()
	t.Logf("remote workers, until the last fault was over:\n%s", listSigns(signs))
	if signs[signDelivered] == 0 || minutes > 1 && min(rarest(), signs[signLongRun]) < minutes {
		harness.Errorf(t, "the load of remote workers was too thin for %s", lasted)
	}
	if minutes >= 10 && min(signs[signAcceptedByAck], signs[signGivenBack]) == 0 { // they need a backlog
		harness.Errorf(t, "too few acks have accepted a job in %s", lasted)
	}

	harness.Until(t, func() bool { return rarest() > 0 },
		func() string { return "the load of remote workers is too thin:\n" + listSigns(l.signsSoFar()) })
	if l.needsSlowSigns {
		l.awaitSlowSigns()
	}
	l.calmDown()
}

// awaitSlowSigns follows the last fault. A lease may need 46 s without an election to run out.
func (l *remoteLoad) awaitSlowSigns() {
	ctx, cancel := context.WithTimeout(l.ctx, 2*harness.DrainWithin)
	defer cancel()
	for _, sign := range l.slowSigns {
		for l.signsSoFar()[sign] == 0 {
			if !harness.Pause(ctx, harness.LookPause) {
				harness.Errorf(l.c.T, "the load of remote workers has no %s", sign)
				break
			}
		}
	}
}

// finish waits for the last jobs, and judges. The stepLoad must have finished.
func (l *remoteLoad) finish() []harness.Violation {
	giveUp := time.AfterFunc(harness.DrainWithin, l.stop)
	defer giveUp.Stop()
	n := l.c.Nodes[0]

	l.pushes.Wait()
	is := n.Figures(harness.QueueRemote)
	for is.Waiting() > 0 && harness.Pause(l.ctx, harness.LookPause) {
		is = n.Figures(harness.QueueRemote)
	}
	l.stopWork()
	l.workers.Wait()

	is = n.Figures(harness.QueueRemote) // so the node also has the last release of a lock
	signs := l.signsSoFar()
	if l.ctx.Err() != nil || is.Acked+is.FailedTotal != signs[signPushed] {
		l.violate(harness.NeverEnded, "%d jobs were pushed, and their queue says %+v", signs[signPushed], is)
	}
	for _, lock := range remoteCallerAt(n).must(remoteRequest{path: "/locks?prefix=" + remoteLocks}).Locks {
		l.violate(harness.LockStranded, "in the end, %s still has %s", lock.Owner, lock.Name)
	}

	l.c.T.Logf("remote workers, in the end:\n%s", listSigns(signs))
	return l.violations()
}

// TestControlRemoteWorkers takes a node that gets accepts wrong: the load must find each bug.
func TestControlRemoteWorkers(t *testing.T) {
	t.Parallel()
	for bug, want := range map[string]harness.Kind{
		"accept-keeps-lease": harness.LeaseOfOffer, "repeated-accept-refused": harness.LeaseLost,
	} {
		t.Run(bug, func(t *testing.T) {
			stepped := startStepLoad(nodesForRemote(t, 1, bug), 1, stepPace, []string{harness.QueueSteps})
			l := startRemoteLoad(stepped, remotePace/8, remotePatterns)
			awaitViolation(t, want, l.violations)
		})
	}
}
