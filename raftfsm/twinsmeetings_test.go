//go:build !race

package raftfsm_test

import (
	"bytes"
	"cmp"
	"slices"
	"testing"

	"pogod/cron"
	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/queue"
)

// meeting is where features come together that random moves seldom join. It is told from what has happened in the
// state, whatever the generator meant to do.
//
// To find further ones, run TestTwinsAgree with -coverpkg, and read what applying never reaches. Name the meeting
// here, and add a staging for it.
type meeting struct {
	name        string
	from, until uint64 // the levels at which it must happen; until 0: all later ones
	is          func(*moment) bool
}

var meetings = []meeting{
	{"a step hands its job's unique key over", 3, 0, stepHandsKeyOver},
	{"a push takes the unique key from a job that runs", 4, 0, pushTakesKey},
	{"a step's pushes find no room for their idempotency keys", 3, 0, stepFindsNoRoomForKeys},
	{"a job expires during a sleep", 3, 0, expiresDuring(queue.SleepStep)},
	{"a job expires during a wait", 3, 0, expiresDuring(queue.SignalStep)},
	{"a sleeper is deleted from an ordered group", 3, 0, sleeperLeavesOrderedGroup},
	{"a signal goes to a job that stops", 3, 0, reachesJobThatStops(command.Signal)},
	{"a job that stops keeps a step", 3, 0, reachesJobThatStops(command.KeepStep)},
	{"a job that stops sleeps or waits", 3, 0, reachesJobThatStops(command.Sleep, command.WaitFor)},

	{"a signal comes after its wait has timed out", 3, 0, answeredWith(command.Signal, command.Unmet)},
	{"a signal names a job in the middle of a trail", 3, 0, signalFollowsTrail},
	{"a signal names the key of a failed job and of a later one that has ended", 3, 0, signalNamesKeyUsedAgain},

	{"a job whose steps exceed max_bytes is retried", 3, 0, retriesOverMaxBytes(command.RetryFailed)},
	{"a job whose steps exceed max_bytes is retried in a list", 3, 0, retriesOverMaxBytes(command.RetryMany)},
	{"a job whose steps exceed max_bytes is retried with all", 3, 0, retriesOverMaxBytes(command.RetryAll)},
	{"a retry of all fills its queue", 1, 0, retryOfAllFillsQueue},
	{"a job is to run again without its whole payload", 3, 0, answeredWith(command.Rerun, command.Unmet)},
	{"a correction exceeds max_payload_bytes", 3, 0, answeredWith(command.Correct, command.TooLarge)},

	{"the job of a slot exceeds max_payload_bytes", 1, 0, answeredWith(command.Fire, command.TooLarge)},
	{"a run is to be replaced while a third job has its key", 2, 0, replacementLacksKey},

	{"a row is pushed although its round has ended", 4, 0, rowOutlivesRound},
	{"a row comes again in a round that is remembered", 4, 0, rowComesAgain},
	{"a row comes from a round that is not remembered", 3, 0, rowComesTooLate},

	{"an offer goes back with its session, while a remote lease stays", 4, 0, sessionEndsUnderRemoteWorkers},
	{"an accept is repeated", 4, 0, func(m *moment) bool { return m.Op == command.Accept && m.result.Duplicate }},
	{"a Tick spares a remote lease", 4, 0, tickSparesLease},
	{"an accept is refused under a rate", 5, 0, acceptExceedsRate},
	{"an ack accepts a job", 5, 0, func(m *moment) bool { return m.Op == command.Ack && m.result.NewLease() != 0 }},
	{"a tray gets jobs", 7, 0, func(m *moment) bool { return m.Op == command.AcceptAhead && m.result.Count > 1 }},
	{"a late ack completes a job that is offered again", 5, 0, lateAckEndsOffer},
	{"the end of a replaced job lets its replacement go", 5, 0, ackPromotesReplacement},

	{"the ack of the last child wakes its parent", 5, 0, wakesParent(command.Ack, 1)},
	{"a Tick ends the wait for an open child", 5, 0, wakesParent(command.Tick, 1)},
	{"a Tick wakes a parent that an entry could not afford", 5, 0, wakesParent(command.Tick, 0)},
	{"a Tick cancels a child that waits for its own children", 5, 0, tickCancelsParent},
	{"a Tick retries the failed child of a retried parent", 5, 0, tickRetriesChild},
	{"a reservation withholds a cancelled child", 6, 0, reservationWithholds},
	{"a parent goes with its queue of runs", 5, 0, definitionsRemoveParent},

	{"an offer goes back into the pause of its name", 7, 0, offerMeetsPausedName},
	{"a push replaces a successor", 7, 0, replacesSuccessor},
	{"a successor goes from its predecessor into a pause", 7, 0, successorEntersPause},
	{"a Tick returns the jobs of a name", 7, 0, tickEndsPauseOfName},

	{"a session ends with more jobs than one command frees", 1, 0, sessionLeavesJobs},
	{"a retry of all leaves jobs to the next command", 1, 0, leavesMore(command.RetryAll)},
	{"clearing leaves jobs to the next command", 1, 0, leavesMore(command.Clear)},
	{"clearing leaves values to the next command", 2, 0, leavesMore(command.ClearValues)},
	{"removing an outbox leaves receipts to the next command", 3, 0, leavesMore(command.RemoveOutbox)},

	{"the level rises to 4 over steps, failed keys and receipts", 3, 3, risesOverStoredState},
}

// meetingAt is a meeting at one level.
type meetingAt struct {
	name  string
	level uint64
}

// met counts the meetings that have happened.
type met map[meetingAt]int

func (all met) see(m *moment) {
	for _, one := range meetings {
		if one.is(m) {
			all[meetingAt{one.name, m.before.level}]++
		}
	}
}

// check fails for each meeting that has not happened at one of its levels.
func (all met) check(t *testing.T) {
	for _, one := range meetings {
		for level := one.from; level <= cmp.Or(one.until, command.MaxLevel()); level++ {
			if all[meetingAt{one.name, level}] == 0 {
				t.Errorf("level %d: no seed reaches the meeting %q; add a staging for it, or mend its own",
					level, one.name)
			}
		}
	}
}

func answeredWith(op command.Op, code command.Code) func(*moment) bool {
	return func(m *moment) bool { return m.Op == op && m.result.Code == code }
}

func leavesMore(op command.Op) func(*moment) bool {
	return func(m *moment) bool { return m.Op == op && m.result.More }
}

// namedJob returns the job that the command names by its id, as it was before. It may be nil.
func (m *moment) namedJob() *seenJob {
	if j := m.before.jobs[m.Job]; j != nil && j.queue == m.Queue && m.Key == "" {
		return j
	}
	return nil
}

func (j *seenJob) hasKey(queue, key string) bool {
	return key != "" && j.queue == queue && j.Options().UniqueKey == key
}

func stepHandsKeyOver(m *moment) bool {
	parent := m.namedJob()
	if m.Op != command.KeepStep || parent == nil || parent.Options().UniqueFor > 0 { // that key may have been free
		return false
	}
	return m.after.hasJob(func(j *seenJob) bool {
		return m.before.jobs[j.ID] == nil && j.hasKey(parent.queue, parent.Options().UniqueKey)
	})
}

func pushTakesKey(m *moment) bool {
	o, err := command.DecodeOptions(m.Options)
	if err != nil || m.Op != command.Push || m.result.Code != command.Accepted || m.result.Duplicate {
		return false
	}
	predecessor := m.before.jobs[o.TakesKeyFrom]
	return predecessor != nil && predecessor.State == queue.IsReserved
}

// Only the limit of keys is in the Count of a full queue's answer.
func stepFindsNoRoomForKeys(m *moment) bool {
	return m.Op == command.KeepStep && m.result.Code == command.Full && m.result.Count > 0
}

func expiresDuring(kind queue.StepKind) func(*moment) bool {
	return func(m *moment) bool {
		return m.before.hasJob(func(j *seenJob) bool {
			after := m.after.jobs[j.ID]
			return j.Awaits.Kind == kind && after != nil && after.State == queue.IsFailed
		})
	}
}

func sleeperLeavesOrderedGroup(m *moment) bool {
	j := m.namedJob()
	if m.Op != command.Delete || j == nil || m.after.jobs[j.ID] != nil {
		return false
	}

	isInOrder := j.Group() != "" && j.limits.GroupConcurrency == 1
	return j.Awaits.Kind == queue.SleepStep && isInOrder && m.before.hasJob(func(behind *seenJob) bool {
		return behind.State == queue.IsReady && behind.queue == j.queue && behind.Group() == j.Group()
	})
}

// reachesJobThatStops is for a command that the job would take if it had not been deleted.
func reachesJobThatStops(ops ...command.Op) func(*moment) bool {
	return func(m *moment) bool {
		j := m.namedJob()
		if !slices.Contains(ops, m.Op) || j == nil || !j.Stopping || m.Step == "" || len(m.Step) > queue.MaxStepName {
			return false
		}
		if m.Op == command.Signal {
			return len(m.Payload) > 0
		}
		return m.Lease == j.Lease
	}
}

func signalFollowsTrail(m *moment) bool {
	receiver := m.before.jobs[m.result.Job]
	return m.Op == command.Signal && m.Key == "" && receiver != nil && receiver.ID != m.Job && receiver.First != m.Job
}

// signalNamesKeyUsedAgain does not ask what comes of the signal, for that depends on the level.
func signalNamesKeyUsedAgain(m *moment) bool {
	isLive := func(j *seenJob) bool { return j.hasKey(m.Queue, m.Key) && !j.State.Ended() }
	if m.Op != command.Signal || m.before.hasJob(isLive) {
		return false
	}

	return m.before.hasJob(func(failed *seenJob) bool {
		isLater := func(j *seenJob) bool {
			return j.hasKey(m.Queue, m.Key) && j.State == queue.IsCompleted && j.ID.Seq > failed.ID.Seq
		}
		return failed.hasKey(m.Queue, m.Key) && failed.State == queue.IsFailed && m.before.hasJob(isLater)
	})
}

// retriesOverMaxBytes does not ask what comes of the retry, for that depends on the level.
func retriesOverMaxBytes(op command.Op) func(*moment) bool {
	return func(m *moment) bool {
		most := m.before.definitions.Queues[m.Queue].MaxBytes
		return m.Op == op && most > 0 && !m.FromStart && m.before.hasJob(func(j *seenJob) bool {
			return j.queue == m.Queue && j.State == queue.IsFailed && j.Kept.Bytes > most && m.asksToRetry(j)
		})
	}
}

// asksToRetry is false for a retry of all that has a filter.
func (m *moment) asksToRetry(j *seenJob) bool {
	switch m.Op {
	case command.RetryFailed:
		return m.Job == j.ID
	case command.RetryMany:
		return bytes.Contains(m.Items, tagged.Item(nil, j.ID.String()))
	}
	return m.Tag+m.Text+m.Reason == "" && max(m.From, m.To, m.Delay) == 0
}

func retryOfAllFillsQueue(m *moment) bool {
	return m.Op == command.RetryAll && m.result.Code == command.Full && m.result.Count > 0
}

func replacementLacksKey(m *moment) bool {
	third := m.before.jobs[m.result.Job]
	if m.Op != command.Fire || !m.result.Duplicate || third == nil || third.Schedule != "" {
		return false
	}

	return m.after.hasJob(func(run *seenJob) bool {
		def, _ := cron.Decode(m.after.definitions.Schedules[run.Schedule]) // empty for a job without a schedule
		goesOn := run.State == queue.IsReserved && !run.Stopping
		return def.Overlap == cron.OverlapReplace && goesOn && run.hasKey(third.queue, third.Options().UniqueKey)
	})
}

// isStaleRow reports whether the command pushes a row that was read in an earlier round, and follows no other row.
func (m *moment) isStaleRow() bool {
	return m.Op == command.Push && m.Outbox != "" && m.After == "" && m.Number < m.before.round
}

func rowOutlivesRound(m *moment) bool { return m.isStaleRow() && m.after.receipts > m.before.receipts }

func rowComesAgain(m *moment) bool {
	return m.isStaleRow() && m.result.Code == command.Unmet && m.before.forgotten[m.Key]
}

func rowComesTooLate(m *moment) bool {
	return m.isStaleRow() && m.result.Code == command.Unmet && !m.before.forgotten[m.Key]
}

func sessionLeavesJobs(m *moment) bool {
	return m.Op == command.EndSession && m.result.Code == command.Accepted &&
		m.after.hasJob(func(j *seenJob) bool { return j.State == queue.IsReserved && j.Session == m.Session })
}

func risesOverStoredState(m *moment) bool {
	awaits := func(j *seenJob) bool { return j.Awaits != queue.StepKey{} }
	// A job with steps has failed at level 3, which lists its key.
	hasFailedKey := func(j *seenJob) bool {
		return j.State == queue.IsFailed && j.Kept.Count > 0 && j.Options().UniqueKey != ""
	}

	hasOutboxes := m.before.receipts > 0 && m.before.round > 0
	return m.after.level == 4 && m.before.level < 4 && hasOutboxes &&
		m.before.hasJob(awaits) && m.before.hasJob(hasFailedKey)
}
