package queue

import (
	"pogod/internal/command"
	"pogod/queue/internal/entry"
	"pogod/storage"
)

// Env is everything that a command may use from outside the state.
type Env struct {
	Tx      *storage.Tx
	Now     int64   // cluster time, unix milliseconds; goes back only when it is set, see State.MoveLeases
	Counter *uint64 // the state's counter: one step per id, lease or place in line
	Live    func(session uint64) bool
	Node    func(session uint64) string // the node of a live session
	Budget  int                         // bytes of jobs that this entry may still move, from EntryBudget
	Leased  int                         // bytes of the payloads that this entry has reserved

	// Features are those of the cluster's level at this command. They say which rules apply.
	Features *command.Features

	// Ended is called when a schedule's job ends as Acked, Failed or Stopped. startedAt is the
	// start of the attempt that ended it, or 0 if no attempt did.
	Ended func(j *Job, how Outcome, startedAt int64)

	Locks    Locks
	Observer Observer // nil: none
	ByLeader bool     // the command is in no batch; only Observer may depend on that
}

// Locks are those that a Push takes with its job.
type Locks interface {
	// Check reports whether the lock of c can be taken. If another push has taken it, holder is the job of that.
	Check(c *command.Command) (isFree bool, holder command.JobID, err error)
	// Take takes the lock that Check has found free.
	Take(c *command.Command, job command.JobID) error
}

// next advances the counter. A place in a queue or in the list of failed jobs also needs a new
// value. With the last value it would tie with the job that already has it.
func (e *Env) next() uint64 {
	*e.Counter++
	return *e.Counter
}

// ofPart returns what the packages in internal may use.
func (e *Env) ofPart() entry.Env { return entry.Env{Tx: e.Tx, Now: e.Now, Features: e.Features} }

// comingID returns the id of the job that enters next, if nothing takes a number before it.
func (e *Env) comingID() command.JobID { return command.JobID{Millis: e.Now, Seq: *e.Counter + 1} }
