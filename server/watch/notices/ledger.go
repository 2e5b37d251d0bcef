package notices

import (
	"crypto/rand"
	"fmt"
	"slices"
	"strings"
	"time"
)

// Kind says what is wrong.
type Kind string

// The kinds. Receivers and stored ledgers have these names.
const (
	Wait           Kind = "wait"
	Failures       Kind = "failures"
	ScheduleFailed Kind = "schedule_failed"
	ScheduleMissed Kind = "schedule_missed"
	StateDiffers   Kind = "state_differs"

	CertificateFailed Kind = "certificate_failed"
	BackupOverdue     Kind = "backup_overdue"
	PageFailures      Kind = "page_failures"
	OutboxTrouble     Kind = "outbox_trouble"
	DaemonFailing     Kind = "daemon_failing"
	WorkerFailing     Kind = "worker_failing"
	RemoteJobSilent   Kind = "remote_job_silent"
	DiskSlow          Kind = "disk_slow"

	ScheduledTaskTrouble Kind = "scheduled_task_trouble"
)

// The states of a notice.
const (
	stateOpen = "open"
	stateOver = "over"
)

// maxNamed is how many incidents of one kind are open at a time, beside their summary. It also keeps a ledger within
// the 16 KiB of payload that a completed job keeps.
const maxNamed = 5

// topic is what an incident is about. One incident at a time has it.
type topic struct {
	Kind    Kind   `json:"kind"`
	Subject string `json:"subject"` // such as a queue, a schedule, a node or "pages"; "": a summary
}

// is reports whether two topics are the same. The name of a scheduled task may have a date, so only its id counts.
func (t topic) is(other topic) bool {
	if t.Kind == ScheduledTaskTrouble && other.Kind == t.Kind {
		return taskID(t.Subject) == taskID(other.Subject)
	}
	return t == other
}

type incident struct {
	ID string `json:"id"`
	topic
	Since time.Time `json:"since"`
}

// Notice says that an incident is open, or over. Both have the same ID.
type Notice struct {
	incident
	State string `json:"state"`
	Text  string `json:"text"`
}

// ledger is what the receiver has been told.
type ledger struct {
	Open []incident `json:"open"`
	// Missed is the latest missed slot that was known when an incident of missed slots ended. None up to it is news.
	Missed time.Time `json:"missed,omitzero"`
}

func (l ledger) has(t topic) bool {
	return slices.ContainsFunc(l.Open, func(i incident) bool { return i.is(t) })
}

func (l ledger) count(kind Kind) (n int) {
	for _, i := range l.Open {
		if i.Kind == kind {
			n++
		}
	}
	return n
}

// isNews reports whether a finding is reason to begin an incident, unless the ledger has one for it.
func (l ledger) isNews(f *finding) bool { return f.begins || f.missed.After(l.Missed) }

// behind returns the findings that a topic stands for: its own, or for a summary those without an incident.
func (l ledger) behind(t topic, found []finding) (own []finding) {
	for _, f := range found {
		if f.is(t) || t.Subject == "" && f.Kind == t.Kind && !l.has(f.topic) {
			own = append(own, f)
		}
	}
	return own
}

// begin returns the first incident that should begin, and the ledger with it. ok is false if there is none.
func (l ledger) begin(found []finding) (_ Notice, _ ledger, ok bool) {
	for _, f := range found {
		summary := topic{Kind: f.Kind}
		if !l.isNews(&f) || l.has(f.topic) || l.has(summary) {
			continue
		}

		i := incident{ID: strings.ToLower(rand.Text()), topic: f.topic, Since: f.since.UTC().Truncate(time.Second)}
		if l.count(f.Kind) >= maxNamed {
			i.topic = summary
		}
		l.Open = append(slices.Clone(l.Open), i)
		return l.describe(i, found), l, true
	}
	return Notice{}, l, false
}

// end returns the notice that an incident is over, and the ledger without it. Nothing must be left to begin.
func (l ledger) end(i incident, found []finding, now time.Time) (Notice, ledger) {
	l.Open = slices.DeleteFunc(slices.Clone(l.Open), func(other incident) bool { return other.ID == i.ID })
	for _, f := range found {
		if i.Kind == ScheduleMissed && f.missed.After(l.Missed) {
			l.Missed = f.missed
		}
	}
	return Notice{i, stateOver, fmt.Sprintf("Over after %s: %s.", lasting(now.Sub(i.Since)), i.title())}, l
}

// describe returns an open incident with the figures of the moment.
func (l ledger) describe(i incident, found []finding) Notice {
	own := slices.DeleteFunc(l.behind(i.topic, found), func(f finding) bool {
		return f.text == nil || !f.lasts && !l.isNews(&f)
	})
	switch {
	case len(own) == 0:
		return Notice{i, stateOpen, fmt.Sprintf("Perhaps over, and still watched: %s.", i.title())}
	case i.Subject != "":
		return Notice{i, stateOpen, own[0].text()}
	}

	var names []string
	for _, f := range own[:min(len(own), maxNamed)] {
		names = append(names, quoted(f.Subject))
	}
	list := strings.Join(names, ", ")
	if len(own) > maxNamed {
		list += fmt.Sprintf(" and %d others", len(own)-maxNamed)
	}
	return Notice{i, stateOpen, fmt.Sprintf("There are %s: %s.", i.title(), list)}
}

// titles has, for each kind, the words for one subject and for the summary.
var titles = map[Kind]struct{ one, more string }{
	Wait:           {"the long wait in queue ", "long waits in more queues"},
	Failures:       {"the run of failures in queue ", "runs of failures in more queues"},
	ScheduleFailed: {"the failures of schedule ", "failures of more schedules"},
	ScheduleMissed: {"the missed runs of schedule ", "missed runs of more schedules"},
	StateDiffers:   {"the differing state of node ", "differing states of more nodes"},

	CertificateFailed: {"the trouble with the certificate of ", "troubles with more certificates"},
	OutboxTrouble:     {"the trouble with outbox ", "troubles with more outboxes"},
	DaemonFailing:     {"the failures of daemon ", "failures of more daemons"},
	WorkerFailing:     {"the crashes of worker ", "crashes of more workers"},
	RemoteJobSilent:   {"the silence of the remote job ", "more silent remote jobs"},
	DiskSlow:          {"the slow disk of node ", "slow disks on more nodes"},

	ScheduledTaskTrouble: {"the trouble with the scheduled task ", "troubles with more scheduled tasks"},
}

func (t topic) title() string {
	switch t.Kind {
	case PageFailures:
		return "the run of failed pages"
	case BackupOverdue:
		return "the wait for a good backup"
	}
	if t.Subject == "" {
		return titles[t.Kind].more
	}
	return titles[t.Kind].one + quoted(t.Subject)
}

func quoted(name string) string { return "“" + name + "”" }

// lasting writes a duration for people, such as "45s", "12m" or "3h5m".
func lasting(d time.Duration) string {
	if d < 2*time.Minute {
		return fmt.Sprintf("%.0fs", max(d, 0).Seconds())
	}
	return strings.Replace(strings.TrimSuffix(d.Round(time.Minute).String(), "0s"), "h0m", "h", 1)
}
