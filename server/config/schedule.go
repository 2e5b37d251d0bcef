package config

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"time"

	"pogod/cron/slots"
)

// Schedule is one [[schedule]]. At set times it pushes a job or runs something, once for the whole
// cluster.
type Schedule struct {
	Name string
	ID   string // identifies it in the cluster

	// When, as slots.Read returns them.
	Cron     string
	Every    time.Duration
	At       string
	Timezone string
	Exclude  []string

	Jitter        time.Duration
	CatchUp       string
	CatchUpWindow time.Duration
	Overlap       string

	// What it runs: at most one of the three.
	Script, Worker, Command string
	Processes               int
	MaxProcesses            int // 0: not set; see Most
	Env                     map[string]string
	VotersOnly              bool

	// What it pushes otherwise. Queue is "" if it Runs.
	Queue, Payload string

	// The options of its jobs. If a number is below 0, or another value is empty, the queue's
	// setting applies. That is the default for a schedule that pushes.
	Retries, MaxCrashes, Priority int
	Timeout, Expires, UniqueFor   time.Duration
	Backoff                       []time.Duration
	UniqueKey                     string
	Tags                          []string
	AtMostOnce                    bool
}

// AdminOfRunEnv is the variable in which a run finds the admin socket of the node that has started it.
const AdminOfRunEnv = "POGOD_RUN_ADMIN"

// Runs reports whether the schedule runs something itself.
func (s *Schedule) Runs() bool { return s.Script != "" || s.Worker != "" || s.Command != "" }

// IsEndless reports whether its run stands in for a daemon: it has the longest time-out, and is started again as soon
// as it has ended.
func (s *Schedule) IsEndless() bool {
	return s.Timeout == year && s.Every > 0 && s.Every <= time.Minute
}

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

// savesBackups matches a command whose runs stay off worker nodes, because their disks may be thrown away.
var savesBackups = regexp.MustCompile(`\bpogod\s([^;&|]*\s)?backup\s`).MatchString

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
	if s.MaxCrashes == notSet {
		s.MaxCrashes = s.Retries + 1
	}
	s.completeProcesses()
}

// mostOverlapping is the default of max_processes for runs that may overlap.
const mostOverlapping = 64

// completeProcesses lets runs that overlap grow. For a worker, processes says only how many are kept. For a script or
// a command it has no other meaning than a limit.
func (s *Schedule) completeProcesses() {
	overlaps := s.Overlap == OverlapAllow
	chosen := s.Processes != notSet
	if !chosen {
		s.Processes = 1
		if overlaps {
			s.Processes = defaultWithin(defaultProcesses, s.MaxProcesses)
		}
	}
	if overlaps && s.MaxProcesses == 0 && (!chosen || s.Worker != "" && s.Processes > 0) {
		s.MaxProcesses = max(mostOverlapping, s.Processes)
	}
}

func notEmpty(text string) error {
	if text == "" {
		return errors.New("must not be empty: leave it out")
	}
	return nil
}

var inBraces = regexp.MustCompile(`\{\{\s*[A-Za-z_.]*\s*\}\}`)

const (
	maxTemplate  = 64 << 10
	maxUniqueKey = 256 // the limit for any job, like the next two
	maxTags      = 16
	maxTag       = 128
)

func upTo(bytes int) rule[string] {
	return must(fmt.Sprintf("1 to %d bytes", bytes), func(text string) error {
		if text == "" || len(text) > bytes {
			return fmt.Errorf("must be 1 to %d bytes, not %d", bytes, len(text))
		}
		return nil
	})
}

func checkTags(tags []string) error {
	for i, tag := range tags {
		if i == maxTags || slices.Contains(tags[:i], tag) {
			return fmt.Errorf("must be at most %d, none twice", maxTags)
		}
		if err := upTo(maxTag).check(tag); err != nil {
			return err
		}
	}
	return nil
}

func checkTemplate(payload string) error {
	if len(payload) > maxTemplate {
		return fmt.Errorf("must be at most %d bytes, not %d: keep larger data in a file, and push its name",
			maxTemplate, len(payload))
	}
	for _, found := range inBraces.FindAllString(payload, -1) {
		if found != "{{slot}}" {
			return fmt.Errorf("must have no %s: {{slot}} is the only placeholder", found)
		}
	}
	return nil
}

// misfit returns a key of a schedule's table that conflicts with the others, and why. It returns "" if none does.
func (s *Schedule) misfit(t *value) (key, why string) {
	present := func(keys ...string) []string {
		return slices.DeleteFunc(keys, func(key string) bool { return t.entry(key) == nil })
	}
	actions := present("script", "worker", "command", "queue", "payload")
	ofRuns := present("processes", "max_processes", "env")

	switch {
	case s.Runs() && len(actions) > 1:
		return actions[1], "cannot be used with " + actions[0] + ": a schedule runs one thing, or pushes a job"
	case !s.Runs() && s.VotersOnly:
		return "voters_only", "needs a script, a worker or a command: a pushed job goes to any worker of its queue"
	case !s.Runs() && len(ofRuns) > 0:
		return ofRuns[0], "needs a script, a worker or a command: for a pushed job, set it in [[worker]]"
	case !s.Runs() && s.Overlap == OverlapQueue:
		return "overlap", `"queue" needs a script, a worker or a command: for a pushed job, use "skip"`
	case s.MaxProcesses > 0 && s.MaxProcesses < s.Processes:
		return "max_processes", checkMaxProcesses(s.Processes, s.MaxProcesses).Error()
	case s.AtMostOnce && s.Retries > 0:
		return "retries", "must be 0 with at_most_once, which allows one attempt"
	case s.AtMostOnce && s.MaxCrashes != notSet && s.MaxCrashes != 1:
		return "max_crashes", "must be 1 with at_most_once, which allows one attempt"
	case s.UniqueFor > 0 && s.UniqueKey == "":
		return "unique_for", "needs a unique_key"
	case s.UniqueKey != "" && s.Overlap == OverlapQueue:
		return "unique_key", "would block the job that overlap allows: remove one"
	}
	return "", ""
}

// schedule decodes one [[schedule]].
func (d *decoder) schedule(v *value) error {
	datesAsText(v)
	s := appendNew(&d.cfg.Schedules)
	if err := d.table(listEntry(scheduleTable, len(d.cfg.Schedules), s.keys()), v); err != nil {
		return err
	}
	s.complete()
	if v.entry("at_most_once") == nil {
		s.AtMostOnce = s.Runs() && s.Retries == 0 && s.MaxCrashes == 1 && !s.IsEndless()
	}
	if v.entry("voters_only") == nil {
		s.VotersOnly = savesBackups(s.Command)
	}

	if s.Name == "" {
		return fault(v.at, `[[schedule]] must have a name, such as name = "nightly"`)
	}
	if err := d.unique(v.spanOf("name"), "[[schedule]] name", s.Name, "a name"); err != nil {
		return err
	}
	if at := v.spanOf("id"); d.unique(at, "[[schedule]] id", s.ID, "an id") != nil {
		return fault(at, "[[schedule]] id must be unique, but an earlier one has %q as its id or name", s.ID)
	}
	if d.leftToNode(v) {
		return nil
	}
	if key, why := s.misfit(v); key != "" {
		return fault(v.spanOf(key), "[[schedule]] %s %s", key, why)
	}

	times, err := slots.Read(slots.Spec{
		Name: s.ID, Cron: s.Cron, Every: s.Every, At: s.At, Timezone: s.Timezone, Exclude: s.Exclude,
	})
	if wrong, ok := errors.AsType[*slots.Error](err); ok {
		return fault(v.spanOf(wrong.Key), "[[schedule]] %v", wrong)
	}
	s.Cron, s.At, s.Timezone, s.Exclude = times.Cron, times.At, times.Timezone, times.Exclude
	return d.refuse(scheduleTable, v, err)
}

// datesAsText lets at and exclude have TOML's own dates, which have no quotes.
func datesAsText(schedule *value) {
	for _, key := range []string{"at", "exclude"} {
		e := schedule.entry(key)
		if e == nil {
			continue
		}
		for _, v := range append([]*value{e.val}, e.val.items...) {
			if v.kind == kindTime {
				v.kind = kindString
			}
		}
	}
}
