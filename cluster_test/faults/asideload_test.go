package faults_test

import (
	"context"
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
	"pogod/queue/queuejson"
)

const (
	asideKeys       = 2
	jobsBeforePause = 6 // more than the queue has consumers

	// asidePace is the longest that a job runs, and the least that a pause lasts.
	asidePace = 300 * time.Millisecond
)

// The signs that only the answers show. harness.CheckAside has the others.
const (
	signSetAside     = "pauses that have set a job aside"
	signReplaced     = "replacements in place"
	signOfferRefused = "offers refused after their pause"
)

// asideLoad pauses names and replaces jobs while faults strike. Both meet in one queue: the pushes of a key often have
// the name that is paused.
type asideLoad struct {
	*turnLog
	ctx, calling   context.Context
	stop, windDown context.CancelFunc
	callers        sync.WaitGroup // after windDown, each finishes its round
	consumers      sync.WaitGroup

	round    atomic.Int64 // of the operator
	doubtful []string     // the names for which a try of a pause may still be on its way; only the operator uses it

	// mu guards these.
	pauses map[string]harness.NamePause
	last   map[command.JobID]int
	signs  map[string]int
}

// startAsideLoad needs nodes with declareAsideQueue, in a cluster that reaches asideLevel.
func startAsideLoad(c *harness.Cluster, seed uint64) *asideLoad {
	l := &asideLoad{
		turnLog: newTurnLog(c), pauses: map[string]harness.NamePause{}, last: map[command.JobID]int{},
		signs: map[string]int{signSetAside: 0, signReplaced: 0, signOfferRefused: 0},
	}
	for _, n := range c.Nodes {
		hasAtLeast(n, asideLevel)
	}
	l.hasRemoteWorkers.Store(true)

	l.ctx, l.stop = context.WithCancel(c.T.Context())
	l.calling, l.windDown = context.WithCancel(l.ctx)
	c.T.Cleanup(func() { l.callers.Wait(); l.consumers.Wait() })

	seeds := rand.New(rand.NewPCG(seed, 3))
	start := func(rest time.Duration, round func(*remoteCaller, *rand.Rand)) {
		k, r := l.caller(), rand.New(rand.NewPCG(seed, seeds.Uint64()))
		l.callers.Go(func() { // ended by windDown
			for l.calling.Err() == nil {
				round(k, r)
				k.close()
				harness.Pause(l.calling, time.Duration(r.IntN(2))*rest)
			}
		})
	}
	start(6*asidePace, l.pauseNextName)
	for i := range asideKeys {
		job := harness.AsideJob{Key: fmt.Sprint("key-", i)}
		start(4*asidePace, func(k *remoteCaller, r *rand.Rand) { l.pushBurst(k, r, &job) })
	}

	q := limitQueue{name: harness.QueueAside, works: asidePace}
	for i := range max(len(c.Nodes), voters) {
		node, r := i%len(c.Nodes), rand.New(rand.NewPCG(seed, seeds.Uint64()))
		l.consumers.Go(func() { // ended by finish
			stayWith(l.ctx, c.Nodes[node], r, func(k *optionClient) { l.work(k, q, node) })
		})
	}
	return l
}

func (l *asideLoad) caller() *remoteCaller {
	return &remoteCaller{ctx: l.ctx, nodes: l.c.Nodes, via: atOwnSocket}
}

func (l *asideLoad) locked(f func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	f()
}

func (l *asideLoad) violate(kind harness.Kind, format string, args ...any) {
	l.locked(func() { l.found = append(l.found, harness.Violation{Kind: kind, Text: fmt.Sprintf(format, args...)}) })
}

// insist repeats a call until it is answered. Nothing may refuse it.
func (l *asideLoad) insist(k *remoteCaller, r remoteRequest) remoteAnswer {
	a := k.ask(r)
	if a.isFinal() && !a.accepted() {
		l.violate(harness.Protocol, "%v was answered %s", r, a)
	}
	return a
}

// push returns the id of the last job. It has none if the load was stopped.
func (l *asideLoad) push(k *remoteCaller, name string, count int, purpose string) (last command.JobID) {
	key := fmt.Sprint(l.round.Load(), " ", purpose)
	payload := asJSON(harness.AsideJob{Name: name})
	for _, id := range l.insist(k, pushingNamed(harness.QueueAside, name, payload, count, key)).IDs {
		last, _ = command.ParseJobID(id) // otherwise the job is missed in the end
		l.notePush(last, "the name "+name)
	}
	return last
}

func (l *asideLoad) awaitDelivery(ctx context.Context, id command.JobID) {
	for waits := true; waits && harness.Pause(ctx, harness.LookPause); {
		l.locked(func() { _, waits = l.waiting[id] })
	}
}

func nameOfRound(round int64) string { return fmt.Sprint("name-", round) }

// pauseNextName pauses a name whose jobs wait, are offered and run. Each round has a new name, so a resume that was
// taken for lost cannot end a later pause.
func (l *asideLoad) pauseNextName(k *remoteCaller, r *rand.Rand) {
	name := nameOfRound(l.round.Add(1))
	last := l.push(k, name, jobsBeforePause, "before")
	if r.IntN(5) == 0 { // it must end by itself
		l.insist(k, pausingName(name, asidePace))
		return
	}

	offer := k.try(polling("operator", 0, harness.QueueAside), answerWithin).Offer
	if l.insist(k, pausingName(name, 0)).repeated {
		l.doubtful = append(l.doubtful, name)
	}
	if offer != nil {
		l.acceptInVain(k, *offer, last)
	}

	first := l.push(k, name, 1, "during")
	l.awaitDelivery(l.ctx, l.push(k, "bystander", 1, "bystander"))
	harness.Pause(l.ctx, asidePace)

	status := readAside(k)
	if l.ctx.Err() != nil {
		return
	}
	l.locked(func() {
		l.pauses[name] = harness.NamePause{From: first.Seq, To: l.counter}
		if p, _ := pauseOf(status, name); p.Jobs > 0 {
			l.signs[signSetAside]++
		}
	})
	l.insist(k, resumingName(name))
	l.resumeLatePauses(k, status)
}

// acceptInVain is for an offer from before a pause. last is the last job of the batch that has the paused name.
func (l *asideLoad) acceptInVain(k *remoteCaller, offer remoteID, last command.JobID) {
	if job := offer.parsed().Job.Seq; job > last.Seq || job+jobsBeforePause <= last.Seq {
		k.ask(offer.declining())
		return
	}

	switch a := k.ask(offer.accepting("operator", 0)); {
	case a.accepted():
		l.violate(harness.PausedRan, "the offer %s was accepted after the pause of its name: %s", offer.ID, a)
	case a.NotHeld:
		l.locked(func() { l.signs[signOfferRefused]++ })
	}
}

// resumeLatePauses is for the tries that were applied after their resume. Any other name that stays paused is a bug.
func (l *asideLoad) resumeLatePauses(k *remoteCaller, status queuejson.Status) {
	for _, p := range status.PausedNames {
		if slices.Contains(l.doubtful, p.Name) {
			l.insist(k, resumingName(p.Name))
		}
	}
}

// pushBurst pushes some versions of a key, and returns when the last one runs. So the next burst may meet that run.
// Its idempotency key keeps a late try from replacing a newer version.
func (l *asideLoad) pushBurst(k *remoteCaller, r *rand.Rand, job *harness.AsideJob) {
	var id command.JobID
	for range 1 + r.IntN(3) {
		job.Version++
		job.Name = []string{"one", "other", nameOfRound(l.round.Load())}[r.IntN(3)]
		a := l.insist(k, pushingAside(jsonObject{
			"payload": asJSON(job), "name": job.Name, "delay": []float64{0, 0, 0, asidePace.Seconds()}[r.IntN(4)],
			"unique_key": job.Key, "on_duplicate": []string{"replace", "debounce"}[r.IntN(2)],
			"idempotency_key": fmt.Sprint(job.Key, " ", job.Version),
		}))
		if !a.accepted() {
			return
		}

		id, _ = command.ParseJobID(a.ID) // otherwise the job is missed in the end
		l.notePush(id, job.Key)
		l.locked(func() {
			if l.last[id] = job.Version; a.Replaced {
				l.signs[signReplaced]++
			}
		})
	}
	l.awaitDelivery(l.calling, id)
}

// judge checks what is on record so far.
func (l *asideLoad) judge() (found []harness.Violation, signs map[string]int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	f := harness.CheckAside(harness.AsideRecord{Pauses: l.pauses, Last: l.last, Turns: l.turns[harness.QueueAside]})
	maps.Copy(f.Signs, l.signs)
	return slices.Concat(l.found, f.Violations), f.Signs
}

// requireEnough fails the test unless each sign has come once in each whole minute of faults, on average. The faults
// of a single minute may leave no time for that, and finish waits for each sign anyway.
func (l *asideLoad) requireEnough(lasted time.Duration) {
	_, signs := l.judge()
	for sign, count := range signs {
		if minutes := int(lasted / time.Minute); minutes > 1 && count < minutes {
			harness.Errorf(l.c.T, "the load of pauses and replacements was too thin: %s: %d in %s", sign, count, lasted)
		}
	}
	l.c.T.Logf("pauses and replacements, until the last fault was over:\n%s", listSigns(signs))
}

// finish goes on until each sign has come, lets all be worked off, and judges.
func (l *asideLoad) finish() []harness.Violation {
	t := l.c.T
	found, signs := l.judge()
	isThin := func() bool { return len(found) == 0 && slices.Contains(slices.Collect(maps.Values(signs)), 0) }
	patience, cancel := context.WithTimeout(l.ctx, harness.DrainWithin)
	defer cancel()
	for isThin() && harness.Pause(patience, asidePace) {
		found, signs = l.judge()
	}
	if isThin() {
		harness.Errorf(t, "the load of pauses and replacements is too thin:\n%s", listSigns(signs))
	}

	left := l.drain()
	found, _ = l.judge()
	if left.Waiting() > 0 {
		found = append(found, harness.Violation{Kind: harness.NeverEnded, Text: fmt.Sprintf("%+v", left)})
	}

	var record strings.Builder
	fmt.Fprintf(&record, "pauses: %v\nlast versions: %v\n", l.pauses, l.last)
	for _, turn := range l.turns[harness.QueueAside] {
		fmt.Fprintf(&record, "%+v\n", turn)
	}
	harness.WriteFile(t, filepath.Join(t.ArtifactDir(), "aside"), []byte(record.String()))
	return append(found, l.undelivered()...)
}

// drain ends all clients, and returns the figures of the queue.
func (l *asideLoad) drain() (is harness.QueueStatus) {
	giveUp := time.AfterFunc(2*harness.DrainWithin, l.stop) // a round and the rest may each wait for a lost lease
	defer giveUp.Stop()
	l.windDown()

	k := l.caller()
	defer k.close()
	l.callers.Wait()
	for {
		l.resumeLatePauses(k, readAside(k))
		if is = l.c.Nodes[0].Figures(harness.QueueAside); is.Waiting() == 0 || !harness.Pause(l.ctx, asidePace) {
			break
		}
	}
	l.stop()
	l.consumers.Wait()
	return is
}

// TestControlAside takes a node that gets a pause by name or a replacing push wrong: the load must find each bug.
func TestControlAside(t *testing.T) {
	t.Parallel()
	for bug, want := range map[string]harness.Kind{
		"paused-offer-accepted": harness.PausedRan,
		"paused-job-reserved":   harness.PausedRan,
		"payload-not-replaced":  harness.PayloadLost,
		"successor-runs-early":  harness.UniqueTwice,
	} {
		t.Run(bug, func(t *testing.T) {
			n := harness.NewNode(t, harness.Build(t, "seeded"), "")
			declareAsideQueue(n)
			n.Env = []string{bugEnv + "=" + bug}
			n.Up()

			l := startAsideLoad(&harness.Cluster{T: t, Nodes: []*harness.Node{n}}, 1)
			awaitViolation(t, want, func() []harness.Violation {
				found, _ := l.judge()
				return found
			})
		})
	}
}
