package queue

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"time"
	"unicode"
	"unicode/utf8"

	"pogod/internal/command"
	"pogod/internal/tagged"
)

// Definition is what the configuration says of a queue. Zero values of the limits
// mean unlimited.
type Definition struct {
	MaxMessages        uint64          // ready, delayed and reserved jobs together
	MaxBytes           uint64          // payload bytes of the same
	MaxPayloadBytes    uint64          // of one payload, at most command.MaxPayload
	MaxAttempts        uint64          // attempts that may be spent; 0: unlimited
	VisibilityTimeout  time.Duration   // the hard limit of an attempt, whole milliseconds
	Backoff            []time.Duration // before the 2nd, 3rd, ... attempt; the last repeats; empty: none
	MaxCrashes         uint64          // crashes of its PHP process that fail a job; 0: unlimited
	MaxFailed          uint64          // failed jobs that are kept, the newest; 0: all
	RetainFailed       time.Duration   // how long one is kept, whole milliseconds; 0: for ever
	MaxCompleted       uint64          // completed jobs that are kept, the newest; 0: none
	MaxIdempotencyKeys uint64          // that are kept at a time
	FailedTo           string          // the queue that gets a notice of each job that fails; "": none
}

// Definitions of all queues, as they go through the log.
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
	if name == "" || len(name) > MaxQueueName || !utf8.ValidString(name) {
		return false
	}
	for _, r := range name {
		if r == '/' || unicode.IsSpace(r) || unicode.IsControl(r) {
			return false
		}
	}
	return true
}

// graceAfterTimeout is how long after an attempt's time-out the cluster frees the
// job, whatever its node does.
const graceAfterTimeout = 5 * time.Second

func (d *Definition) encode() []byte {
	var b []byte
	b = tagged.Uint(b, 1, d.MaxMessages)
	b = tagged.Uint(b, 2, d.MaxBytes)
	b = tagged.Uint(b, 3, d.MaxPayloadBytes)
	b = tagged.Uint(b, 4, d.MaxAttempts)
	b = tagged.Uint(b, 5, uint64(d.VisibilityTimeout.Milliseconds()))
	b = tagged.Durations(b, 6, d.Backoff)
	b = tagged.Uint(b, 7, d.MaxCrashes)
	b = tagged.Uint(b, 8, d.MaxFailed)
	b = tagged.Uint(b, 9, uint64(d.RetainFailed.Milliseconds()))
	b = tagged.Uint(b, 10, d.MaxCompleted)
	b = tagged.Uint(b, 11, d.MaxIdempotencyKeys)
	return tagged.Bytes(b, 12, d.FailedTo)
}

func decodeDefinition(p []byte) (d Definition, err error) {
	r := tagged.Read(p)
	for tag := range r.Tags() {
		switch tag {
		case 1:
			d.MaxMessages = r.Uint()
		case 2:
			d.MaxBytes = r.Uint()
		case 3:
			d.MaxPayloadBytes = r.Uint()
		case 4:
			d.MaxAttempts = r.Uint()
		case 5:
			d.VisibilityTimeout = time.Duration(r.Uint()) * time.Millisecond
		case 6:
			d.Backoff = r.Durations()
		case 7:
			d.MaxCrashes = r.Uint()
		case 8:
			d.MaxFailed = r.Uint()
		case 9:
			d.RetainFailed = time.Duration(r.Uint()) * time.Millisecond
		case 10:
			d.MaxCompleted = r.Uint()
		case 11:
			d.MaxIdempotencyKeys = r.Uint()
		case 12:
			d.FailedTo = string(r.Bytes())
		default:
			r.Unknown(tag)
		}
	}

	if r.Err() != nil {
		return d, fmt.Errorf("a queue's definition: %w", r.Err())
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
	d.Queues = map[string]Definition{}
	r := tagged.Read(p)
	for tag := range r.Tags() {
		switch tag {
		case 1:
			if d.Default, err = decodeDefinition(r.Bytes()); err != nil {
				return d, err
			}
		case 2:
			d.AutoCreate = r.Uint() == 1
		case 3:
			if d.Queues, err = decodeNamed(r.Bytes(), decodeDefinition); err != nil {
				return d, fmt.Errorf("the list of queues: %w", err)
			}
		case 4:
			asText := func(p []byte) (string, error) { return string(p), nil }
			if d.Schedules, err = decodeNamed(r.Bytes(), asText); err != nil {
				return d, fmt.Errorf("the list of schedules: %w", err)
			}
		default:
			r.Unknown(tag)
		}
	}

	if r.Err() != nil {
		return d, fmt.Errorf("definitions of queues: %w", r.Err())
	}
	return d, nil
}

// CheckDefinitions says whether every node of this version can take over what Encode
// returned: that it can be read, and is what the hash was made of.
func CheckDefinitions(p []byte, hash string) error {
	d, err := DecodeDefinitions(p)
	if err != nil {
		return err
	}
	if again, sum := d.Encode(); sum != hash || !bytes.Equal(again, p) {
		return fmt.Errorf("definitions of queues: %w: they have the hash %s, not %s: "+
			"their bytes changed on the way or in memory", command.ErrDamaged, sum, hash)
	}
	return nil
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
		r := tagged.Read(item)
		for tag := range r.Tags() {
			switch tag {
			case 1:
				name = r.Bytes()
			case 2:
				value = r.Bytes()
			default:
				r.Unknown(tag)
			}
		}

		all[string(name)], err = decode(value)
		return cmp.Or(err, r.Err())
	})
}
