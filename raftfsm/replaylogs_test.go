//go:build !race

package raftfsm_test

import (
	"cmp"
	"hash/crc32"
	"os"
	"path/filepath"
	"strconv"
	"testing"
	"time"

	"pogod/cron"
	"pogod/internal/command"
	"pogod/queue"
	"pogod/raftfsm"
)

// replayPlan says what the log of a golden replay is made from. A stored replay never changes, so a further case needs
// a further row. Then run scripts/replays.sh for the releases of its levels.
type replayPlan struct {
	name        string
	from, until uint64 // its levels; until 0: all later ones
	fill        func(plan) plan
}

var replayPlans = []replayPlan{
	{"stagings", 1, 0, withOnly(stagings...)},
	{"random-a", 1, 0, withMoves},
	{"random-b", 1, 0, withMoves},
	{"rising", 2, 0, rising},
	{"leftovers", 1, 0, withCrowd(manyLeftovers)},
	{"many-jobs", 1, 0, withCrowd(manyJobs)},
	{"many-locks", 2, 0, withCrowd(manyLocks)},
	{"many-steps", 3, 0, withCrowd(manySteps)},

	// Each of these is for a rule. It is played at the rule's level, and at the one before.
	{"many-nodes", 1, 2, withCrowd(manyNodes)},
	{"many-queues", 1, 2, withOnly(staging{1, stageTooManyQueues})},
	{"replaced-key", 1, 2, withOnly(staging{1, stageReplacedRunWithKey})},
	{"dead-letter", 2, 3, withOnly(staging{2, stageDeadLetterOfLostNode})},
	{"idle-rate", 2, 3, withOnly(staging{2, stageIdleQueueUnderRate})},
	{"erasing", 3, 4, withOnly(staging{3, stageErasingBeyondBudget})},
	{"fallback", 6, 7, withOnly(staging{6, stageRetryAfterFallback})},
	{"capped-letters", 6, 7, withOnly(staging{6, stageDeadLettersAtCap})},
	{"laravel-jobs", 6, 7, withOnly(staging{6, stageUnseenEndsOfLaravel})},
	{"fresh-results", 6, 7, withOnly(staging{6, stageFloodOfResults})},
	{"outlived", 6, 7, withOnly(staging{6, stageScriptsOutliveNode})},
	{"many-errors", 6, 7, withOnly(staging{6, stageManyErrors})},
}

// at returns the plan for a level. A restore is not replicated, and the releases of the first two levels do it in
// another way: they give a running job another reason than "in doubt", and may lose its dead letter.
func (r replayPlan) at(level uint64) plan {
	seed := uint64(crc32.ChecksumIEEE([]byte(r.name)))<<8 | level
	return r.fill(plan{seed: seed, level: level, highest: level, withoutRestores: level < 3})
}

// withOnly is for stagings without moves. It also plays those of the next level, as far as the plan's level has their
// commands: they lead to where the next level's rules would act.
func withOnly(all ...staging) func(plan) plan {
	return func(p plan) plan {
		for i, st := range all {
			st.level--
			p.entries = append(p.entries, plannedEntry{seed: p.seed<<16 | uint64(i)<<4, staging: &st})
		}
		return p
	}
}

func withCrowd(c crowd) func(plan) plan { return func(p plan) plan { return p.withEntries(c) } }

func withMoves(p plan) plan { return p.withEntries(noCrowd) }

// rising begins at level 1, and ends at the plan's.
func rising(p plan) plan {
	p = withMoves(p)
	for level := uint64(2); level <= p.highest; level++ {
		rise := func(g *generator) {
			if level == 4 {
				stageRise(g)
			}
			g.enter(command.NoLag, 0, only(command.Command{Op: command.SetLevel, Number: level}))
		}
		p.entries[uint64(len(p.entries))*(level-1)/p.highest].staging = &staging{1, rise}
	}
	p.level = 0
	return p
}

// stageTooManyQueues ends with few queues again, because each step of a replay reads the whole state.
func stageTooManyQueues(g *generator) {
	d := queue.Definitions{Queues: map[string]queue.Definition{}}
	for i := range queue.MaxQueues + 1 {
		d.Queues[strconv.Itoa(i)] = queue.Definition{}
	}
	g.enter(command.NoLag, 0, append(g.defineWithin(d), g.defineWithin(g.definitions())...))
}

// stageReplacedRunWithKey leaves the unique key in the schedule, as the nodes of level 1's release do.
func stageReplacedRunWithKey(g *generator) {
	s := newStage(g, queue.Definition{})
	unique := command.Options{UniqueKey: s.key}
	schedule := cron.Definition{
		Every: stagedEvery, Queue: stageQueue, Payload: cron.Slot,
		Overlap: cron.OverlapReplace, Options: string(unique.Encode()),
	}
	d, _ := g.fsm.Definitions()
	d.Schedules = map[string]string{stagedSchedule: schedule.Encode()}
	encoded, hash := d.Encode()
	s.play(command.Command{Op: command.Define, Definitions: encoded, Hash: hash})

	s.fire()
	s.reserve()
	s.fire()
}

func stageDeadLetterOfLostNode(g *generator) {
	s := newStage(g, queue.Definition{FailedTo: stageQueue + "-failed"})
	d, _ := g.fsm.Definitions()
	d.Queues[stageQueue+"-failed"] = queue.Definition{}
	s.playAll(g.defineWithin(d)...)

	s.start(pushWith(command.Options{AtMostOnce: true}))
	s.play(g.open(nodeNames[0]))
	s.play(pushWith(command.Options{}))
}

// stageIdleQueueUnderRate lets a push make a queue, which then rests for days within the week of its rate.
func stageIdleQueueUnderRate(g *generator) {
	s := newStage(g, queue.Definition{})
	s.playAll(g.defineWithin(queue.Definitions{
		AutoCreate: true, Default: queue.Definition{VisibilityTimeout: time.Minute, Limits: queue.Limits{Rate: weekly}},
	})...)

	s.inAttempt(s.start(pushWith(command.Options{})), command.Command{Op: command.Ack})
	for range 10 {
		s.tickAfter(25 * time.Hour)
	}
}

// stageErasingBeyondBudget gives back a deleted job that has a step, in an entry that has spent its budget.
func stageErasingBeyondBudget(g *generator) {
	s := newStage(g, queue.Definition{})
	job := s.start(pushWith(command.Options{}))
	release := command.Command{
		Op: command.Release, Queue: stageQueue, Job: job, Lease: g.fsm.Counter(), Cause: command.Unstarted,
	}
	s.inAttempt(job, command.Command{Op: command.KeepStep, Step: "s", Payload: []byte("1")})
	s.onJob(job, command.Command{Op: command.Delete})

	large := s.onQueue(command.Command{Op: command.Push, Payload: make([]byte, queue.EntryBudget)}).Job
	s.playAll(command.Command{Op: command.Clear, Queue: stageQueue, From: large.Seq}, release)
}

// TestGenerateReplayLogs is the first step of scripts/replays.sh. It writes the logs of the replays that are missing.
func TestGenerateReplayLogs(t *testing.T) {
	dir := os.Getenv("POGOD_REPLAY_LOGS")
	if dir == "" {
		t.Skip("scripts/replays.sh runs it")
	}

	for _, r := range replayPlans {
		for level := r.from; level <= cmp.Or(r.until, command.MaxLevel()); level++ {
			file := filepath.Join(raftfsm.ReplayDir(level), r.name+replaySuffix)
			if _, err := os.Stat(filepath.Join(replaysDir, file)); err == nil {
				continue
			}
			if err := replayOf(generate(t, r.at(level)).log).Write(filepath.Join(dir, file)); err != nil {
				t.Fatal(err)
			}
		}
	}
}

func replayOf(log []step) *raftfsm.Replay {
	r := &raftfsm.Replay{Steps: make([]raftfsm.ReplayStep, len(log))}
	for i, s := range log {
		if !s.restores {
			r.Steps[i] = raftfsm.ReplayStep{Term: s.term, Entry: command.AppendEntry(nil, s.entry())}
		}
	}
	return r
}
