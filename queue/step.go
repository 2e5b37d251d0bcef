package queue

import (
	"fmt"
	"regexp"
	"time"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/queue/internal/families"
	"pogod/storage"
)

// A handler runs from its top at each attempt, and skips the steps that its job has kept.

// What a job keeps.
const (
	MaxSteps     = 1000    // with its sleeps and signals
	MaxStepBytes = 1 << 20 // of all of them together
	MaxStepName  = 256     // bytes
	keptPushed   = 20      // the first jobs that a step has pushed; the others are only counted
)

// Forever is the time-out of a wait that has none.
const Forever = command.MaxTime

// StepKind says what a step is. Numbers are append-only.
type StepKind uint8

// The kinds. Each has its own names, so that no signal can stand in for a handler's work.
const (
	WorkStep   StepKind = 1 // a result of the handler
	SleepStep  StepKind = 2
	SignalStep StepKind = 3 // a signal, the wait for it, or both

	ChildrenStep StepKind = 4 // jobs that it has pushed, and the wait for them
)

var stepKindNames = map[StepKind]string{
	WorkStep: "step", SleepStep: "sleep", SignalStep: "signal", ChildrenStep: "children",
}

// String returns the name used in JSON.
func (k StepKind) String() string { return stepKindNames[k] }

// StepKey names a step among those of its job.
type StepKey struct {
	Kind StepKind
	Name string
}

// StepKeyOf returns the step that a command is about.
func StepKeyOf(c *command.Command) StepKey {
	switch c.Op {
	case command.KeepStep:
		return StepKey{WorkStep, c.Step}
	case command.Sleep:
		return StepKey{SleepStep, c.Step}
	case command.PushChildren, command.AwaitChildren:
		return StepKey{ChildrenStep, c.Step}
	}
	return StepKey{SignalStep, c.Step}
}

func (k StepKey) valid() bool { return k.Name != "" && len(k.Name) <= MaxStepName }

// Step is one thing that a job has done, or that has happened to it. Times are unix milliseconds.
type Step struct {
	StepKey
	Attempt uint64 // that has kept it, or begun to wait; 0: a signal that came before any wait
	EndedAt int64  // 0: a sleep or a wait that goes on, or whose job has expired meanwhile
	Result  string // JSON: of the work, or the signal's value. "": no signal has come

	StartedAt int64         // only of a sleep or a wait
	Lasts     time.Duration // likewise: at most

	SentBy string // the origin of a signal, as command.Origin encodes it

	Pushed      []PushedJob // the first few
	PushedCount uint64

	// Only of a ChildrenStep.
	Family      *Family // not stored with the step, but set by Reader.Follow
	family      uint64  // its number
	familyBytes uint64  // what it kept when the step ended; until then, with all results that it may get

	order      uint64 // a value of the counter
	duplicates string // a bit for each of its jobs, up to the last duplicate; the lowest bit of a byte comes first
}

// PushedJob is a job that a step has pushed.
type PushedJob struct {
	Queue     string
	ID        command.JobID
	Duplicate bool // nothing was pushed: this earlier job had the key
}

// Ended reports whether a handler goes past the step.
func (s *Step) Ended() bool { return s.EndedAt != 0 }

// IsNewerThan reports whether the job has got the step after that lease began.
func (s *Step) IsNewerThan(lease uint64) bool { return s.order > lease }

// TimedOut reports whether a wait has ended without its signal.
func (s *Step) TimedOut() bool { return s.Kind == SignalStep && s.Ended() && s.Result == "" }

func (s *Step) isSignal() bool { return s.Kind == SignalStep && s.Result != "" }

// ofOneJob matches the names of the failed tries, the back-offs and the like that the PHP package keeps as steps. They
// have the id of their job, so a job that replaces it finds only those that passOn has renamed.
var ofOneJob = regexp.MustCompile(`: (?:try \d+ of job \d+-\d+ failed|(?:back-off \d+|former children) of job \d+-\d+)$`)

func (s *Step) isOfOneJob() bool {
	return (s.Kind == WorkStep || s.Kind == SleepStep) && ofOneJob.MatchString(s.Name)
}

// Duplicates returns the places, among all jobs of the step, of those for which nothing was pushed. Before the rule
// DuplicatesMarked, only those in Pushed are known.
func (s *Step) Duplicates() (places []int) {
	for i := range max(len(s.Pushed), 8*len(s.duplicates)) {
		listed := i < len(s.Pushed) && s.Pushed[i].Duplicate
		marked := i/8 < len(s.duplicates) && s.duplicates[i/8]&(1<<(i%8)) != 0
		if listed || marked {
			places = append(places, i)
		}
	}
	return places
}

// markDuplicates marks so many jobs from a place on. They must come after those that are marked.
func (s *Step) markDuplicates(first, jobs int) {
	marks := make([]byte, (first+jobs+7)/8)
	copy(marks, s.duplicates)
	for i := first; i < first+jobs; i++ {
		marks[i/8] |= 1 << (i % 8)
	}
	s.duplicates = string(marks)
}

// idBytes is what the id of a pushed job counts.
const idBytes = 16

// size is what the step counts against MaxStepBytes. It does not change when a sleep ends or a wait times out.
func (s *Step) size() uint64 {
	n := len(s.Name) + len(s.Result) + len(s.SentBy)
	for _, job := range s.Pushed {
		n += len(job.Queue) + idBytes
	}
	return uint64(n)
}

// StepTotals is how much a job keeps. It is in the job's record, so no command has to read all steps.
type StepTotals struct {
	Count, Bytes uint64
	FamilyBytes  uint64 // 0: the job has no family
}

// with returns the totals after a step has been added. It replaces old, unless that is nil.
func (t StepTotals) with(old, step *Step) StepTotals {
	if old != nil {
		t = t.without(old)
	}
	return StepTotals{t.Count + 1, t.Bytes + step.size(), t.FamilyBytes + step.familyBytes}
}

func (t StepTotals) without(step *Step) StepTotals {
	return StepTotals{t.Count - 1, t.Bytes - step.size(), t.FamilyBytes - step.familyBytes}
}

func (t StepTotals) withinLimits() bool { return t.Count <= MaxSteps && t.Bytes <= MaxStepBytes }

// weight is what it costs of an entry's budget to change or delete the steps.
func (t StepTotals) weight() int {
	const record = 512 // deleting a step takes as long as moving so many bytes
	if t.Count == 0 {
		return 0
	}
	families := min(t.Count, t.FamilyBytes/families.RecordBytes) // at most; each may be on a page of its own
	return storage.PageSize + int(t.Bytes+t.Count*record+families*storage.PageSize)
}

// beside estimates the bytes that a commit writes again with a changed step. A page holds up to four steps, however
// large they are.
func (t StepTotals) beside() int { return int(min(t.Bytes, 4*t.Bytes/max(t.Count, 1))) }

// fields has the tags of a stored step, given its encoded jobs. Its kind and name are in its key. Append-only.
func (s *Step) fields(pushed *[]byte) tagged.Fields {
	return tagged.Fields{
		1: &s.order, 2: &s.Attempt, 3: &s.EndedAt, 4: &s.Result, 5: &s.StartedAt, 6: &s.Lasts, 7: &s.SentBy,
		8: pushed, 9: &s.PushedCount, 10: &s.duplicates, 11: &s.family, 12: &s.familyBytes,
	}
}

// fields has the tags of a pushed job. Append-only.
func (j *PushedJob) fields() tagged.Fields {
	return tagged.Fields{1: &j.Queue, 2: &j.ID.Millis, 3: &j.ID.Seq, 4: &j.Duplicate}
}

func (s *Step) encode() []byte {
	var pushed []byte
	for _, job := range s.Pushed {
		pushed = tagged.Item(pushed, job.fields().Append(nil))
	}
	return s.fields(&pushed).Append(make([]byte, 0, 48+len(s.Result)+len(s.SentBy)+len(pushed)+storage.SealSize))
}

func decodeStep(key StepKey, p []byte) (*Step, error) {
	s := &Step{StepKey: key}
	var pushed []byte
	err := s.fields(&pushed).Decode(p)
	if err == nil {
		err = tagged.Each(pushed, s.decodePushed)
	}
	if err != nil {
		return nil, fmt.Errorf("a stored step: %w", err)
	}
	return s, nil
}

// decodePushed adds an encoded job to those that the step has pushed.
func (s *Step) decodePushed(item []byte) error {
	var job PushedJob
	err := job.fields().Decode(item)
	s.Pushed = append(s.Pushed, job)
	return err
}
