package queue

import (
	"cmp"

	"pogod/internal/command"
	"pogod/queue/internal/families"
	"pogod/storage"
)

// Stage says what a handler has to do about the children of a step.
type Stage string

// The stages, as JSON has them.
const (
	StageNew     Stage = "new"     // push them
	StageRetried Stage = "retried" // push them again: a retry has made the job, and not all have completed
	StageOpen    Stage = "open"    // wait for them
	StageEnded   Stage = "ended"   // go on
)

// Offspring is the children of a step, as their parent's handler sees them.
type Offspring struct {
	Stage    Stage
	Total    uint64
	Gone     []string // at StageRetried: the keys of the only children that would be pushed
	Outcomes []Child  // at StageEnded
	TimedOut bool     // likewise
	Bytes    int      // of the children that must be read for Gone or Outcomes
}

// OffspringOf reads the children of the step that a command names, unless their Bytes exceed maxBytes. It fails as
// KeptStep does.
func (rd *Reader) OffspringOf(tx *storage.Tx, c *command.Command, maxBytes int) (Offspring, error) {
	steps, err := rd.stepsOfLease(tx, c)
	if err != nil {
		return Offspring{}, err
	}
	f, err := steps.familyNamed(c.Step)
	if err != nil || f == nil {
		return Offspring{Stage: StageNew}, err
	}

	o := Offspring{Stage: steps.stageOf(f), Total: f.Total}
	if o.Stage == StageOpen {
		return o, nil
	}
	o.Bytes = f.Bytes()
	if o.Bytes > maxBytes {
		return o, nil
	}

	children, err := steps.families().Children(f)
	if err != nil {
		return o, err
	}

	if o.Stage == StageRetried {
		gone, err := rd.goneAmong(tx, children)
		o.Gone = sortedKeys(gone)
		return o, err
	}
	for i := range children {
		children[i] = children[i].Outcome()
	}
	o.Outcomes, o.TimedOut = children, f.TimedOut
	return o, nil
}

// Children returns the family of a step of the job with an id, or of the newest job that has replaced it. It also
// returns the children as they are now, unless the family's Bytes exceed maxBytes. It fails as Job does, and with
// ErrNoChildren.
func (rd *Reader) Children(
	tx *storage.Tx, queue string, id command.JobID, step string, maxBytes int,
) (*Family, []Child, error) {
	q := rd.queues.byName[queue]
	if q == nil {
		return nil, nil, rd.Table().Unknown(queue)
	}
	r, err := rd.receiver(tx, q, &command.Command{Job: id})
	if r.Job == nil {
		return nil, nil, cmp.Or(err, ErrNoJob)
	}

	f, err := q.steps(tx, r.Job).familyNamed(step)
	if err != nil || f == nil {
		return nil, nil, cmp.Or(err, ErrNoChildren)
	}
	if f.Bytes() > maxBytes {
		return f, nil, nil
	}
	children, err := rd.families.In(tx).Children(f)
	return f, children, err
}

// LatestFamily returns the children for which a job of a queue waits, or else the last that it has pushed, or nil.
func (rd *Reader) LatestFamily(tx *storage.Tx, queue string, j *Job) (latest *Family, err error) {
	steps := rd.queues.byName[queue].steps(tx, j)
	if j.Awaits.Kind == ChildrenStep {
		return steps.familyNamed(j.Awaits.Name)
	}

	err = steps.eachFamily(func(_ families.Store, f *Family) error {
		if latest == nil || f.ID().Number > latest.ID().Number {
			latest = f
		}
		return nil
	})
	return latest, err
}

// Parent says whose child a job is.
type Parent struct {
	Queue string
	Job   command.JobID
	Step  string
	Key   string // of the child
}

// addRelatives sets Parent, Handled and Children in a copy of a job, and the families of its Steps.
func (rd *Reader) addRelatives(tx *storage.Tx, q *queueState, j *Job, known handledFamilies) (err error) {
	ss := q.steps(tx, j)
	for i := range j.Steps {
		if step := &j.Steps[i]; step.Kind == ChildrenStep && err == nil {
			step.Family, err = ss.familyOf(step)
		}
	}
	if j.Awaits.Kind == ChildrenStep && err == nil {
		j.Children, err = ss.familyNamed(j.Awaits.Name)
	}
	if err != nil || !j.IsChild() {
		return err
	}
	if j.Handled, err = rd.isHandled(tx, j, known); err != nil {
		return err
	}
	return rd.addParent(tx, j)
}

func (rd *Reader) addParent(tx *storage.Tx, j *Job) error {
	fs, q := rd.families.In(tx), rd.queues.number(j.child.Family.Queue)
	f, err := fs.Find(j.child.Family)
	if err != nil || q == nil || f == nil || f.IsDropped() {
		return err
	}

	c, err := fs.Child(f, j.child.Place)
	if err == nil {
		j.Parent = &Parent{q.name, f.Parent, f.Step, c.Key}
	}
	return err
}

// isNeeded reports whether a failed job has a parent that waits for it, or may be retried with it.
func (rd *Reader) isNeeded(tx *storage.Tx, j *Job) (bool, error) {
	f, _, err := rd.families.In(tx).ChildOf(j.asRelative())
	if err != nil || f == nil || f.IsDropped() {
		return false, err
	}
	q := rd.queues.number(f.ID().Queue)
	if q == nil {
		return false, nil
	}

	hasCompleted, err := q.records.hasEnded(tx, IsCompleted, f.Parent)
	return !hasCompleted, err
}
