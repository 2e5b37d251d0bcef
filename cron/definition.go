package cron

import (
	"cmp"
	"errors"
	"fmt"
	"hash/crc32"
	"maps"
	"slices"
	"strings"
	"time"

	"pogod/cron/slots"
	"pogod/internal/command"
	"pogod/internal/tagged"
)

// CatchUp says which late slots are still fired.
type CatchUp uint8

// The ways to catch up. Numbers are append-only.
const (
	CatchUpLast CatchUp = 0 // only the last due slot
	CatchUpAll  CatchUp = 1 // every slot
	CatchUpNone CatchUp = 2
)

// Overlap says what a slot does while the job of the previous slot has not ended.
type Overlap uint8

// The ways to overlap. Numbers are append-only.
const (
	OverlapAllow   Overlap = 0
	OverlapSkip    Overlap = 1 // the slot gets no job
	OverlapQueue   Overlap = 2 // the slot gets no job if the previous job still waits
	OverlapReplace Overlap = 3 // the previous job is deleted, and stopped if it runs
)

// Definition holds the replicated settings of a schedule. Equal values mean the same schedule. It
// has no script and no command: each node reads those from its own file.
type Definition struct {
	Cron     string        // as in slots.Spec, like the next three
	Every    time.Duration //
	At       string        //
	Timezone string        //
	Queue    string        // that its jobs are pushed to
	Payload  string        // of each job; Slot is replaced by the time of the slot
	CatchUp  CatchUp
	Window   time.Duration // how late a slot may still be fired, whole milliseconds
	Name     string        // what people call it; "": its id
	Exclude  string        // as in slots.Spec, joined by spaces
	Jitter   time.Duration // each slot is delayed by the same fraction of it, whole milliseconds
	Overlap  Overlap
	Options  string // of its jobs: command.Options, encoded
}

// Slot is the placeholder in a payload for the time of the slot, such as "2026-12-24T09:00:00Z".
const Slot = "{{slot}}"

// MaxPayload is the longest payload of a schedule, in bytes. Longer ones belong in a file.
const MaxPayload = 64 << 10

// MaxName is the longest name of a schedule, in bytes.
const MaxName = 128

// errZone is returned for a time zone that this node lacks. Other nodes may have it.
var errZone = errors.New("this node does not know the time zone")

// rule returns when the schedule is due.
func (d *Definition) rule(id string) (*slots.Rule, error) {
	r, err := slots.Parse(slots.Spec{
		Name: id, Cron: d.Cron, Every: d.Every, At: d.At, Timezone: d.Timezone, Exclude: strings.Fields(d.Exclude),
	})
	if errors.As(err, new(slots.ZoneError)) {
		return nil, fmt.Errorf("%w %q", errZone, d.Timezone)
	}
	return r, err
}

// delay is how long after its slot a job is due, in milliseconds.
func (d *Definition) delay(id string) int64 {
	if d.Jitter < time.Millisecond {
		return 0
	}
	return int64(crc32.ChecksumIEEE([]byte(id))) % d.Jitter.Milliseconds()
}

// sameTimes reports whether both are due at the same times.
func (d *Definition) sameTimes(o *Definition) bool {
	return d.Cron == o.Cron && d.Every == o.Every && d.At == o.At && d.Timezone == o.Timezone && d.Exclude == o.Exclude
}

// payload returns the payload for a slot. slot is in unix milliseconds.
func (d *Definition) payload(slot int64) []byte {
	return []byte(strings.ReplaceAll(d.Payload, Slot, time.UnixMilli(slot).UTC().Format(time.RFC3339)))
}

// fields has the tags of a definition. Append-only.
func (d *Definition) fields() tagged.Fields {
	return tagged.Fields{
		1:  &d.Cron,
		2:  &d.Every,
		3:  &d.At,
		4:  &d.Timezone,
		5:  &d.Queue,
		6:  &d.Payload,
		7:  (*uint8)(&d.CatchUp),
		8:  &d.Window,
		9:  &d.Name,
		10: &d.Exclude,
		11: &d.Jitter,
		12: (*uint8)(&d.Overlap),
		13: &d.Options,
	}
}

// Encode returns the bytes that travel with the definitions of the queues; equal definitions
// give equal bytes.
func (d *Definition) Encode() string { return string(d.fields().Append(make([]byte, 0, 128))) }

// Decode reads what Encode returned.
func Decode(encoded string) (d Definition, err error) {
	if err := d.fields().Decode([]byte(encoded)); err != nil {
		return d, fmt.Errorf("a schedule's definition: %w", err)
	}
	return d, nil
}

// Within returns what Encode returned, without the settings and options that a feature level lacks.
func Within(encoded string, f *command.Features) string {
	d, err := Decode(string(tagged.Only([]byte(encoded), f.ScheduleSettings.Has)))
	if err != nil {
		return encoded // Check refuses it
	}
	d.Options = string(tagged.Only([]byte(d.Options), f.Options.Has))

	if d.Overlap == OverlapReplace && !f.Follows(command.ReplacementTakesKey) { // the key would block the replacement
		if o, err := command.DecodeOptions([]byte(d.Options)); err == nil && o.UniqueKey != "" {
			o.UniqueKey, o.UniqueFor = "", 0
			d.Options = string(o.Encode())
		}
	}
	return d.Encode()
}

// Check checks that every node can apply these definitions and parse their times. encoded is keyed by id. Any time zone
// passes: the node whose file names it knows it, and a leader that does not must still accept other changes.
func Check(encoded map[string]string) error {
	named := make(map[string]string, len(encoded))
	for _, id := range slices.Sorted(maps.Keys(encoded)) {
		d, err := Decode(encoded[id])
		if err = cmp.Or(err, d.check(id)); err != nil {
			return fmt.Errorf("schedule %q: %w", id, err)
		}

		name := cmp.Or(d.Name, id)
		if other, taken := named[name]; taken { // the other may come from another node's file
			return fmt.Errorf("the schedules with the ids %q and %q are both named %q", other, id, name)
		}
		named[name] = id
	}
	return nil
}

func (d *Definition) check(id string) error {
	foreignRuns := strings.HasPrefix(d.Queue, command.RunQueues) &&
		(d.Queue != command.RunQueues+id || d.Payload != Slot)
	if id == "" || len(id) > MaxName || len(d.Name) > MaxName || len(d.Payload) > MaxPayload ||
		d.CatchUp > CatchUpNone || d.Overlap > OverlapReplace || foreignRuns {
		return command.ErrMalformed
	}
	if _, err := command.DecodeOptions([]byte(d.Options)); err != nil {
		return err
	}

	inUTC := *d
	inUTC.Timezone = ""
	_, err := inUTC.rule(id)
	return err
}
