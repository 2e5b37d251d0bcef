package scheduled

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"maps"
	"regexp"
	"slices"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/storage"
)

// Proposer sends commands to the state machine.
type Proposer interface {
	// Propose returns when c is committed and applied, with its result.
	Propose(ctx context.Context, c *command.Command) (command.Result, error)
	// LastIndex returns the latest log entry whose outcome Propose has returned.
	LastIndex() uint64
}

// Reader shows this node's state.
type Reader interface {
	// WaitApplied waits until the log entry with that index is applied on this node.
	WaitApplied(ctx context.Context, index uint64) error
	// ViewScheduled calls f under the state machine's lock. f must be quick, and must keep no references.
	ViewScheduled(f func(s *State, tx *storage.Tx) error) error
}

var (
	// ErrUnknown is returned for a task that is not listed.
	ErrUnknown = errors.New("there is no such scheduled task: `pogod cron tasks` lists them")
	// ErrNoSchedule is returned for a report of a schedule that does not exist.
	ErrNoSchedule = errors.New("there is no schedule with this name")
	// ErrInvalid is returned for a report that has a time before 1970 or after 9999.
	ErrInvalid = errors.New("a time must be in unix milliseconds, from 1970 to 9999")
	// ErrRemoteName is returned for a remote scheduler with a name that it cannot have.
	ErrRemoteName = errors.New("the name of a remote scheduler has 1 to 100 letters, digits, '-', '_' and '.'")
)

// Report is what one process of an application has to tell. In its changes, Task is the application's own key.
type Report struct {
	Schedule string // its name, or as from Remote
	HasList  bool
	List     []Change // all tasks that the application has, as Listed
	Events   []Change // Ran and Skipped, in their order

	aliases map[string][]string // by key
}

// idLength is the length of a task's id.
const idLength = 12

// ID returns the id of a task, which is unique among all schedules. key is the application's name for it.
func ID(scheduleID, key string) string {
	sum := sha256.Sum256(append(tagged.Item(nil, scheduleID), key...))
	return hex.EncodeToString(sum[:idLength/2])
}

// Client is a node's typed access to the scheduled tasks.
type Client struct {
	Proposer Proposer
	Reader   Reader
}

// Report records a report, which may be repeated. Of its list, only what differs from this node's state goes into the
// log. leftOut counts the tasks that found no room, and the events of tasks that are not listed.
//
// It fails with ErrNoSchedule, ErrInvalid, ErrRemoteName, or an error of Proposer.
func (c Client) Report(ctx context.Context, r Report) (leftOut int, err error) {
	var schedule string
	err = c.read(ctx, func(s *State, _ *storage.Tx) (err error) {
		schedule, err = s.scheduleID(r.Schedule)
		return err
	})
	if err != nil {
		return 0, err
	}

	list, events := withIDs(schedule, r.List), withIDs(schedule, r.Events)
	if slices.ContainsFunc(slices.Concat(list, events), func(c Change) bool { return !c.isValid() }) {
		return 0, ErrInvalid
	}

	var changes []Change
	aliases := r.aliasIDs(schedule)
	err = c.Reader.ViewScheduled(func(s *State, _ *storage.Tx) error {
		s.resolveAliases(list, aliases)
		s.resolveAliases(events, aliases)
		if r.HasList {
			changes, leftOut = s.differences(schedule, list)
		}
		return nil
	})
	if err != nil {
		return 0, err
	}

	unlisted, err := c.propose(ctx, schedule, append(changes, events...))
	return leftOut + unlisted, err
}

var remoteName = regexp.MustCompile(`^` + remotePrefix + `[\w.-]{1,100}$`)

// scheduleID returns the id of the schedule that a report names.
func (s *State) scheduleID(name string) (string, error) {
	id, exists := s.world.ScheduleID(name)
	switch {
	case exists:
		return id, nil
	case !isRemote(name):
		return "", ErrNoSchedule
	case !remoteName.MatchString(name):
		return "", ErrRemoteName
	}
	return name, nil
}

func withIDs(schedule string, changes []Change) (all []Change) {
	for _, c := range changes {
		c.Task = ID(schedule, c.Task)
		all = append(all, c.bounded())
	}
	return all
}

// differences returns the changes after which a schedule has that list, and how many tasks would find no room.
func (s *State) differences(schedule string, list []Change) (changes []Change, leftOut int) {
	gone := maps.Clone(s.bySchedule[schedule])
	for i := range list {
		delete(gone, list[i].Task)
	}

	room := MaxTasks - len(s.byID)
	succession := s.successionOf(schedule, list)
	for _, t := range gone {
		c, ok := succession.change(t)
		if ok {
			changes = append(changes, c)
		}
		if c.Kind == Removed {
			room++
		}
	}

	for _, c := range list {
		switch t := s.byID[c.Task]; {
		case t == nil && room == 0:
			leftOut++
		case t == nil:
			room--
			changes = append(changes, c)
		case t.label != c.Label || t.next != c.Next:
			changes = append(changes, c)
		}
	}
	return changes, leftOut
}

func (c Client) propose(ctx context.Context, schedule string, changes []Change) (leftOut int, err error) {
	for some := range slices.Chunk(changes, command.MaxRecords) {
		cmd := command.Command{Op: command.ReportTasks, Key: schedule}
		for i := range some {
			cmd.Items = tagged.Item(cmd.Items, some[i].Encode())
		}

		r, err := c.Proposer.Propose(ctx, &cmd)
		if err != nil {
			return 0, err
		}
		if r.Code != command.Accepted {
			return 0, ErrNoSchedule
		}
		leftOut += int(r.Count)
	}
	return leftOut, nil
}

// Forget removes a task with its runs. If the application still has it, it comes back with the next list. It fails
// with ErrUnknown, or as Report does.
func (c Client) Forget(ctx context.Context, id string) error {
	var schedule string
	err := c.read(ctx, func(s *State, _ *storage.Tx) error {
		t := s.byID[id]
		if t == nil {
			return ErrUnknown
		}
		schedule = t.schedule
		return nil
	})
	if err != nil {
		return err
	}

	_, err = c.propose(ctx, schedule, []Change{{Kind: Removed, Task: id}})
	return err
}

// Select returns the tasks that keep accepts, in the order of Compare. full says that there is no room for more.
func (c Client) Select(ctx context.Context, keep func(*Status) bool) (all []Status, full bool, err error) {
	err = c.read(ctx, func(s *State, _ *storage.Tx) error {
		all, full = s.Select(keep), len(s.byID) >= MaxTasks
		return nil
	})
	slices.SortFunc(all, Compare)
	return all, full, err
}

// Troubled returns the tasks that have trouble, by name. It waits for nothing.
func (c Client) Troubled() (all []Status, err error) {
	err = c.Reader.ViewScheduled(func(s *State, _ *storage.Tx) error {
		all = s.Select((*Status).HasTrouble)
		return nil
	})
	slices.SortFunc(all, Compare)
	return all, err
}

// Any reports whether there is a task. It waits for nothing.
func (c Client) Any() (found bool, err error) {
	err = c.Reader.ViewScheduled(func(s *State, _ *storage.Tx) error {
		found = len(s.byID) > 0
		return nil
	})
	return found, err
}

// History returns a task with its runs. It fails with ErrUnknown.
func (c Client) History(ctx context.Context, id string) (h History, err error) {
	err = c.read(ctx, func(s *State, tx *storage.Tx) (err error) {
		h, err = s.History(tx, id)
		return err
	})
	return h, err
}

// read is Reader.ViewScheduled, once this node has applied its own writes.
func (c Client) read(ctx context.Context, f func(s *State, tx *storage.Tx) error) error {
	if err := c.Reader.WaitApplied(ctx, c.Proposer.LastIndex()); command.UnlessHalted(err) != nil {
		return err
	}
	return c.Reader.ViewScheduled(f)
}
