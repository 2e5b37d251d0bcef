package admin

import (
	"cmp"
	"context"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/queuejson"
	"pogod/queue/reason"
	"pogod/queue/search"
)

// Search is the part of Service that works on the jobs of all queues. Its methods are those of search.Searcher.
type Search interface {
	SearchJobs(
		ctx context.Context, q search.Query, from *search.Cursor, limit int,
	) ([]search.Found, search.Progress, error)
	CountJobs(ctx context.Context, q search.Query, from *search.Cursor) (uint64, search.Progress, error)
	JobContents(ctx context.Context, q search.Query, from *search.Cursor) (search.Contents, search.Progress, error)
	JobReasons(ctx context.Context, of search.Query) (search.Reasons, error)
	ChangeJobs(
		ctx context.Context, a search.Action, q search.Query, from *search.Cursor,
	) (search.Changed, search.Progress, error)

	// RunNow is that of client.Client.
	RunNow(ctx context.Context, queue string, ids []command.JobID) (uint64, error)
}

// JobsPath is where the jobs of all queues are.
const JobsPath = "/api/v1/jobs"

func (s *Server) searchRoutes() []route {
	return []route{
		{"GET", JobsPath, readers, statusTimeout, s.searchJobs},
		{"GET", JobsPath + "/count", readers, statusTimeout, s.countJobs},
		{"GET", JobsPath + "/reasons", readers, changeTimeout, s.jobReasons},

		{"POST", JobsPath + "/retry", operators | withBody, changeTimeout, s.changeJobs(retryJobs)},
		{"POST", JobsPath + "/delete", operators | withBody, changeTimeout, s.changeJobs(deleteJobs)},
		{"POST", JobsPath + "/run", operators | withBody, changeTimeout, s.changeJobs(runJobs)},
		{"POST", aQueue + "/jobs/{job}/run", operators, changeTimeout, s.runJob},
	}
}

// SearchProgress says how far one request of a search has come.
type SearchProgress struct {
	Scanned    uint64  `json:"scanned"`     // jobs that this request has read
	Total      uint64  `json:"total"`       // jobs in the queues and states that are searched
	NextCursor *string `json:"next_cursor"` // where the search goes on; null: it is over
}

func searchProgress(p search.Progress) SearchProgress {
	doc := SearchProgress{Scanned: p.Scanned, Total: p.Total}
	if p.Next != nil {
		doc.NextCursor = new(p.Next.String())
	}
	return doc
}

// FoundJobs is the answer of JobsPath. It may have no jobs although more follow.
type FoundJobs struct {
	Jobs []FoundJob `json:"jobs"`
	SearchProgress
}

// FoundJob is a job in a list. Its members are those of ListedJob.
type FoundJob struct {
	ID           string     `json:"id"`
	Queue        string     `json:"queue"`
	State        string     `json:"state"`
	Name         string     `json:"name"`
	Tags         []string   `json:"tags"`
	Priority     uint64     `json:"priority"`
	Payload      string     `json:"payload"` // the first 4 KiB
	PayloadBytes uint64     `json:"payload_bytes"`
	PushedAt     time.Time  `json:"pushed_at"`
	DueAt        *time.Time `json:"due_at"`
	ReservedAt   *time.Time `json:"reserved_at"`
	EndedAt      *time.Time `json:"ended_at"`
	Stopped      bool       `json:"stopped"`
	OriginalID   string     `json:"original_id"`
	Attempts     uint64     `json:"attempts"`
	MaxAttempts  uint64     `json:"max_attempts"` // its own, or else its queue's; 0: unlimited
	Reason       string     `json:"reason"`       // the first line
	Stopping     bool       `json:"stopping"`
	Group        string     `json:"group"`
	WaitsFor     queue.Wait `json:"waits_for"` // why a ready job may not start

	StepCount uint64             `json:"step_count"`
	Awaits    *queuejson.Awaited `json:"awaits"`
}

func foundJob(f search.Found) FoundJob {
	j := queuejson.OfJob(f.Job, f.Queue)
	return FoundJob{
		ID: j.ID, Queue: j.Queue, State: j.State, Name: f.Name(), Tags: j.Tags, Priority: j.Priority,
		Payload: j.Payload, PayloadBytes: j.PayloadBytes,
		PushedAt: j.PushedAt, DueAt: j.DueAt, ReservedAt: j.ReservedAt, EndedAt: j.EndedAt,
		Attempts: j.Attempts, MaxAttempts: f.MaxAttempts, Reason: reason.Line(j.Reason), Stopping: j.Stopping,
		Group: j.Group, WaitsFor: j.WaitsFor, Stopped: j.Stopped, OriginalID: j.OriginalID,
		StepCount: j.StepCount, Awaits: j.Awaits,
	}
}

// CountedJobs is the answer of one request of a count.
type CountedJobs struct {
	Count uint64 `json:"count"` // of this request alone
	SearchProgress
	Until string `json:"until"` // the moment that is counted, for a change of these jobs
	Period
	Contents *JobContents `json:"contents,omitempty"` // if they were asked for
}

// JobContents says what the jobs are that one request has counted. Each list has the most frequent texts.
type JobContents struct {
	Reasons  []JobShare `json:"reasons"`  // the groups of failed jobs, with ‹…› for every value
	Messages []JobShare `json:"messages"` // the first lines of their reasons
	Names    []JobShare `json:"names"`
	Queues   []JobShare `json:"queues"`

	Sleeping       uint64 `json:"sleeping"`        // delayed jobs that sleep between their steps
	AwaitingSignal uint64 `json:"awaiting_signal"` // delayed jobs that wait for a signal
}

// JobShare is how many jobs have a text.
type JobShare struct {
	Text  string `json:"text"`
	Count uint64 `json:"count"`
}

// mostShares limits each list of JobContents.
const mostShares = 50

// ContentsOf returns the document, with up to most texts in each list.
func ContentsOf(c *search.Contents, most int) *JobContents {
	largest := func(of search.Shares) []JobShare {
		all := []JobShare{}
		for _, share := range of.Largest(most) {
			all = append(all, JobShare(share))
		}
		return all
	}
	return &JobContents{
		Reasons: largest(c.Reasons), Messages: largest(c.Messages), Names: largest(c.Names), Queues: largest(c.Queues),
		Sleeping: c.Sleeping, AwaitingSignal: c.AwaitingSignal,
	}
}

// JobReasons is the answer to GET .../jobs/reasons.
type JobReasons struct {
	Reasons  []JobReason `json:"reasons"` // the most frequent first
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

// searched names a queue, or all, in an error.
func searched(name string) string {
	if name == "" {
		return "the jobs"
	}
	return "queue " + name
}

// A search must find its place in each queue, and a dashboard asks for its first page again and again.
const (
	fewQueues   = 100 // up to so many, each asker gets a page of their own, which is never old
	goodPerCost = 200 // a page is shared so many times as long as it took
	goodAtMost  = 10 * time.Second
)

func (s *Server) searchJobs(c *call) (any, error) {
	given := c.parameters()
	asked, err := s.readSearch(given, "limit", "cursor")
	if err != nil {
		return nil, err
	}

	build := func() (_ any, good time.Duration, _ error) {
		began := time.Now()
		jobs, progress, err := s.service.SearchJobs(c.ctx, asked.Query, asked.from, int(asked.limit))
		doc := FoundJobs{make([]FoundJob, 0, len(jobs)), searchProgress(progress)}
		for _, j := range jobs {
			doc.Jobs = append(doc.Jobs, foundJob(j))
		}
		if progress.Queues > fewQueues {
			good = min(max(time.Since(began)*goodPerCost, freshFor), goodAtMost)
		}
		return doc, good, refused(searched(asked.Queue), err)
	}

	// Whoever looks for an id may just have pushed that job.
	if asked.from != nil || asked.ID.Seq != 0 || asked.Queue != "" || asked.limit > defaultFound {
		doc, _, err := build()
		return doc, err
	}
	return s.show(c, view{given.Encode(), changes.Load(), build})
}

func (s *Server) countJobs(c *call) (any, error) {
	given := c.parameters()
	asked, err := s.readSearch(given, "cursor", "contents")
	if err := cmp.Or(err, checkPinned(given)); err != nil {
		return nil, err
	}

	doc := CountedJobs{Period: periodOf(&asked.Filter)}
	var progress search.Progress
	if asked.contents {
		var found search.Contents
		found, progress, err = s.service.JobContents(c.ctx, asked.Query, asked.from)
		doc.Count, doc.Contents = found.Count, ContentsOf(&found, mostShares)
	} else {
		doc.Count, progress, err = s.service.CountJobs(c.ctx, asked.Query, asked.from)
	}

	doc.SearchProgress, doc.Until = searchProgress(progress), progress.Until.String()
	return doc, refused(searched(asked.Queue), err)
}

func (s *Server) jobReasons(c *call) (any, error) {
	asked, err := s.readSearch(c.parameters())
	if err != nil {
		return nil, err
	}
	if len(asked.States) > 0 && asked.States[0] != queue.IsFailed {
		return nil, badRequest("state must be failed: only failed jobs are grouped by reason")
	}

	r, err := s.service.JobReasons(c.ctx, asked.Query)
	doc := JobReasons{make([]JobReason, 0, len(r.Groups)), r.Other, r.At.UTC(), r.Complete}
	for _, g := range r.Groups {
		oldest, newest := time.UnixMilli(g.Oldest).UTC(), time.UnixMilli(g.Newest).UTC()
		doc.Reasons = append(doc.Reasons, JobReason{g.Key, g.Line, g.Count, oldest, newest, g.Label})
	}
	return doc, refused(searched(asked.Queue), err)
}
