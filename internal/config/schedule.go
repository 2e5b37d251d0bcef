package config

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"time"

	"pogod/cron/slots"
)

// Schedule is one [[schedule]]: a job that is pushed, or something that is run, at
// certain times, once in a cluster.
type Schedule struct {
	// Name obeys CheckName and is unique. It must be said.
	Name string
	// ID is what the cluster knows it by, and is unique. Default: Name.
	ID string
	// Cron, Every, At and Timezone say when, as in slots.Spec. Timezone is "UTC" by default.
	Cron     string
	Every    time.Duration
	At       string
	Timezone string
	// Exclude are days without slots, as in slots.Spec. Default: none.
	Exclude []string
	// Jitter bounds how long after its slot each job is due, 0 to 24h. Default 0.
	Jitter time.Duration

	// Script, Worker and Command say what is run: one of them at most. Default: a job is pushed.
	Script, Worker, Command string
	// Processes is how many runs this node has at once, 0 to MaxProcesses. Default 1, and 4 where
	// they may overlap.
	Processes int
	// Env is added to the environment of runs. Default: none.
	Env map[string]string

	// Queue is the queue that jobs are pushed to. Default "default"; "" of one that Runs.
	Queue string
	// Payload is that of each job, at most 64 KiB, in which {{slot}} stands for the time that
	// the job is for. Default "".
	Payload string
	// CatchUp says which jobs are pushed late that could not be in time: "none", "last" or
	// "all". Default "last".
	CatchUp string
	// CatchUpWindow is how late, 0 to 8760h. Default 1h.
	CatchUpWindow time.Duration
	// Overlap says what a slot does while the job before has not ended: "skip", "queue", "allow" or
	// "replace". Default "skip" of one that Runs, else "allow".
	Overlap string

	// The options of its jobs. Where a number is below 0 or anything else is empty, which is the
	// default of one that pushes, the queue decides.
	Retries, MaxCrashes, Priority int
	Timeout, Expires, UniqueFor   time.Duration
	Backoff                       []time.Duration
	UniqueKey                     string
	Tags                          []string
}

// Runs reports whether the schedule runs something itself.
func (s *Schedule) Runs() bool { return s.Script != "" || s.Worker != "" || s.Command != "" }

// Values of Schedule.Overlap.
const (
	OverlapSkip    = "skip"
	OverlapQueue   = "queue"
	OverlapAllow   = "allow"
	OverlapReplace = "replace"
)

// Values of Schedule.CatchUp.
const (
	CatchUpNone = "none"
	CatchUpLast = "last"
	CatchUpAll  = "all"
)

// newSchedule is a schedule of which nothing was said.
func newSchedule() Schedule {
	return Schedule{
		Timezone: "UTC", Queue: defaultName, CatchUp: CatchUpLast, CatchUpWindow: time.Hour, Env: map[string]string{},
		Processes: unsaid, Retries: unsaid, MaxCrashes: unsaid, Priority: unsaid,
	}
}

// complete fills in the defaults that depend on other keys.
func (s *Schedule) complete() {
	s.ID = cmp.Or(s.ID, s.Name)
	if !s.Runs() {
		s.Overlap = cmp.Or(s.Overlap, OverlapAllow)
		return
	}

	s.Queue, s.Overlap, s.Retries = "", cmp.Or(s.Overlap, OverlapSkip), max(s.Retries, 0)
	s.Timeout = cmp.Or(s.Timeout, time.Hour)
	if s.Backoff == nil {
		s.Backoff = []time.Duration{10 * time.Second}
	}
	if s.MaxCrashes == unsaid {
		s.MaxCrashes = s.Retries + 1
	}
	if s.Processes == unsaid {
		if s.Processes = 1; s.Overlap == OverlapAllow {
			s.Processes = defaultProcesses
		}
	}
}

func scheduleFields(s *Schedule) fields {
	said := func(text string) error { // what it says is looked at with the rest
		if text == "" {
			return errors.New("must not be empty: leave it out")
		}
		return nil
	}
	number := func(to *int, b bounds) field { return optional(integer(to, b.check), int64(unsaid)) }
	limit := func(to *time.Duration) field { return optional(duration(to, attemptTime.check), time.Duration(0)) }

	return fields{
		"name":            text(&s.Name, CheckName),
		"cron":            text(&s.Cron, said),
		"every":           duration(&s.Every, everyTime.check),
		"at":              text(&s.At, said),
		"timezone":        text(&s.Timezone, said),
		"queue":           text(&s.Queue, CheckName),
		"payload":         text(&s.Payload, checkTemplate),
		"catch_up":        text(&s.CatchUp, catchUp),
		"catch_up_window": duration(&s.CatchUpWindow, backoffTime.check),
		"id":              text(&s.ID, CheckName),
		"exclude":         texts(&s.Exclude, `["12-25"]`, func([]string) error { return nil }),
		"jitter":          duration(&s.Jitter, jitterTime.check),
		"overlap":         text(&s.Overlap, overlap),

		"script":    text(&s.Script, checkPath),
		"worker":    text(&s.Worker, checkPath),
		"command":   text(&s.Command, said),
		"processes": number(&s.Processes, workerProcesses),
		"env":       environment(s.Env),

		"retries":     number(&s.Retries, retryBounds),
		"max_crashes": number(&s.MaxCrashes, attemptBounds),
		"priority":    number(&s.Priority, priorityBounds),
		"timeout":     limit(&s.Timeout),
		"expires":     limit(&s.Expires),
		"backoff":     optional(durations(&s.Backoff, maxBackoff, backoffTime.check), []time.Duration(nil)),
		"unique_key":  text(&s.UniqueKey, upTo(maxUniqueKey)),
		"unique_for":  limit(&s.UniqueFor),
		"tags":        texts(&s.Tags, `["reports"]`, checkTags),
	}
}

// optional shows a field as not set while it has the value none.
func optional(f field, none any) field {
	get := f.get
	f.get = func() any {
		if reflect.DeepEqual(get(), none) {
			return ""
		}
		return get()
	}
	return f
}

var (
	everyTime      = stretch{time.Second, 8760 * time.Hour}
	catchUp        = oneOf(CatchUpNone, CatchUpLast, CatchUpAll)
	overlap        = oneOf(OverlapSkip, OverlapQueue, OverlapAllow, OverlapReplace)
	jitterTime     = stretch{0, 24 * time.Hour}
	retryBounds    = bounds{0, 1000}
	priorityBounds = bounds{0, 9}
	inBraces       = regexp.MustCompile(`\{\{\s*[A-Za-z_.]*\s*\}\}`)
)

const (
	maxTemplate  = 64 << 10
	maxUniqueKey = 256 // as of any job, like the next two
	maxTags      = 16
	maxTag       = 128
)

func upTo(bytes int) func(string) error {
	return func(text string) error {
		if text == "" || len(text) > bytes {
			return fmt.Errorf("must be 1 to %d bytes, not %d", bytes, len(text))
		}
		return nil
	}
}

func checkTags(tags []string) error {
	for i, tag := range tags {
		if i == maxTags || slices.Contains(tags[:i], tag) {
			return fmt.Errorf("must be at most %d, none twice", maxTags)
		}
		if err := upTo(maxTag)(tag); err != nil {
			return err
		}
	}
	return nil
}

func checkTemplate(payload string) error {
	if len(payload) > maxTemplate {
		return fmt.Errorf("must be at most %d bytes, not %d: keep larger things in a file and name it", maxTemplate, len(payload))
	}
	for _, found := range inBraces.FindAllString(payload, -1) {
		if found != "{{slot}}" {
			return fmt.Errorf("must have no %s: {{slot}} is all that stands for something", found)
		}
	}
	return nil
}

func (s *Schedule) check() error {
	_, err := slots.Parse(slots.Spec{
		Name: s.ID, Cron: s.Cron, Every: s.Every, At: s.At, Timezone: s.Timezone, Exclude: s.Exclude,
	})
	return err
}

// misfit returns a key of a schedule's table that does not go with the others, and why; "" if all do.
func (s *Schedule) misfit(t *value) (key, why string) {
	said := func(keys ...string) []string {
		return slices.DeleteFunc(keys, func(key string) bool { return t.entry(key) == nil })
	}
	actions, ofRuns := said("script", "worker", "command", "queue", "payload"), said("processes", "env")

	switch {
	case s.Runs() && len(actions) > 1:
		return actions[1], "must not stand beside " + actions[0] + ": a schedule runs one thing, or pushes a job"
	case !s.Runs() && len(ofRuns) > 0:
		return ofRuns[0], "needs a script, a worker or a command: for a job that is pushed it belongs in [[worker]]"
	case !s.Runs() && s.Overlap == OverlapQueue:
		return "overlap", `"queue" needs a script, a worker or a command: for a job that is pushed say "skip"`
	case s.UniqueFor > 0 && s.UniqueKey == "":
		return "unique_for", "needs a unique_key"
	case s.UniqueKey != "" && (s.Overlap == OverlapQueue || s.Overlap == OverlapReplace):
		return "unique_key", "would keep out the job that overlap lets in: take one out"
	}
	return "", ""
}

// schedules decodes every [[schedule]].
func (d *decoder) schedules(list *value) error {
	names, ids := map[string]bool{}, map[string]bool{}
	for i, t := range list.items {
		d.nth = i
		s := newSchedule()
		if err := d.table("[[schedule]]", t, scheduleFields(&s)); err != nil {
			return err
		}
		s.complete()

		at := func(key string) span {
			if e := t.entry(key); e != nil {
				return e.val.at
			}
			return t.at
		}
		if s.Name == "" {
			return d.doc.fault(t.at, `[[schedule]] must have a name, as name = "nightly"`)
		}
		if names[s.Name] {
			return d.doc.fault(at("name"), "[[schedule]] name must be unique, but an earlier one is %q too: give each a name of its own", s.Name)
		}
		if ids[s.ID] {
			return d.doc.fault(at("id"),
				"[[schedule]] id must be unique, but an earlier one has %q as its id or name", s.ID)
		}
		names[s.Name], ids[s.ID] = true, true

		if key, why := s.misfit(t); key != "" {
			return d.doc.fault(at(key), "[[schedule]] %s %s", key, why)
		}
		var wrong *slots.Error
		if err := s.check(); errors.As(err, &wrong) {
			return d.doc.fault(at(wrong.Key), "[[schedule]] %v", wrong)
		}
		d.cfg.Schedules = append(d.cfg.Schedules, s)
	}
	return nil
}

func (a *checks) schedules(c *Config) {
	names := map[string]bool{}
	for i := range c.Schedules {
		s := &c.Schedules[i]
		a.add("[[schedule]] name", CheckName(s.Name))
		if names[s.Name] {
			a.add("[[schedule]] name", fmt.Errorf("must be unique, not %q twice", s.Name))
		}
		names[s.Name] = true
		a.add("[[schedule]]", cmp.Or(s.check(), catchUp(s.CatchUp), backoffTime.check(s.CatchUpWindow), checkTemplate(s.Payload)))
		a.add("[[schedule]] id", CheckName(s.ID))
		a.add("[[schedule]] overlap", overlap(s.Overlap))
		if _, ok := c.Queue.Lookup(s.Queue); !ok && !s.Runs() {
			a.add("[queue]", fmt.Errorf("must have the queue %q of schedule %q", s.Queue, s.Name))
		}
	}
}
