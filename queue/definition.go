package queue

import (
	"bytes"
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
	Schedules  map[string]string     // by id, as package cron encodes them: they are changed with the queues, by the same rule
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
	if d.AutoCreate {
		b = tagged.Uint(b, 2, 1)
	}
	var list []byte
	for _, name := range sortedKeys(d.Queues) {
		def := d.Queues[name]
		item := tagged.Bytes(nil, 1, name)
		item = tagged.Bytes(item, 2, def.encode())
		list = tagged.Item(list, item)
	}
	b = tagged.Bytes(b, 3, list)
	list = nil
	for _, name := range sortedKeys(d.Schedules) {
		item := tagged.Bytes(nil, 1, name)
		item = tagged.Bytes(item, 2, d.Schedules[name])
		list = tagged.Item(list, item)
	}
	b = tagged.Bytes(b, 4, list)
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
			if err := tagged.Each(r.Bytes(), d.decodeQueue); err != nil {
				return d, fmt.Errorf("the list of queues: %w", err)
			}
		case 4:
			d.Schedules = map[string]string{}
			if err := tagged.Each(r.Bytes(), d.decodeSchedule); err != nil {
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
		return fmt.Errorf("definitions of queues: %w: they have the hash %s, not %s: their bytes changed on the way or in memory", command.ErrDamaged, sum, hash)
	}
	return nil
}

func (d *Definitions) decodeQueue(item []byte) error {
	var name string
	var def Definition
	var err error
	r := tagged.Read(item)
	for tag := range r.Tags() {
		switch tag {
		case 1:
			name = string(r.Bytes())
		case 2:
			if def, err = decodeDefinition(r.Bytes()); err != nil {
				return err
			}
		default:
			r.Unknown(tag)
		}
	}
	if r.Err() != nil {
		return fmt.Errorf("a queue: %w", r.Err())
	}
	d.Queues[name] = def
	return nil
}

func (d *Definitions) decodeSchedule(item []byte) error {
	var name, encoded string
	r := tagged.Read(item)
	for tag := range r.Tags() {
		switch tag {
		case 1:
			name = string(r.Bytes())
		case 2:
			encoded = string(r.Bytes())
		default:
			r.Unknown(tag)
		}
	}
	d.Schedules[name] = encoded
	return r.Err()
}
