// Package entry has what a part may know of the command that it works for.
package entry

import (
	"pogod/internal/command"
	"pogod/storage"
)

// Env is queue.Env without the counter, the sessions and the jobs.
type Env struct {
	Tx       *storage.Tx
	Now      int64 // cluster time, unix milliseconds
	Features *command.Features
}
