package cron

import (
	"cmp"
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

// CatchUp says which slots still count that could not be fired in time.
type CatchUp uint8

// The ways to catch up. Numbers are append-only.
const (
	CatchUpLast CatchUp = 0 // the last that was due
	CatchUpAll  CatchUp = 1 // each
	CatchUpNone CatchUp = 2
)

// Overlap says what a slot does while the job of the slot before has not ended.
type Overlap uint8

// The ways to overlap. Numbers are append-only.
const (
	OverlapAllow   Overlap = 0
	OverlapSkip    Overlap = 1 // it has no job
	OverlapQueue   Overlap = 2 // it has none if that one waits
	OverlapReplace Overlap = 3 // that one is deleted, and stopped if it runs
)

// Definition is what the configuration says of a schedule. Two that are equal mean the same. It
// has no script and no command: each node has those from its own file.
type Definition struct {
	Cron     string        // as slots.Spec has it, like the next three
	Every    time.Duration //
	At       string        //
	Timezone string        //
	Queue    string        // that its jobs are pushed to
	Payload  string        // of each; Slot stands for the time of the slot
	CatchUp  CatchUp
	Window   time.Duration // how late a slot may be caught up with, whole milliseconds
	Name     string        // what people call it; "": its id
	Exclude  string        // as slots.Spec has it, with spaces in between
	Jitter   time.Duration // each slot is fired later by the same part of it, whole milliseconds
	Overlap  Overlap
	Options  string // of its jobs: command.Options, encoded
}

// Slot stands in a payload for the time of its slot, as "2026-12-24T09:00:00Z".
const Slot = "{{slot}}"

// MaxPayload is the longest payload of a schedule, in bytes. Longer ones belong into a file.
const MaxPayload = 64 << 10

// MaxName is the longest name of a schedule, in bytes.
const MaxName = 128

// rule returns when the schedule is due.
func (d *Definition) rule(id string) (*slots.Rule, error) {
	return slots.Parse(slots.Spec{
		Name: id, Cron: d.Cron, Every: d.Every, At: d.At, Timezone: d.Timezone, Exclude: strings.Fields(d.Exclude),
	})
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

// payload of the job of a slot, in unix milliseconds.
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

// Check says whether every node can take over these definitions, by id, and knows when each is due.
func Check(encoded map[string]string) error {
	named := make(map[string]string, len(encoded))
	for _, id := range slices.Sorted(maps.Keys(encoded)) {
		d, err := Decode(encoded[id])
		if err = cmp.Or(err, d.check(id)); err != nil {
			return fmt.Errorf("schedule %q: %w", id, err)
		}

		name := cmp.Or(d.Name, id)
		if other, taken := named[name]; taken { // by the file of another node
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
	_, err := d.rule(id)
	return err
}
