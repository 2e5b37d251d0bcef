package proposer

import (
	"sync/atomic"

	"pogod/internal/command"
)

var earlyAnswers atomic.Uint64

// madeUpAnswer accepts a push, with an id that is made up.
func madeUpAnswer() command.Result {
	return command.Result{Code: command.Accepted, Job: command.JobID{Millis: 1, Seq: earlyAnswers.Add(1)}}
}
