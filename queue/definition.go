package queue

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"pogod/internal/command"
	"pogod/internal/tagged"
)

// Definition holds the settings of a queue. Zero values of the limits mean unlimited.
type Definition struct {
	MaxMessages        uint64          // ready, delayed and reserved jobs together
	MaxBytes           uint64          // payload bytes of those jobs
	MaxPayloadBytes    uint64          // of one payload, at most command.MaxPayload
	MaxAttempts        uint64          // attempts that may be spent; 0: unlimited
	VisibilityTimeout  time.Duration   // the hard limit of an attempt, whole milliseconds
	Backoff            []time.Duration // before the 2nd, 3rd, ... attempt; the last repeats; empty: none
	MaxCrashes         uint64          // crashes of its PHP process that fail a job; 0: unlimited
	MaxFailed          uint64          // failed jobs that are kept, the newest; 0: all
	RetainFailed       time.Duration   // how long one is kept, whole milliseconds; 0: for ever
	MaxCompleted       uint64          // completed jobs that are kept; 0: none
	MaxCompletedBytes  uint64          // of those jobs; 0: the newest are kept, whatever their age and name
	RetainCompleted    time.Duration   // how long one is kept, with MaxCompletedBytes; 0: for ever
	MaxIdempotencyKeys uint64          // how many are kept at a time
	FailedTo           string          // the queue that gets a dead letter of each job that fails; "": none
	Limits             Limits          // of how fast jobs are handed out
	Source             Source          // no setting: it decides which file may change the others
}

// Source says why a configuration file has a queue.
type Source uint8

// SourceTag is the tag of Definition.Source.
const SourceTag = 13

// The sources. Numbers are stored.
const (
	Unmarked  Source = 0 // not known: feature level 1 stores no source
	FromTable Source = 1 // a table [queue.NAME] declares it
	FromNeed  Source = 2 // it has no table, but a worker, a schedule or another part of the file needs it
)

// Definitions holds the settings of all queues and schedules, as the log replicates them.
type Definitions struct {
	Default    Definition            // of queues made by a push
	AutoCreate bool                  // whether a push to an undeclared queue makes it
	Queues     map[string]Definition // the declared ones
	Schedules  map[string]string     // by id, as package cron encodes them; they change with the queues
}

// MaxQueueName is the longest name of a queue, in bytes.
const MaxQueueName = 128

// ValidName reports whether name may name a queue: 1 to MaxQueueName bytes of UTF-8
// without spaces, slashes and control characters.
func ValidName(name string) bool {
	unfit := func(r rune) bool { return r == '/' || unicode.IsSpace(r) || unicode.IsControl(r) }
	return name != "" && len(name) <= MaxQueueName && utf8.ValidString(name) && !strings.ContainsFunc(name, unfit)
}

// graceAfterTimeout is how long after an attempt's time-out the cluster frees the
// job, whatever its node does.
const graceAfterTimeout = 5 * time.Second

// fields has the tags of a definition. Append-only.
func (d *Definition) fields() tagged.Fields {
	l := &d.Limits
	return tagged.Fields{
		1:  &d.MaxMessages,
		2:  &d.MaxBytes,
		3:  &d.MaxPayloadBytes,
		4:  &d.MaxAttempts,
		5:  &d.VisibilityTimeout,
		6:  &d.Backoff,
		7:  &d.MaxCrashes,
		8:  &d.MaxFailed,
		9:  &d.RetainFailed,
		10: &d.MaxCompleted,
		11: &d.MaxIdempotencyKeys,
		12: &d.FailedTo,

		SourceTag: (*uint8)(&d.Source),

		14: &l.Concurrency, 15: &l.Rate.Count, 16: &l.Rate.Per, 17: &l.Rate.Burst,
		18: &l.GroupConcurrency, 19: &l.GroupRate.Count, 20: &l.GroupRate.Per, 21: &l.GroupRate.Burst,

		22: &d.MaxCompletedBytes, 23: &d.RetainCompleted,
	}
}

func (d *Definition) encode() []byte { return d.fields().Append(make([]byte, 0, 64)) }

func decodeDefinition(p []byte) (d Definition, err error) {
	if err := d.fields().Decode(p); err != nil {
		return d, fmt.Errorf("a queue's definition: %w", err)
	}
	return d, nil
}

// Encode returns the bytes and the hash that a Define command carries; equal
// definitions give equal bytes.
func (d *Definitions) Encode() (b []byte, hash string) {
	b = tagged.Bytes(b, 1, d.Default.encode())
	b = tagged.Bool(b, 2, d.AutoCreate)
	b = tagged.Bytes(b, 3, encodeNamed(d.Queues, func(def Definition) []byte { return def.encode() }))
	b = tagged.Bytes(b, 4, encodeNamed(d.Schedules, func(encoded string) []byte { return []byte(encoded) }))
	sum := sha256.Sum256(b)
	return b, hex.EncodeToString(sum[:8])
}

// DecodeDefinitions reads what Encode returned.
func DecodeDefinitions(p []byte) (d Definitions, err error) {
	var defaults, queues, schedules []byte
	fields := tagged.Fields{1: &defaults, 2: &d.AutoCreate, 3: &queues, 4: &schedules}
	if err := fields.Decode(p); err != nil {
		return d, fmt.Errorf("definitions of queues: %w", err)
	}

	if d.Default, err = decodeDefinition(defaults); err != nil {
		return d, err
	}
	if d.Queues, err = decodeNamed(queues, decodeDefinition); err != nil {
		return d, fmt.Errorf("the list of queues: %w", err)
	}
	if schedules != nil {
		asText := func(p []byte) (string, error) { return string(p), nil }
		if d.Schedules, err = decodeNamed(schedules, asText); err != nil {
			return d, fmt.Errorf("the list of schedules: %w", err)
		}
	}
	return d, nil
}

// CheckDefinitions checks that every node of this version can apply what Encode returned: the bytes
// can be decoded, and match the hash.
func CheckDefinitions(p []byte, hash string) error {
	d, err := DecodeDefinitions(p)
	if err != nil {
		return err
	}
	if again, sum := d.Encode(); sum != hash || !bytes.Equal(again, p) {
		return fmt.Errorf("definitions of queues: %w: they have the hash %s, not %s: "+
			"their bytes changed in transit or in memory", command.ErrDamaged, sum, hash)
	}
	return nil
}

// Within returns a copy of d without the settings that a feature level lacks. The schedules stay as they are.
func (d Definitions) Within(f *command.Features) Definitions {
	// What was just encoded can be decoded.
	encoded, _ := d.Encode()
	d, _ = DecodeDefinitions(tagged.Only(encoded, f.Definitions.Has))
	within := func(def Definition) Definition {
		def, _ = decodeDefinition(tagged.Only(def.encode(), f.QueueSettings.Has))
		return def
	}

	d.Default = within(d.Default)
	for name, def := range d.Queues {
		d.Queues[name] = within(def)
	}
	return d
}

// encodeNamed writes a map as a list of names and values, sorted by name.
func encodeNamed[V any](all map[string]V, encode func(V) []byte) (list []byte) {
	for _, name := range sortedKeys(all) {
		list = tagged.Item(list, tagged.Bytes(tagged.Bytes(nil, 1, name), 2, encode(all[name])))
	}
	return list
}

// decodeNamed reads what encodeNamed wrote.
func decodeNamed[V any](list []byte, decode func([]byte) (V, error)) (map[string]V, error) {
	all := map[string]V{}
	return all, tagged.Each(list, func(item []byte) (err error) {
		var name, value []byte
		malformed := tagged.Fields{1: &name, 2: &value}.Decode(item)
		all[string(name)], err = decode(value)
		return cmp.Or(err, malformed)
	})
}

func sortedKeys[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }
