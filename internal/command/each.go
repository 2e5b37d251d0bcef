package command

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"pogod/internal/tagged"
)

// Own is what one job of a PushMany has for itself. Its tags are added to the shared ones. Each other field replaces
// the shared value, unless it is zero. The bounds are those of Options.
type Own struct {
	Name    string
	Group   string
	Tags    []string
	Timeout time.Duration
	Delay   Optional // milliseconds

	MaxAttempts, MaxCrashes Optional
	Backoff                 []time.Duration
}

// The tags of Own. Feature levels do not tell these apart, so a further one needs a new field of Command.
const (
	tagOwnAttempts = 2
	tagOwnCrashes  = 3
	tagOwnBackoff  = 4
	tagOwnTimeout  = 5
	tagOwnTags     = 10
	tagOwnName     = 12
	tagOwnGroup    = 13
	tagOwnDelay    = 14
)

// Binds reports whether o changes when, how long or how often the job runs. A push must never lose that.
func (o Own) Binds() bool {
	return o.Delay|o.MaxAttempts|o.MaxCrashes != 0 || o.Timeout != 0 || len(o.Backoff) > 0
}

// Encode returns an item of Command.Each.
func (o Own) Encode() []byte {
	b := tagged.Uint(nil, tagOwnAttempts, uint64(o.MaxAttempts))
	b = tagged.Uint(b, tagOwnCrashes, uint64(o.MaxCrashes))
	b = tagged.Durations(b, tagOwnBackoff, o.Backoff)
	b = tagged.Uint(b, tagOwnTimeout, uint64(o.Timeout.Milliseconds()))
	b = tagged.Bytes(b, tagOwnTags, encodeTags(o.Tags))
	b = tagged.Bytes(b, tagOwnName, o.Name)
	b = tagged.Bytes(b, tagOwnGroup, o.Group)
	return tagged.Uint(b, tagOwnDelay, uint64(o.Delay))
}

// DecodeOwn reads what Encode returned. It fails with ErrMalformed, also for values out of bounds.
func DecodeOwn(p []byte) (o Own, err error) {
	r := tagged.Read(p)
	for tag := range r.Tags() {
		switch tag {
		case tagOwnAttempts:
			o.MaxAttempts = Optional(r.Uint())
		case tagOwnCrashes:
			o.MaxCrashes = Optional(r.Uint())
		case tagOwnBackoff:
			o.Backoff = r.Durations()
		case tagOwnTimeout:
			o.Timeout = time.Duration(r.Uint()) * time.Millisecond
		case tagOwnTags:
			o.Tags, err = decodeTags(r.Bytes())
		case tagOwnName:
			o.Name = string(r.Bytes())
		case tagOwnGroup:
			o.Group = string(r.Bytes())
		case tagOwnDelay:
			o.Delay = Optional(r.Uint())
		default:
			return Own{}, fmt.Errorf("%w: option %d of one job among many", ErrMalformed, tag)
		}
	}

	if err != nil || r.Err() != nil || !o.bounded() {
		return Own{}, fmt.Errorf("%w: the options of one job among many", ErrMalformed)
	}
	return o, nil
}

func (o Own) bounded() bool {
	options := Options{
		Name: o.Name, Group: o.Group, Tags: o.Tags, Timeout: o.Timeout,
		MaxAttempts: o.MaxAttempts, MaxCrashes: o.MaxCrashes, Backoff: o.Backoff,
	}
	return options.bounded() && o.Delay.Or(0) <= uint64(MaxTime.Milliseconds())
}

// With returns the options of one job among many. Its tags may be more than MaxTags.
func (o *Options) With(own *Own) Options {
	both := *o
	both.Name, both.Group = cmp.Or(own.Name, o.Name), cmp.Or(own.Group, o.Group)
	both.Timeout, both.Tags = cmp.Or(own.Timeout, o.Timeout), slices.Clip(o.Tags)
	both.MaxAttempts, both.MaxCrashes = cmp.Or(own.MaxAttempts, o.MaxAttempts), cmp.Or(own.MaxCrashes, o.MaxCrashes)
	if len(own.Backoff) > 0 {
		both.Backoff = own.Backoff
	}

	for _, tag := range own.Tags {
		if !slices.Contains(both.Tags, tag) {
			both.Tags = append(both.Tags, tag)
		}
	}
	return both
}

// JobOptions is what one job of a push gets, from the shared values and its own.
type JobOptions struct {
	Options Options
	Delay   uint64 // milliseconds
}

// OptionsOfEach returns the options of each job, or nil if they all have just the shared ones. ok is false if c.Each
// does not have one item for each job, or gives a job too many tags.
func (c *Command) OptionsOfEach(shared *Options) (all []JobOptions, ok bool) {
	if len(c.Each) == 0 {
		return nil, true
	}
	each, err := decodeEach(c.Each)
	if err != nil || len(each) != c.Jobs() {
		return nil, false
	}

	all = make([]JobOptions, len(each))
	for i, own := range each {
		all[i] = JobOptions{shared.With(&own), own.Delay.Or(c.Delay)}
		if len(all[i].Options.Tags) > MaxTags {
			return nil, false
		}
	}
	return all, true
}

// ReadyJobs is how many jobs of a command that pushes have no delay.
func (c *Command) ReadyJobs() (n int) {
	if len(c.Each) == 0 && c.Delay == 0 {
		return c.Jobs()
	}

	each, _ := decodeEach(c.Each) // Append refuses a list that is malformed
	for _, own := range each {
		if own.Delay.Or(c.Delay) == 0 {
			n++
		}
	}
	return n
}

func checkEach(list []byte) error {
	_, err := decodeEach(list)
	return err
}

func decodeEach(list []byte) (all []Own, err error) {
	if len(list) == 0 {
		return nil, nil
	}
	if err := checkItems(list); err != nil {
		return nil, err
	}

	err = tagged.Each(list, func(item []byte) error {
		own, err := DecodeOwn(item)
		all = append(all, own)
		return err
	})
	return all, err
}
