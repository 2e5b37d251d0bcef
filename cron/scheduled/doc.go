// Package scheduled has the scheduled tasks: what the scheduler of a framework runs inside the runs of one schedule.
// It is a pure, deterministic state machine (State), and its client (Client).
//
// The application reports its list of tasks, when each is due next, and each run. pogod starts none of them, and
// knows no framework's rules for times. cron/DESIGN.md says why, and when a task counts as having stayed out.
package scheduled

import "time"

// Level is the feature level that has scheduled tasks.
const Level = 4

// The limits. They belong to the replicated rules, so a change needs a feature level.
const (
	MaxTasks   = 10_000 // of all schedules together; further ones are not listed
	KeptRuns   = 10     // that have ended, for each task
	MaxRunning = 20     // for each task; the oldest is left out until it ends

	// These are bytes. Longer text is cut.
	MaxLabel  = 256     // of a name, a detail, a rule, the reason of a skip, and the first line of an error
	MaxError  = 2 << 10 // its beginning is kept
	MaxOutput = 4 << 10 // its end is kept
)

// Grace is how long a task may be overdue before it has stayed out.
const Grace = 5 * time.Minute
