//go:build !race

package raftfsm_test

import (
	"errors"
	"slices"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/storage"
)

// moment is a command that was alone in its entry, with its result and the state around it. So all that has changed
// is its doing.
type moment struct {
	answered
	before, after *view
}

// view is what meetings need to know of a state.
type view struct {
	level       uint64
	definitions queue.Definitions
	jobs        map[command.JobID]*seenJob // of the queues that the generator uses

	round     uint64
	receipts  uint64
	forgotten map[string]bool // the keys of the remembered rounds
}

type seenJob struct {
	*queue.Job
	queue  string
	limits queue.Limits // of that queue, in force
}

// hasJob reports whether any job is like that.
func (v *view) hasJob(like func(*seenJob) bool) bool {
	for _, j := range v.jobs {
		if like(j) {
			return true
		}
	}
	return false
}

// witness has a replica take steps, and reports their moments.
type witness struct {
	replica *replica
	see     func(*moment)
	applied map[uint64]uint64 // the last batch of each session
}

func (w *witness) take(s *step) *difference {
	var batch []byte
	if s.batch.Number > w.applied[s.batch.Session] { // a repeated batch has results, and does nothing
		batch = s.batch.Commands
	}
	isAlone := command.CountOf(batch)+command.CountOf(s.leader) == 1

	var before *view
	if isAlone {
		before = w.replica.view()
	}
	if found := w.replica.take(s); found != nil || s.restores {
		return found
	}

	answers := answersTo(batch, s.outcome.Results)
	if len(answers) > 0 {
		w.applied[s.batch.Session] = s.batch.Number
	}
	answers = append(answers, answersTo(s.leader, s.outcome.Leader)...)
	if isAlone && len(answers) == 1 {
		w.see(&moment{answers[0], before, w.replica.view()})
	}
	return nil
}

func (r *replica) view() *view {
	v := &view{level: r.fsm.Level(), jobs: map[command.JobID]*seenJob{}, forgotten: map[string]bool{}}
	v.definitions, _ = r.fsm.Definitions()
	r.must(r.fsm.Inspect(func(s *queue.Reader, tx *storage.Tx) error {
		for q := range s.Summaries() {
			if slices.Contains(comparedQueues, q.Name) {
				r.must(v.readJobs(s, tx, &q))
			}
		}
		return v.readOutboxes(tx)
	}))
	return v
}

func (v *view) readJobs(s *queue.Reader, tx *storage.Tx, q *queue.Summary) error {
	jobs := s.ReservedJobs(func(j *queue.Job) bool { return j.QueueNumber() == q.Number })
	for _, state := range []queue.JobState{queue.IsReady, queue.IsDelayed, queue.IsFailed, queue.IsCompleted} {
		stored, err := jobsIn(tx, q.Number, state)
		if err != nil {
			return err
		}
		jobs = append(jobs, stored...)
	}

	if err := s.Explain(tx, q.Name, jobs, 0); err != nil { // for their relatives
		return err
	}
	stats, err := s.Stats(tx, q.Name)
	for _, j := range jobs {
		v.jobs[j.ID] = &seenJob{j, q.Name, stats.Limits}
	}
	return err
}

func jobsIn(tx *storage.Tx, number uint32, state queue.JobState) (jobs []*queue.Job, err error) {
	w := queue.Walker{State: state}
	for err = w.Open(tx, number, queue.Position{}); err == nil && w.Key() != nil; err = w.Next() {
		record, err := w.Record()
		if err != nil {
			return nil, err
		}
		jobs = append(jobs, record.Detached())
	}
	return jobs, err
}

func (v *view) readOutboxes(tx *storage.Tx) error {
	store := queue.Outboxes{Tx: tx}
	all, errAll := store.All()
	for i := range all {
		v.receipts += all[i].Receipts
	}

	round, errRound := store.Round()
	v.round = round
	errKeys := tx.Each([]byte("forgotten-keys"), func(key, _ []byte) error {
		v.forgotten[string(key)] = true
		return nil
	})
	return errors.Join(errAll, errRound, errKeys)
}
