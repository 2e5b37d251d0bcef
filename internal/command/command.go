package command

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"pogod/internal/tagged"
)

// Op is the number of a command. Numbers are append-only.
type Op uint8

// The commands; doc.go lists their fields. Only the leader may propose those below Push: a node's
// batch must not contain them.
const (
	OpenSession  Op = 1
	EndSession   Op = 2
	Define       Op = 3
	Tick         Op = 4
	Reserve      Op = 5
	SetTime      Op = 7
	SetLevel     Op = 8
	Fire         Op = 9
	Skip         Op = 10
	Push         Op = 16
	Ack          Op = 17
	Release      Op = 18
	Fail         Op = 19
	RetryFailed  Op = 20
	ForgetFailed Op = 21
	PurgeFailed  Op = 22
	Count        Op = 23
	Pause        Op = 24
	Resume       Op = 25
	Clear        Op = 26
	Delete       Op = 27
	RetryAll     Op = 28
	RemoveQueue  Op = 29

	PauseSchedule  Op = 30
	ResumeSchedule Op = 31

	PushMany   Op = 32
	Touch      Op = 33
	DeleteMany Op = 34

	RunSchedule Op = 35

	PromoteMany Op = 36
	RetryMany   Op = 37

	Lock        Op = 38
	Unlock      Op = 39
	ExtendLock  Op = 40
	SetValue    Op = 41
	Increment   Op = 42
	DeleteValue Op = 43
	ExtendValue Op = 44
	ClearValues Op = 45
	Read        Op = 46

	Postpone  Op = 47
	SetLimits Op = 48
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
	To          uint64 // RetryAll: Result.To of the first command, 0 in that one; Fire, Skip: the next slot
	Time        int64  // cluster time, unix milliseconds
	Options     []byte // Options.Encode; aliases the entry when decoded
	Items       []byte // a tagged list. PushMany: the payloads; others: ids, as text. Aliases the entry, too
	States      uint64 // DeleteMany: the states in which a job is deleted, a bit for each queue.JobState
	Tag         string // RetryAll: a tag that the jobs have
	Text        string // RetryAll: a part of their payloads
	Origin      string // Origin.Encode
	Each        []byte // PushMany: a tagged list with Options.Encode for each job; see OptionsOfEach
	Key         string // of a lock or a value; ClearValues: their prefix; Pause, Resume: a group
	Flags       Flags
	Holds       Holds

	// Moves is how many bytes of a stored job the command may rewrite. It is used to size the batch, and is not
	// encoded.
	Moves int
}

// RunFor is how long a Touch lets the attempt run from now on; 0 means its whole time-out.
func (c *Command) RunFor() time.Duration { return c.delayUpTo(MaxTime) }

// Lasts is how long a Postpone, a Pause or a SetLimits has its effect, in milliseconds.
func (c *Command) Lasts() int64 { return c.delayUpTo(MaxTime).Milliseconds() }

// MinAge is how long ago a job must have failed for a RetryAll to take it.
func (c *Command) MinAge() time.Duration { return c.delayUpTo(math.MaxInt64) }

func (c *Command) delayUpTo(most time.Duration) time.Duration {
	return time.Duration(min(c.Delay, uint64(most.Milliseconds()))) * time.Millisecond
}

// The tags of a command's fields. Append-only.
const (
	tagQueue       = 1
	tagMillis      = 2
	tagSeq         = 3
	tagLease       = 4
	tagPayload     = 5
	tagDelay       = 6
	tagReason      = 7
	tagCause       = 8
	tagSession     = 9
	tagNode        = 10
	tagNumber      = 11
	tagWorker      = 12
	tagCount       = 13
	tagHash        = 14
	tagDefinitions = 15
	tagTooLarge    = 16
	tagShutdown    = 17
	tagBackend     = 18
	tagOutput      = 20
	tagFrom        = 21
	tagTo          = 22
	tagTime        = 24
	tagOptions     = 25
	tagItems       = 26
	tagStates      = 27
	tagTag         = 28
	tagText        = 29
	tagOrigin      = 30
	tagEach        = 31
	tagKey         = 32
	tagFlags       = 33
	tagHolds       = 34
)

// names of the commands, for people.
var names = map[Op]string{
	OpenSession:  "open a session",
	EndSession:   "end a session",
	Define:       "define the queues",
	Tick:         "tick",
	Reserve:      "reserve",
	SetTime:      "set the time",
	SetLevel:     "raise the feature level",
	Push:         "push",
	PushMany:     "push many",
	Touch:        "touch",
	Ack:          "ack",
	Release:      "release",
	Fail:         "fail",
	RetryFailed:  "retry",
	ForgetFailed: "forget",
	PurgeFailed:  "forget all failed",
	Count:        "count",
	Pause:        "pause",
	Resume:       "resume",
	Clear:        "clear",
	Delete:       "delete",
	RetryAll:     "retry all",
	DeleteMany:   "delete many",
	PromoteMany:  "run now",
	RetryMany:    "retry many",
	RemoveQueue:  "remove the queue",
	Postpone:     "postpone",
	SetLimits:    "override the limits",

	Fire:           "fire a schedule",
	Skip:           "skip a slot",
	PauseSchedule:  "pause a schedule",
	ResumeSchedule: "resume a schedule",
	RunSchedule:    "run a schedule",

	Lock:        "take a lock",
	Unlock:      "release a lock",
	ExtendLock:  "refresh a lock",
	SetValue:    "set a value",
	Increment:   "increment",
	DeleteValue: "delete a value",
	ExtendValue: "extend a value",
	ClearValues: "clear values",
	Read:        "read",
}

type knownOp struct {
	name   string // "": there is no such command
	fields Set    // the tags that it may carry
}

// known has a row for each command of any level.
var known = func() (rows [256]knownOp) {
	for op, fields := range At(MaxLevel()).Commands {
		rows[op].name, rows[op].fields = cmp.Or(names[op], fmt.Sprint("command ", op)), fields
	}
	return rows
}()

// NamesQueue reports whether the command has the field Queue.
func (o Op) NamesQueue() bool { return known[o].fields.Has(tagQueue) }

// tagsOf returns the tags of well-formed fields.
func tagsOf(fields []byte) (m Set) {
	r := tagged.Read(fields)
	for tag := range r.Tags() {
		m |= 1 << tag
	}
	return m
}

// Append appends the encoded command to b, and copies its fields. It fails with ErrTooLarge, or
// with ErrMalformed for a command that Decode would refuse: in the log, such a command would stop
// every node. After a failure b is unchanged.
func (c *Command) Append(b []byte) ([]byte, error) {
	err := cmp.Or(checkOptions(c.Options), checkItems(c.Items), checkOrigin(len(c.Origin)), checkEach(c.Each))
	if err != nil {
		return b, err
	}

	start := len(b)
	// The length comes before the fields. Most payloads need two bytes for it, and then need not move.
	b = append(b, byte(c.Op), 0, 0)
	at := len(b)

	b = tagged.Bytes(b, tagQueue, c.Queue)
	b = tagged.Uint(b, tagMillis, uint64(c.Job.Millis))
	b = tagged.Uint(b, tagSeq, c.Job.Seq)
	b = tagged.Uint(b, tagLease, c.Lease)
	b = tagged.Bytes(b, tagPayload, c.Payload)
	b = tagged.Uint(b, tagDelay, c.Delay)
	b = tagged.Bytes(b, tagReason, c.Reason)
	b = tagged.Uint(b, tagCause, uint64(c.Cause))

	b = tagged.Uint(b, tagSession, c.Session)
	b = tagged.Bytes(b, tagNode, c.Node)
	b = tagged.Uint(b, tagNumber, c.Number)
	b = tagged.Bytes(b, tagWorker, c.Worker)
	b = tagged.Uint(b, tagCount, c.Count)
	b = tagged.Bytes(b, tagHash, c.Hash)
	b = tagged.Bytes(b, tagDefinitions, c.Definitions)
	b = tagged.Uint(b, tagTooLarge, c.TooLarge)
	b = tagged.Uint(b, tagShutdown, c.Shutdown)
	b = tagged.Uint(b, tagBackend, c.Backend)
	b = tagged.Bytes(b, tagOutput, c.Output)
	b = tagged.Uint(b, tagFrom, c.From)
	b = tagged.Uint(b, tagTo, c.To)
	b = tagged.Uint(b, tagTime, uint64(c.Time))

	b = tagged.Bytes(b, tagOptions, c.Options)
	b = tagged.Bytes(b, tagItems, c.Items)
	b = tagged.Uint(b, tagStates, c.States)
	b = tagged.Bytes(b, tagTag, c.Tag)
	b = tagged.Bytes(b, tagText, c.Text)
	b = tagged.Bytes(b, tagOrigin, c.Origin)
	b = tagged.Bytes(b, tagEach, c.Each)
	b = tagged.Bytes(b, tagKey, c.Key)
	b = tagged.Uint(b, tagFlags, uint64(c.Flags))
	b = tagged.Uint(b, tagHolds, uint64(c.Holds))

	may := &known[c.Op]
	if may.name == "" || tagsOf(b[at:])&^may.fields != 0 || c.Job.Millis < 0 ||
		c.Time < 0 || c.Delay > math.MaxInt64 || c.Cause > lastCause || c.Flags > allFlags || c.Holds > HoldsQueue {
		return b[:start], fmt.Errorf("%w: command %d with a field or a value that it may not have", ErrMalformed, c.Op)
	}
	n := len(b) - at
	if n > MaxCommand {
		return b[:start], ErrTooLarge
	}

	var length [binary.MaxVarintLen32]byte
	k := binary.PutUvarint(length[:], uint64(n))
	return slices.Replace(b, start+1, at, length[:k]...), nil
}

// Decode overwrites c with the first command in b, and returns the rest of b. Byte fields alias b.
func (c *Command) Decode(b []byte) (rest []byte, err error) {
	*c = Command{}
	c.Op, rest, err = read(b, c)
	return rest, err
}

// read checks the first command of b, sets its fields in into unless that is nil, and returns what follows. Checking
// a good command without options allocates nothing.
func read(b []byte, into *Command) (op Op, rest []byte, err error) {
	if len(b) == 0 {
		return 0, nil, ErrMalformed
	}
	if op = Op(b[0]); known[op].name == "" {
		return op, nil, fmt.Errorf("%w: command %d", ErrUnknown, op)
	}
	fields, rest, err := cut(b[1:])
	if err != nil {
		return op, nil, err
	}

	r := tagged.Read(fields)
	for tag := range r.Tags() {
		if err := op.admits(tag, &r); err != nil {
			return op, nil, err
		}
		if into != nil {
			into.set(tag, &r)
		}
	}

	if r.Err() != nil {
		return op, nil, fmt.Errorf("%w: %w", ErrMalformed, r.Err())
	}
	return op, rest, nil
}

// admits checks that a command may have r's current field, and that its value is valid.
func (o Op) admits(tag uint64, r *tagged.Reader) error {
	switch {
	case tag > 63 || known[o].fields&(1<<tag) == 0:
		return fmt.Errorf("%w: field %d of command %d", ErrUnknown, tag, o)
	case tag == tagOptions:
		return checkOptions(r.Bytes())
	case tag == tagItems:
		return checkItems(r.Bytes())
	case tag == tagOrigin:
		return checkOrigin(len(r.Bytes()))
	case tag == tagEach:
		return checkEach(r.Bytes())
	case texts&(1<<tag) != 0:
		r.Bytes() // sets r's error if the field is a number
	case r.Uint() > greatest[tag]:
		return fmt.Errorf("%w: field %d of command %d is out of range", ErrMalformed, tag, o)
	}
	return nil
}

// texts are the tags of the fields that are bytes; the others are numbers.
var texts = bits(tagQueue, tagPayload, tagReason, tagNode, tagWorker, tagHash, tagDefinitions, tagOutput,
	tagTag, tagText, tagKey)

// greatest is the greatest value of a number, by its tag.
var greatest = func() (most [64]uint64) {
	for tag := range most {
		most[tag] = math.MaxUint64
	}
	most[tagMillis], most[tagTime], most[tagDelay] = math.MaxInt64, math.MaxInt64, math.MaxInt64
	most[tagCause], most[tagFlags], most[tagHolds] = uint64(lastCause), uint64(allFlags), uint64(HoldsQueue)
	return most
}()

// set stores r's current field, which admits has accepted.
func (c *Command) set(tag uint64, r *tagged.Reader) {
	switch tag {
	case tagQueue:
		c.Queue = string(r.Bytes())
	case tagMillis:
		c.Job.Millis = int64(r.Uint())
	case tagSeq:
		c.Job.Seq = r.Uint()
	case tagLease:
		c.Lease = r.Uint()
	case tagPayload:
		c.Payload = r.Bytes()
	case tagDelay:
		c.Delay = r.Uint()
	case tagReason:
		c.Reason = string(r.Bytes())
	case tagCause:
		c.Cause = Cause(r.Uint())
	case tagSession:
		c.Session = r.Uint()

	case tagNode:
		c.Node = string(r.Bytes())
	case tagNumber:
		c.Number = r.Uint()
	case tagWorker:
		c.Worker = string(r.Bytes())
	case tagCount:
		c.Count = r.Uint()

	case tagHash:
		c.Hash = string(r.Bytes())
	case tagDefinitions:
		c.Definitions = r.Bytes()
	case tagTooLarge:
		c.TooLarge = r.Uint()
	case tagShutdown:
		c.Shutdown = r.Uint()
	case tagBackend:
		c.Backend = r.Uint()

	case tagOutput:
		c.Output = string(r.Bytes())
	case tagFrom:
		c.From = r.Uint()
	case tagTo:
		c.To = r.Uint()
	case tagTime:
		c.Time = int64(r.Uint())

	case tagOptions:
		c.Options = r.Bytes()
	case tagItems:
		c.Items = r.Bytes()
	case tagStates:
		c.States = r.Uint()
	case tagTag:
		c.Tag = string(r.Bytes())
	case tagText:
		c.Text = string(r.Bytes())
	case tagOrigin:
		c.Origin = string(r.Bytes())
	case tagEach:
		c.Each = r.Bytes()
	case tagKey:
		c.Key = string(r.Bytes())
	case tagFlags:
		c.Flags = Flags(r.Uint())
	case tagHolds:
		c.Holds = Holds(r.Uint())
	}
}

// cut reads a length from b, and returns that many bytes and the rest.
func cut(b []byte) (head, rest []byte, err error) {
	n, k := binary.Uvarint(b)
	if k <= 0 || n > uint64(len(b)-k) {
		return nil, nil, fmt.Errorf("%w: cut short", ErrMalformed)
	}
	return b[k : k+int(n)], b[k+int(n):], nil
}

func checkItems(list []byte) error {
	if n, ok := tagged.Count(list); !ok || n > MaxRecords {
		return fmt.Errorf("%w: a list that is cut short, or has over %d items", ErrMalformed, MaxRecords)
	}
	return nil
}

// Jobs is how many jobs the command lists, 1 at least.
func (c *Command) Jobs() int {
	n, _ := tagged.Count(c.Items)
	return max(n, 1)
}
