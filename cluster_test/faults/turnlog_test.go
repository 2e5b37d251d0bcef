package faults_test

import (
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/queuejson"
	"pogod/server/api"
)

// turnLog is the consumers' half of a load that trusts no clock. Ids and leases are steps of one counter, which says
// what came first.
type turnLog struct {
	c                *harness.Cluster
	hasRemoteWorkers atomic.Bool // the consumers also take remote turns

	mu       sync.Mutex                // guards the rest
	counter  uint64                    // the highest id or lease that a client has got
	waiting  map[command.JobID]string  // accepted and not delivered yet: its line, such as its queue and group
	releases map[command.JobID]int     // that were sent, for each job that was delivered
	turns    map[string][]harness.Turn // by queue
	found    []harness.Violation
}

func newTurnLog(c *harness.Cluster) *turnLog {
	return &turnLog{
		c: c, waiting: map[command.JobID]string{}, releases: map[command.JobID]int{},
		turns: map[string][]harness.Turn{},
	}
}

// notePush records an accepted job, which may have been delivered already.
func (l *turnLog) notePush(id command.JobID, line string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.counter = max(l.counter, id.Seq)
	if _, delivered := l.releases[id]; !delivered {
		l.waiting[id] = line
	}
}

// undelivered needs clients that have ended.
func (l *turnLog) undelivered() (found []harness.Violation) {
	for id, line := range l.waiting {
		found = append(found, harness.Violation{Kind: harness.LostJob, Text: fmt.Sprint("job ", id, " of ", line)})
	}
	return found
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

// work takes a job, holds it for a moment, and ends its attempt in one of all ways.
func (l *turnLog) work(k *optionClient, q limitQueue, node int) {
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
	turn := harness.Turn{
		Job: id, Group: job.Group, Payload: got.Payload, Lease: lease, Attempts: got.Attempts, Node: where,
	}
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
