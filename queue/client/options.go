package client

import (
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"pogod/internal/command"
)

// PushOptions holds the options of a push.
type PushOptions struct {
	Delay  time.Duration   // until the jobs are ready
	Each   []command.Own   // for PushMany: what each job has for itself
	Origin command.Origin  // set by whoever serves the push, never by ParseOptions
	Lock   command.JobLock // taken with the job
	command.Options

	// DefaultTimeout stands for a missing Timeout, unless the operator has chosen the queue's visibility_timeout.
	DefaultTimeout time.Duration
}

// OptionError is returned for an option that is unknown, or has an invalid value. PHP throws
// ValueError.
type OptionError string

func (e OptionError) Error() string { return string(e) }

// MaxOptions limits the JSON of options, in bytes. Only the option each can reach it. Decoded JSON can take 50 times
// its size.
const MaxOptions = 256 << 10

// ErrLongOptions is the answer to options that exceed MaxOptions.
const ErrLongOptions = OptionError("options must not be over 256 KiB")

// option is an option that PHP and the admin endpoint accept.
type option struct {
	must func() string // what it must be, for the error
	read func(value any) (ok bool)
}

// ReadOptions is ParseOptions for $options as PHP has encoded them. A null option counts as unset, so a script can pass
// on optional values.
func ReadOptions(text []byte) (PushOptions, error) {
	if len(text) == 0 || string(text) == "[]" { // PHP encodes an empty array as a list
		return PushOptions{}, nil
	}
	if len(text) > MaxOptions {
		return PushOptions{}, ErrLongOptions
	}

	var given map[string]any
	if json.Unmarshal(text, &given) != nil {
		return PushOptions{}, OptionError("options must have names, as in ['delay' => 5]")
	}
	maps.DeleteFunc(given, func(_ string, value any) bool { return value == nil })
	return ParseOptions(given)
}

// knownOptions makes the option of each name. Most pushes have few, so the others are never made.
var knownOptions = map[string]func(o *PushOptions) option{
	"delay":           func(o *PushOptions) option { return secondsOption(&o.Delay, 0) },
	"priority":        func(o *PushOptions) option { return numberOption(&o.Priority, command.MaxPriority) },
	"max_attempts":    func(o *PushOptions) option { return numberOption(&o.MaxAttempts, command.MaxTries) },
	"max_crashes":     func(o *PushOptions) option { return numberOption(&o.MaxCrashes, command.MaxTries) },
	"backoff":         func(o *PushOptions) option { return backoffOption(&o.Backoff) },
	"timeout":         func(o *PushOptions) option { return secondsOption(&o.Timeout, time.Millisecond) },
	"default_timeout": func(o *PushOptions) option { return secondsOption(&o.DefaultTimeout, time.Millisecond) },
	"expires":         func(o *PushOptions) option { return secondsOption(&o.Expires, time.Millisecond) },
	"unique_key":      func(o *PushOptions) option { return textOption(&o.UniqueKey, command.MaxKey) },
	"unique_for":      func(o *PushOptions) option { return secondsOption(&o.UniqueFor, time.Millisecond) },
	"takes_key_from":  func(o *PushOptions) option { return jobOption(&o.TakesKeyFrom) },
	"on_duplicate":    func(o *PushOptions) option { return onDuplicateOption(&o.OnDuplicate) },
	"idempotency_key": func(o *PushOptions) option { return textOption(&o.IdempotencyKey, command.MaxKey) },
	"tags":            func(o *PushOptions) option { return tagsOption(&o.Tags) },
	"name":            func(o *PushOptions) option { return textOption(&o.Name, command.MaxName) },
	"group":           func(o *PushOptions) option { return textOption(&o.Group, command.MaxGroup) },
	"failure_notice":  func(o *PushOptions) option { return switchOption(&o.FailureNotice) },
	"lock":            func(o *PushOptions) option { return lockOption(&o.Lock) },
	"each":            func(o *PushOptions) option { return eachOption(&o.Each) },
}

// ParseOptions reads options as encoding/json has decoded them into interfaces. It fails with an
// OptionError.
func ParseOptions(given map[string]any) (o PushOptions, err error) {
	for _, name := range slices.Sorted(maps.Keys(given)) {
		newOption, ok := knownOptions[name]
		if !ok {
			all := strings.Join(slices.Sorted(maps.Keys(knownOptions)), ", ")
			return o, OptionError(fmt.Sprintf("unknown option %.40q: the options are %s", name, all))
		}
		if option := newOption(&o); !option.read(given[name]) {
			return o, OptionError(name + " must be " + option.must())
		}
	}

	switch {
	case o.UniqueFor > 0 && o.UniqueKey == "":
		return o, OptionError("unique_for needs a unique_key")
	case o.TakesKey() && o.UniqueKey == "":
		return o, OptionError("takes_key_from needs a unique_key")
	case o.OnDuplicate != command.KeepFirst && (o.UniqueKey == "" || o.TakesKey() || o.Lock.Name != ""):
		return o, OptionError("on_duplicate needs a unique_key, and no takes_key_from or lock")
	case o.OnDuplicate == command.Debounce && o.Expires > 0:
		return o, OptionError("a debounced job would expire while pushes delay it: use unique_for in place of expires")
	case o.Expires > 0 && o.Expires <= o.Delay:
		return o, OptionError("expires must be longer than delay: both count from the push")
	}

	tooLate := func(own command.Own) bool { return o.Expires > 0 && own.Delay.Or(0) >= millis(o.Expires) }
	if i := slices.IndexFunc(o.Each, tooLate); i >= 0 {
		return o, OptionError(fmt.Sprintf(
			"expires must be longer than the delay that each gives payload %d: both count from the push", i))
	}
	return o, nil
}

func secondsOption(to *time.Duration, least time.Duration) option {
	must := func() string {
		return fmt.Sprintf("a number of seconds from %g to %.0f (ten years)",
			least.Seconds(), command.MaxTime.Seconds())
	}
	return option{must, func(value any) bool {
		seconds, ok := value.(float64)
		*to = time.Duration(math.Round(seconds*1000)) * time.Millisecond
		return ok && seconds >= least.Seconds() && seconds <= command.MaxTime.Seconds()
	}}
}

func numberOption(to *command.Optional, most float64) option {
	must := func() string { return fmt.Sprintf("a whole number from 0 to %.0f", most) }
	return option{must, func(value any) bool {
		n, ok := value.(float64)
		*to = command.Some(uint64(n))
		return ok && n >= 0 && n <= most && n == math.Trunc(n)
	}}
}

func textOption(to *string, longest int) option {
	must := func() string { return fmt.Sprintf("a string of 1 to %d bytes", longest) }
	return option{must, func(value any) bool {
		*to, _ = value.(string)
		return *to != "" && len(*to) <= longest
	}}
}

func switchOption(to *bool) option {
	return option{func() string { return "true or false" }, func(value any) (ok bool) {
		*to, ok = value.(bool)
		return ok
	}}
}

func onDuplicateOption(to *command.OnDuplicate) option {
	return option{func() string { return `"replace" or "debounce"` }, func(value any) bool {
		word, _ := value.(string)
		*to = map[string]command.OnDuplicate{"replace": command.Replace, "debounce": command.Debounce}[word]
		return *to != command.KeepFirst
	}}
}

func jobOption(to *command.JobID) option {
	must := func() string { return "the id of a job, such as 1763849472123-57" }
	return option{must, func(value any) (ok bool) {
		text, _ := value.(string)
		*to, ok = command.ParseJobID(text)
		return ok
	}}
}

func lockOption(to *command.JobLock) option {
	var ttl time.Duration
	known := map[string]option{
		"name":  textOption(&to.Name, command.MaxLockName),
		"owner": textOption(&to.Owner, command.MaxLockOwner),
		"ttl":   secondsOption(&ttl, 0),
	}
	must := func() string { return "an object with a name and an owner, which may have " + describe(known) }

	return option{must, func(value any) bool {
		given, _ := value.(map[string]any)
		ok := readMembers(given, known)
		to.TTL = millis(ttl)
		if seconds, _ := given["ttl"].(float64); seconds > 0 { // 0 would mean for ever
			to.TTL = max(to.TTL, 1)
		}
		return ok && to.Name != "" && to.Owner != ""
	}}
}

// describe lists the members that an option may have.
func describe(known map[string]option) string {
	var all []string
	for _, name := range slices.Sorted(maps.Keys(known)) {
		all = append(all, fmt.Sprintf("%s (%s)", name, known[name].must()))
	}
	return strings.Join(all, ", ")
}

// readMembers reads the members of an option. Null counts as unset.
func readMembers(given map[string]any, known map[string]option) bool {
	for name, value := range given {
		if option, ok := known[name]; !ok || (value != nil && !option.read(value)) {
			return false
		}
	}
	return true
}

func eachOption(to *[]command.Own) option {
	var own command.Own
	known := map[string]option{
		"name":    textOption(&own.Name, command.MaxName),
		"group":   textOption(&own.Group, command.MaxGroup),
		"tags":    tagsOption(&own.Tags),
		"delay":   ownDelayOption(&own.Delay),
		"timeout": secondsOption(&own.Timeout, time.Millisecond),
		"backoff": backoffOption(&own.Backoff),

		"max_attempts": numberOption(&own.MaxAttempts, command.MaxTries),
		"max_crashes":  numberOption(&own.MaxCrashes, command.MaxTries),
	}
	must := func() string { return "a list with an entry for each payload, which may have " + describe(known) }

	return option{must, func(value any) bool {
		list, isList := value.([]any)
		*to = make([]command.Own, 0, min(len(list), command.MaxRecords))
		for _, item := range list {
			given, ok := item.(map[string]any)
			if empty, is := item.([]any); !ok && (!is || len(empty) > 0) { // PHP encodes an empty array as a list
				return false
			}

			own = command.Own{}
			if !readMembers(given, known) {
				return false
			}
			if len(*to) <= command.MaxRecords { // one too many is enough to be refused
				*to = append(*to, own)
			}
		}
		return isList
	}}
}

// ownDelayOption tells 0 from no value, because 0 replaces a shared delay too.
func ownDelayOption(to *command.Optional) option {
	var delay time.Duration
	seconds := secondsOption(&delay, 0)
	return option{seconds.must, func(value any) bool {
		ok := seconds.read(value)
		*to = command.Some(millis(delay))
		return ok
	}}
}

func backoffOption(to *[]time.Duration) option {
	var wait time.Duration
	one := secondsOption(&wait, 0)
	must := func() string { return fmt.Sprintf("%s, or up to %d in a list", one.must(), command.MaxBackoffs) }

	return option{must, func(value any) bool {
		list, isList := value.([]any)
		if !isList {
			list = []any{value}
		} else if len(list) == 0 { // no wait, as in the configuration
			list = []any{0.0}
		}
		for _, item := range list {
			if !one.read(item) {
				return false
			}
			*to = append(*to, wait)
		}
		return len(list) <= command.MaxBackoffs
	}}
}

func tagsOption(to *[]string) option {
	var tag string
	one := textOption(&tag, command.MaxTag)
	must := func() string {
		return fmt.Sprintf("a list of up to %d tags without keys or gaps, each %s", command.MaxTags, one.must())
	}

	return option{must, func(value any) bool {
		list, isList := value.([]any)
		if !isList || len(list) > command.MaxTags {
			return false
		}
		for _, item := range list {
			if !one.read(item) {
				return false
			}
			if !slices.Contains(*to, tag) {
				*to = append(*to, tag)
			}
		}
		return true
	}}
}
