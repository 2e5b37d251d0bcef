package command

import (
	"fmt"
	"math"
	"slices"
	"time"

	"pogod/internal/tagged"
)

// Bounds of Options.
const (
	MaxPriority = 9
	MaxTries    = 1_000_000                 // of MaxAttempts and MaxCrashes
	MaxBackoffs = 100                       // entries of the list
	MaxKey      = 256                       // bytes of a unique key or an idempotency key
	MaxTags     = 16                        // of one job
	MaxTag      = 128                       // bytes of one
	MaxName     = 256                       // bytes of a job's name
	MaxGroup    = 128                       // bytes of a group's name
	MaxTime     = 10 * 365 * 24 * time.Hour // of each duration
)

// Options are the settings of a push other than payload and delay. Where an option is zero, the
// queue's definition decides. Durations count in whole milliseconds.
type Options struct {
	Priority       Optional        // 0 to MaxPriority, larger first
	MaxAttempts    Optional        // 0: unlimited
	MaxCrashes     Optional        // 0: unlimited
	Backoff        []time.Duration // before the 2nd, 3rd, ... attempt; the last repeats
	Timeout        time.Duration   // of each attempt
	Expires        time.Duration   // no attempt starts later than this after the push
	UniqueKey      string          // only one job of the queue has it at a time
	UniqueFor      time.Duration   // the key is free this long after the push, whatever the job does
	IdempotencyKey string          // a second push with it gets the answer of the first
	Tags           []string
	AtMostOnce     bool   // an attempt that has begun is the last, unless its handler postpones the job
	Name           string // the kind of job, such as its class
	Group          string // groups take turns, and may have limits
	FailureNotice  bool   // if it fails other than by its worker's Fail, it gets a dead letter, also without failed_to

	TakesKeyFrom JobID // if this job has the unique key, it loses that to the new one
	OnDuplicate  OnDuplicate
}

// OnDuplicate says what a push does if another job has its unique key.
type OnDuplicate uint8

// What it may do. Feature levels do not tell these apart, so a further one needs a new option.
const (
	KeepFirst OnDuplicate = 0 // nothing
	Replace   OnDuplicate = 1 // that job gets the payload; if it has begun, a new job waits for its end
	Debounce  OnDuplicate = 2 // the same, and the delay begins anew
)

// The tags of the options that feature level 1 lacks.
const (
	optionAtMostOnce = 11
	optionName       = 12
	optionGroup      = 13

	optionTakesKeyFrom  = 14
	optionFailureNotice = 15
	optionOnDuplicate   = 16
)

// Optional is a number that may be absent, for fields where 0 is a valid value. Its zero value means absent.
type Optional uint64

// Some returns n as an Optional.
func Some(n uint64) Optional { return Optional(n + 1) }

// Or returns the number, or otherwise when there is none.
func (o Optional) Or(otherwise uint64) uint64 {
	if o == 0 {
		return otherwise
	}
	return uint64(o) - 1
}

// Encode returns the bytes that a command carries and a job keeps. They are empty if no option is set.
func (o *Options) Encode() []byte {
	b := tagged.Uint(nil, 1, uint64(o.Priority))
	b = tagged.Uint(b, 2, uint64(o.MaxAttempts))
	b = tagged.Uint(b, 3, uint64(o.MaxCrashes))
	b = tagged.Durations(b, 4, o.Backoff)
	b = tagged.Uint(b, 5, uint64(o.Timeout.Milliseconds()))
	b = tagged.Uint(b, 6, uint64(o.Expires.Milliseconds()))
	b = tagged.Bytes(b, 7, o.UniqueKey)
	b = tagged.Uint(b, 8, uint64(o.UniqueFor.Milliseconds()))
	b = tagged.Bytes(b, 9, o.IdempotencyKey)
	b = tagged.Bytes(b, 10, encodeTags(o.Tags))
	b = tagged.Bool(b, optionAtMostOnce, o.AtMostOnce)
	b = tagged.Bytes(b, optionName, o.Name)
	b = tagged.Bytes(b, optionGroup, o.Group)
	if o.TakesKey() {
		b = tagged.Bytes(b, optionTakesKeyFrom, o.TakesKeyFrom.String())
	}
	b = tagged.Bool(b, optionFailureNotice, o.FailureNotice)
	return tagged.Uint(b, optionOnDuplicate, uint64(o.OnDuplicate))
}

// TakesKey reports whether the push names a job from which it may take its unique key.
func (o *Options) TakesKey() bool { return o.TakesKeyFrom != JobID{} }

// YieldsToHolder reports whether any job that has the unique key makes the push a duplicate.
func (o *Options) YieldsToHolder() bool { return !o.TakesKey() && o.OnDuplicate == KeepFirst }

// DecodeOptions reads what Encode returned. It fails with ErrUnknown, or with ErrMalformed, also
// for values out of bounds.
func DecodeOptions(p []byte) (*Options, error) {
	o := &Options{}
	var err error
	r := tagged.Read(p)
	for tag := range r.Tags() {
		switch tag {
		case 1:
			o.Priority = Optional(r.Uint())
		case 2:
			o.MaxAttempts = Optional(r.Uint())
		case 3:
			o.MaxCrashes = Optional(r.Uint())
		case 4:
			o.Backoff = r.Durations()
		case 5:
			o.Timeout = time.Duration(r.Uint()) * time.Millisecond
		case 6:
			o.Expires = time.Duration(r.Uint()) * time.Millisecond
		case 7:
			o.UniqueKey = string(r.Bytes())
		case 8:
			o.UniqueFor = time.Duration(r.Uint()) * time.Millisecond
		case 9:
			o.IdempotencyKey = string(r.Bytes())
		case 10:
			o.Tags, err = decodeTags(r.Bytes())
		case optionAtMostOnce:
			o.AtMostOnce = r.Uint() == 1
		case optionFailureNotice:
			o.FailureNotice = r.Uint() == 1
		case optionOnDuplicate:
			o.OnDuplicate = OnDuplicate(min(r.Uint(), math.MaxUint8))
		case optionName:
			o.Name = string(r.Bytes())
		case optionGroup:
			o.Group = string(r.Bytes())
		case optionTakesKeyFrom:
			id, ok := ParseJobID(string(r.Bytes()))
			if !ok {
				return nil, fmt.Errorf("%w: the job whose key is to be taken", ErrMalformed)
			}
			o.TakesKeyFrom = id
		default:
			return nil, fmt.Errorf("%w: option %d", ErrUnknown, tag)
		}
	}

	if err != nil || r.Err() != nil || !o.bounded() {
		return nil, fmt.Errorf("%w: the options of a job", ErrMalformed)
	}
	return o, nil
}

func encodeTags(tags []string) (list []byte) {
	for _, tag := range tags {
		list = tagged.Item(list, tag)
	}
	return list
}

func decodeTags(list []byte) (tags []string, err error) {
	err = tagged.Each(list, func(tag []byte) error {
		tags = append(tags, string(tag))
		return nil
	})
	return tags, err
}

func (o *Options) bounded() bool {
	badTime := func(d time.Duration) bool { return d < 0 || d > MaxTime || d%time.Millisecond != 0 }
	badTag := func(tag string) bool { return tag == "" || len(tag) > MaxTag }

	return o.Priority.Or(0) <= MaxPriority && o.MaxAttempts.Or(0) <= MaxTries && o.MaxCrashes.Or(0) <= MaxTries &&
		len(o.Backoff) <= MaxBackoffs && !slices.ContainsFunc(o.Backoff, badTime) &&
		!badTime(o.Timeout) && !badTime(o.Expires) && !badTime(o.UniqueFor) &&
		len(o.UniqueKey) <= MaxKey && len(o.IdempotencyKey) <= MaxKey && len(o.Name) <= MaxName &&
		len(o.Group) <= MaxGroup && len(o.Tags) <= MaxTags && !slices.ContainsFunc(o.Tags, badTag) &&
		o.OnDuplicate <= Debounce
}

func checkOptions(p []byte) error {
	if len(p) == 0 {
		return nil
	}
	_, err := DecodeOptions(p)
	return err
}

// Records estimates the work that a command causes: it counts its jobs, their tags, and each 4 KiB that it moves.
func (c *Command) Records() int {
	n := c.ownRecords()
	if c.Op == Push && c.Outbox != "" {
		n += receiptRecords
	}
	if len(c.Lock) > 0 {
		n++
	}
	return n
}

// receiptRecords is what a push from an outbox writes beside its job: a receipt, its place in a line, and their count.
const receiptRecords = 3

// movedPerRecord is how many moved bytes count as one record: a page of the data file.
const movedPerRecord = 4 << 10

func (c *Command) ownRecords() int {
	if len(c.Pushes) > 0 {
		return 1 + recordsOf(c.Pushes) + c.Moves/movedPerRecord
	}
	if len(c.Options) > 0 || len(c.Each) > 0 {
		if o, err := DecodeOptions(c.Options); err == nil {
			own, _ := decodeEach(c.Each) // Append refuses a list that is malformed
			n := c.Jobs() * (1 + len(o.Tags))
			for i := range own {
				n += len(own[i].Tags)
			}
			return n
		}
	}
	return c.Jobs() + c.Moves/movedPerRecord
}
