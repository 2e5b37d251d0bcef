package api

import (
	"time"

	"pogod/internal/lists"
	"pogod/queue"
	"pogod/queue/queuejson"
	"pogod/queue/search"
)

// The operations on the jobs of all queues.
var (
	SearchJobs = get[FoundJobs](v1+"/jobs", Readers, Route{
		ID: "searchJobs", Tag: "queues", Summary: "Search the jobs of one queue or all",
		Description: "One request searches for 50 to 100 ms, so a page may be short or empty although more jobs " +
			"match. Send its next_cursor as cursor until it is null. If the search covers more than 100 queues, its " +
			"first page may be 10 s old. It still shows what operators have changed through this node.",
		Query:   withSearchFilters(inAnyState, searchOrder, searchLimit, pageCursor),
		Relayed: true, Problems: []int{400, 404},
	})
	CountAllJobs = get[CountedJobs](v1+"/jobs/count", Readers, Route{
		ID: "countAllJobs", Tag: "queues", Summary: "Count the jobs that match",
		Description: "One request may count only a part. Send its next_cursor as cursor until it is null, and " +
			"add up the counts. Beside cursor, since and before must be those of the first answer. Without " +
			"other filters than queue and state, one request is enough. To change only the jobs that were " +
			"counted, send the answer's until, since and before with the retry or deletion.",
		Query:   withSearchFilters(inAnyState, wideFlag, flag("contents", "Also say what the jobs are."), pageCursor),
		Relayed: true, Problems: []int{400, 404},
	})
	ListAllReasons = get[JobReasons](v1+"/jobs/reasons", Readers, Route{
		ID: "listAllReasons", Tag: "queues", Summary: "Count the failed jobs of one queue or all by their reasons",
		Description: "Reasons that differ only in numbers, ids, addresses, times, quoted values or SQL form one " +
			"group. Statuses and error codes keep them apart. With id, tag, group, text, error or q, the request " +
			"reads all failed jobs.",
		Query:   withSearchFilters(text("state", "It changes nothing.").oneOf("failed")),
		Relayed: true, Timeout: ChangeTimeout, Problems: []int{400, 404},
	})
	RetryJobs = post[JobChange, ChangedJobs](v1+"/jobs/retry", Operators, Route{
		ID: "retryJobs", Tag: "queues", Summary: "Retry the failed jobs that match, the oldest first",
		Description: "The state must be failed. A child whose parent has gone on is retried only by its id.",
		Success:     changedInParts,
		Example:     `{"state":"failed","queue":"mail"}`,
		Relayed:     true, Problems: []int{400, 404, 504, 507},
	})
	DeleteFoundJobs = post[JobChange, ChangedJobs](v1+"/jobs/delete", Operators, Route{
		ID: "deleteFoundJobs", Tag: "queues", Summary: "Delete the jobs that match, or ask reserved ones to stop",
		Success: changedInParts,
		Example: `{"state":"failed","queue":"mail"}`,
		Relayed: true, Problems: []int{400, 404, 504},
	})
	RunJobs = post[JobChange, ChangedJobs](v1+"/jobs/run", Operators, Route{
		ID: "runJobs", Tag: "queues", Summary: "Make the delayed jobs that match ready",
		Description: "The state must be delayed. Their sleeps end early. Jobs that wait for children are skipped, " +
			"and without time_out_waits so are those that wait for a signal.",
		Success: changedInParts,
		Example: `{"state":"delayed","queue":"mail"}`,
		Relayed: true, Problems: []int{400, 404, 504},
	})
)

// Wide is the parameter with which a count or a change takes all jobs that SearchJobs finds.
const Wide = "wide"

// TimeOutWaits is the member of a body with which a run also lets waits for signals time out.
const TimeOutWaits = "time_out_waits"

// Filters that select the jobs with a trait, or those without it.
const (
	DeadLetter   = "dead_letter"
	AwaitsSignal = "awaits_signal"
)

const changedInParts = "One request changes at most 500 jobs. Send its next_cursor as cursor until it is null."

var (
	inAnyState = text("state",
		"Only jobs in this state. By default all, in the order failed, reserved, ready, delayed, completed.",
	).oneOf(jobStates...)
	searchOrder = text("order", "newest mixes the states, and begins with the job that has last ended, started or "+
		"become ready. A delayed job stands where it was pushed. A job that moves on during the search may be missed.",
	).oneOf("state", "newest").orElse("state")
	searchLimit = limit("The most jobs on a page.", 50)
	wideFlag    = flag(Wide, `Count all that /api/v1/jobs finds for q. Otherwise "order: 1234" means only that text `+
		"or the field order, as in a change, and not order_id, a model in another field, or the tag order:1234.")
)

// withSearchFilters returns the parameters of a search in all queues.
func withSearchFilters(state Parameter, own ...Parameter) []Parameter {
	filters := withJobFilters(
		filter("queue", "Only this queue."),
		state,
		filter("id", "The id of a job or a delivery."),
		flag("unnamed", "Only jobs without a name."),
		flag(DeadLetter, "Only the jobs that pogod has pushed to report a failed job, or with false only the others."),
		flag(AwaitsSignal, "Only the jobs that wait for a signal, or with false only the others."),
		filter("q", `An id, a field or a tag such as "order: 1234", or a part of the name, the group, a tag, `+
			"the payload or the reason, in any case."),
	)
	return append(filters, own...)
}

// JobChange is the body of a change of many jobs. base.yaml lists its members.
//
// The filters of /api/v1/jobs.
type JobChange map[string]string

// SearchProgress says how far one request of a search has come.
type SearchProgress struct {
	Scanned    uint64  `json:"scanned"`     // jobs that this request has read
	Total      uint64  `json:"total"`       // jobs in the queues and states that are searched
	NextCursor *string `json:"next_cursor"` // where the search goes on; null: it is over
}

// FoundJobs is the answer of SearchJobs. It may have no jobs although more follow.
type FoundJobs struct {
	Jobs []FoundJob `json:"jobs"`
	SearchProgress
	Reach *SearchReach `json:"reach,omitempty"` // on a full or last page, if the search includes completed jobs

	// Further jobs that this request would have found without dead_letter=false.
	DeadLettersLeftOut uint64 `json:"dead_letters_left_out,omitempty"`
}

// SearchReach says how far back a search reaches among completed jobs.
type SearchReach struct {
	Queues []QueueReach `json:"queues"` // up to five that have dropped some, the shortest reach first
	Total  int          `json:"total"`  // searched queues that are known to have dropped some
}

// QueueReach says which completed jobs a queue still has.
type QueueReach struct {
	Queue string     `json:"queue"`
	Since *time.Time `json:"since"` // it has all after this time, and maybe older ones of rarer names; null: none
}

// FoundJob is a job in a list. Most of its members are those of ListedJob.
type FoundJob struct {
	ID           string     `json:"id"`
	Queue        string     `json:"queue"`
	State        string     `json:"state"`
	Version      string     `json:"version"` // stands for its state, its wait and its payload
	Name         string     `json:"name"`
	Tags         []string   `json:"tags"`
	Priority     uint64     `json:"priority"`
	Payload      string     `json:"payload"` // the first 4 KiB
	PayloadBytes uint64     `json:"payload_bytes"`
	PushedAt     time.Time  `json:"pushed_at"`
	DueAt        *time.Time `json:"due_at"`
	ReservedAt   *time.Time `json:"reserved_at"`
	EndedAt      *time.Time `json:"ended_at"`
	Stopped      bool       `json:"stopped"`     // its state is completed, but it was deleted while it ran
	OriginalID   string     `json:"original_id"` // the first of its chain of retries
	Attempts     uint64     `json:"attempts"`
	MaxAttempts  uint64     `json:"max_attempts"` // its own, or else its queue's; 0: unlimited
	Reason       string     `json:"reason"`       // the first line, up to 512 bytes
	Stopping     bool       `json:"stopping"`
	Worker       string     `json:"worker"`    // that runs it, as in a job
	Group        string     `json:"group"`     // "": it has none
	WaitsFor     queue.Wait `json:"waits_for"` // why a job that is due may not start

	Predecessor string `json:"predecessor,omitempty"` // the job whose unique_key it has taken, and which runs first

	Progress *queuejson.Progress `json:"progress,omitempty"` // the last that it has reported

	StepCount uint64             `json:"step_count"`
	Awaits    *queuejson.Awaited `json:"awaits"` // the sleep, the signal or the children for which it is delayed

	Children *queuejson.FamilyStatus `json:"children,omitempty"` // for which it waits
	Parent   *queuejson.ParentStatus `json:"parent,omitempty"`   // while that job is kept

	// Those of its attempts that crashed or were interrupted. They do not count against max_attempts.
	UncountedAttempts uint64 `json:"uncounted_attempts,omitempty"`

	DeadLetter bool `json:"dead_letter,omitempty"` // pogod has pushed it to report a failed job

	ReadyAt     *time.Time   `json:"ready_at,omitempty"`     // when a ready job began to wait
	LastAttempt *LastAttempt `json:"last_attempt,omitempty"` // absent until an attempt has ended
}

// LastAttempt is the latest attempt of a job that has ended.
type LastAttempt struct {
	StartedAt time.Time `json:"started_at"`
	EndedAt   time.Time `json:"ended_at"`
	Outcome   string    `json:"outcome"` // as in the job's history
}

// CountedJobs is the answer of one request of a count.
type CountedJobs struct {
	Count   uint64 `json:"count"`    // of this request alone
	LeftOut uint64 `json:"left_out"` // further jobs that this request would have taken with wide
	SearchProgress
	Until string `json:"until"` // the moment that is counted, for a change of these jobs
	Period
	Contents *JobContents `json:"contents,omitempty"` // if they were asked for
}

// Period is the times of a filter as the node has understood them. A count and the change after it use the same
// Period, so that "1h" does not move while somebody decides.
type Period struct {
	Since  *time.Time `json:"since,omitempty"`  // that filter as a time, for the next requests
	Before *time.Time `json:"before,omitempty"` // that filter as a time, for the next requests
}

// Pin puts the times into the filter of the requests that follow.
func (p Period) Pin(filter map[string]string) {
	if p.Since != nil {
		filter["since"] = p.Since.Format(time.RFC3339Nano)
	}
	if p.Before != nil {
		filter["before"] = p.Before.Format(time.RFC3339Nano)
	}
}

// JobContents is a part of CountedJobs.
//
// What the jobs of one request are. Each list has the 50 most frequent of the first 1,000 texts.
type JobContents struct {
	Reasons  []JobShare `json:"reasons"`  // the groups of failed jobs, with ‹…› for every value
	Messages []JobShare `json:"messages"` // the first lines of their reasons
	Names    []JobShare `json:"names"`
	Queues   []JobShare `json:"queues"`

	Sleeping       uint64 `json:"sleeping"`        // delayed jobs that sleep between their steps
	AwaitingSignal uint64 `json:"awaiting_signal"` // delayed jobs that wait for a signal

	AwaitingChildren uint64 `json:"awaiting_children,omitempty"` // delayed jobs that wait for their children

	SetAside uint64 `json:"set_aside,omitempty"` // delayed jobs that wait for a paused name or a predecessor
}

// JobShare is how many jobs have a text.
type JobShare struct {
	Text  string `json:"text"`
	Count uint64 `json:"count"`
}

// ContentsOf returns the document, with up to most texts in each list.
func ContentsOf(c *search.Contents, most int) *JobContents {
	largest := func(of search.Shares) []JobShare {
		return lists.Map(of.Largest(most), func(share search.Share) JobShare { return JobShare(share) })
	}
	return &JobContents{
		Reasons: largest(c.Reasons), Messages: largest(c.Messages), Names: largest(c.Names), Queues: largest(c.Queues),
		Sleeping: c.Sleeping, AwaitingSignal: c.AwaitingSignal, AwaitingChildren: c.AwaitingChildren,
		SetAside: c.SetAside,
	}
}

// JobReasons is the answer to GET .../jobs/reasons.
type JobReasons struct {
	Reasons  []JobReason `json:"reasons"` // the 200 most frequent, in that order
	Other    uint64      `json:"other"`   // failed jobs in none of them
	At       time.Time   `json:"at"`
	Complete bool        `json:"complete"` // false: the next request counts on
}

// JobReason is a group of failed jobs whose reasons are alike, as package reason defines it.
type JobReason struct {
	Key      string    `json:"key"`    // for the filter "reason"
	Reason   string    `json:"reason"` // the first line of a recent one
	Count    uint64    `json:"count"`
	OldestAt time.Time `json:"oldest_at"`
	NewestAt time.Time `json:"newest_at"`
	Label    string    `json:"label"` // what the reasons share, with ‹…› where they differ
}

// ChangedJobs is the answer of one request of a change of many jobs.
type ChangedJobs struct {
	Count   uint64 `json:"count"`   // of this request alone
	Skipped uint64 `json:"skipped"` // they had left their state, wait for children, or another job has their unique key

	LeftOut uint64 `json:"left_out"` // further jobs that this request would have taken with wide
	SearchProgress
	Until string `json:"until"` // later jobs stay
	Period
}
