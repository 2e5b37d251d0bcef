package command

import (
	"errors"
	"fmt"
	"math"
	"time"

	"pogod/internal/tagged"
)

// Cause says why a job is released.
type Cause uint8

// The causes. Numbers are append-only.
const (
	Asked       Cause = 0 // the handler called release, and chose Delay
	Unsettled   Cause = 1 // the handler ended without settling: back-off
	Broke       Cause = 2 // it threw, exited, ran out of memory: back-off
	TimedOut    Cause = 3 // it ran past its time-out: back-off
	Interrupted Cause = 4 // its host or node was lost, through no fault of the job: at once, spends no attempt
	Unstarted   Cause = 5 // it never ran: at once, the attempt is not counted
	Crashed     Cause = 6 // its PHP process ended by itself: back-off, spends no attempt, is charged as a crash
)

// lastCause is the greatest cause that this version knows.
const lastCause = Crashed

// Holds says what a Postpone holds back beside its job.
type Holds uint8

// What can be held back. Feature levels do not tell these apart, so a further one needs a new field.
const (
	HoldsNothing Holds = 0
	HoldsGroup   Holds = 1
	HoldsQueue   Holds = 2
)

// RunQueues is the prefix of the queue in which a schedule's runs wait; the schedule's id follows.
// No queue that accepts pushes has a slash in its name.
const RunQueues = "schedule/"

// MaxPayload is the largest payload that a queue may allow, in bytes. A command
// with it stays under MaxCommand.
const MaxPayload = 15 << 20

// MaxCommand is the largest encoded command, in bytes. A larger one is refused before it is
// proposed, and the log refuses to write its entry.
const MaxCommand = 16 << 20

// MaxRecords is the most jobs that one command moves, fewer if they are large. The sender repeats
// the command until nothing is left.
const MaxRecords = 1000

var (
	// ErrMalformed is returned when bytes are not what this package wrote.
	ErrMalformed = errors.New("command: malformed")
	// ErrUnknown is returned for a command or a field of a later version. The node
	// that meets it must stop.
	ErrUnknown = errors.New("command: not known to this version of pogod")
	// ErrTooLarge is returned for a command over MaxCommand.
	ErrTooLarge = fmt.Errorf("command: over %d bytes", MaxCommand)
)

// Command is one command with all fields that a command may have. Each op uses
// those that doc.go names; the others are zero and take no space.
type Command struct {
	Op          Op
	Queue       string
	Job         JobID
	Lease       uint64
	Payload     []byte // aliases the entry when decoded
	Delay       uint64 // milliseconds until the job is ready; it also carries RunFor, MinAge and times to live
	Reason      string
	Cause       Cause
	Session     uint64
	Node        string
	Number      uint64 // OpenSession: the opening; SetLevel: the level; schedules: the schedule's number
	Worker      string
	Count       uint64 // jobs to reserve; Skip: slots that were missed
	Hash        string // of Definitions
	Definitions []byte // queue.Definitions.Encode
	TooLarge    uint64 // Count: pushes refused for their size
	Shutdown    uint64 // Count: pushes refused while shutting down
	Backend     uint64 // Count: calls that failed with code 5
	Output      string // what the attempt printed last
	From        uint64 // Clear, RetryAll: Result.Next of the last command; schedules: the slot, unix milliseconds
	To          uint64 // RetryAll: Result.To of the first command; Fire, Skip: the next slot; lists of ids: a counter
	Time        int64  // cluster time, unix milliseconds
	Options     []byte // Options.Encode; aliases the entry when decoded
	Items       []byte // a tagged list. PushMany: payloads; ReportTasks: changes; others: ids. Aliases the entry
	States      uint64 // DeleteMany: the states in which a job is deleted, a bit for each queue.JobState
	Tag         string // RetryAll: a tag that the jobs have
	Text        string // RetryAll: a part of their payloads; Pause, Resume: the name of some jobs
	Origin      string // Origin.Encode
	Each        []byte // PushMany: a tagged list with Own.Encode for each job; see OptionsOfEach
	Key         string // of a lock or a value; ClearValues: their prefix; Pause, Resume: a group; Signal: a unique key
	Step        string // the name of a step, a sleep or a signal; Release, Fail: the step that has thrown
	Pushes      []byte // KeepStep, PushChildren: encoded commands, see DecodePushes. Aliases the entry, too
	Outbox      string // its name. A Push that has one also has the Key of its row, and the round as Number
	After       string // Push: the key of a row that must have been pushed
	Progress    string // JSON that a job has reported; "": it stays
	Result      []byte // Ack: JSON. Aliases the entry
	Lock        []byte // Push: JobLock.Encode. Aliases the entry
	Version     string // Delete, PromoteMany, Signal: the queue.Job.Version that Job must have
	FromStart   bool   // a retry forgets the steps of its job
	SparesWaits bool   // PromoteMany: a job that waits for a signal stays
	Renews      bool   // Accept, Touch, and an Ack that accepts: a job without a time-out gets a short lease
	Flags       Flags
	Holds       Holds

	// Moves is how many bytes of a stored job the command may rewrite. It is used to size the batch, and is not
	// encoded.
	Moves int
}

// RunFor is how long a Touch or an Accept lets the attempt run from now on; 0 means its whole time-out.
func (c *Command) RunFor() time.Duration { return c.delayUpTo(MaxTime) }

// Lasts is how long a Postpone, Sleep, WaitFor, Pause, SetLimits or Tick has its effect, in milliseconds.
func (c *Command) Lasts() int64 { return c.delayUpTo(MaxTime).Milliseconds() }

// MinAge is how long ago a job must have failed for a RetryAll to take it.
func (c *Command) MinAge() time.Duration { return c.delayUpTo(math.MaxInt64) }

func (c *Command) delayUpTo(most time.Duration) time.Duration {
	return time.Duration(min(c.Delay, uint64(most.Milliseconds()))) * time.Millisecond
}

// Jobs is how many jobs the command lists, 1 at least.
func (c *Command) Jobs() int {
	n, _ := tagged.Count(c.Items)
	return max(n, 1)
}
