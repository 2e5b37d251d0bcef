package queuecmd

import (
	"context"
	"fmt"
	"io"
	"maps"
	"net/url"
	"strconv"
	"strings"

	"pogod/internal/terminal"
	"pogod/queue/search"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
	"pogod/server/cli/remote"
	"pogod/server/cli/view"
)

// manyJobs is a change of the jobs that a search finds. It counts them, shows them, and changes only those that it has
// counted.
type manyJobs struct {
	*ask.Question
	bulkChange
	consent

	queue  string // "": all
	which  jobFilter
	filter map[string]string // of each request

	found   search.Contents
	leftOut uint64            // further jobs that --wide would take
	until   map[string]string // by state: the moment of its count
}

// bulkChange is what manyJobs does to the jobs.
type bulkChange struct {
	verb, done string
	op         api.Operation[api.JobChange, api.ChangedJobs]
	option     string // a member of the body that is true; "": none
}

var (
	retryingJobs   = bulkChange{"retry", "retried", api.RetryJobs, ""}
	restartingJobs = bulkChange{"repeat all steps of", "retried from the start", api.RetryJobs, "from_start"}
	deletingJobs   = bulkChange{"delete", "deleted", api.DeleteFoundJobs, ""}
	stoppingJobs   = bulkChange{"stop", "asked to stop", api.DeleteFoundJobs, ""}
)

// consent is the flags --yes and --dry-run.
type consent struct{ yes, dry bool }

// changedMany is what manyJobs prints with --json.
type changedMany struct {
	Queue    string           `json:"queue"` // "": all
	Count    uint64           `json:"count"`
	Skipped  uint64           `json:"skipped"`
	LeftOut  uint64           `json:"left_out"`
	DryRun   bool             `json:"dry_run,omitempty"`
	Contents *api.JobContents `json:"contents"` // of the count
	api.Period
}

// sharesShown is how many texts of each kind a command shows.
const sharesShown = 10

// newManyJobs returns the jobs that a filter chooses in the queue of args, or in all. They are not counted yet.
func newManyJobs(q *ask.Question, args []string, which jobFilter) *manyJobs {
	m := &manyJobs{Question: q, which: which, filter: map[string]string{}}
	for key, values := range which.searchQuery(args) {
		m.filter[key] = values[0]
	}
	m.queue = m.filter["queue"]
	return m
}

// changeMany makes a change to the jobs that a filter chooses in the queue of args, or in all.
func changeMany(
	ctx context.Context, q *ask.Question, args []string, which jobFilter, d bulkChange, given consent,
) error {
	m := newManyJobs(q, args, which)
	m.bulkChange, m.consent = d, given

	asks := !m.yes && !m.dry && q.IsTerminal(q.Stderr)
	if which.allQueues && d == deletingJobs && !m.yes && !m.dry && !asks {
		return console.Usage(
			"without a terminal, deleting in all queues needs --yes: --dry-run shows what it would delete")
	}

	if which.words != "" {
		m.filter[api.Wide] = strconv.FormatBool(which.wide)
	}
	period, err := m.count(ctx)
	if err != nil {
		return err
	}
	doc := changedMany{
		Queue: m.queue, LeftOut: m.leftOut, Contents: api.ContentsOf(&m.found, sharesShown), Period: period,
	}
	if asks || !q.JSON {
		m.noteLeftOut()
	}
	if m.dry {
		doc.Count, doc.DryRun = m.found.Count, true
		return q.Report(doc, "%s%s\n", m.contents(), jobs(doc.Count, which.kind(), "would be "+d.done))
	}

	if asks || (which.key != "" && !q.JSON) {
		fmt.Fprint(q.Stderr, m.contents())
	}
	if asks && m.found.Count > 0 {
		if err := q.Confirm(ctx, m.asked(), "nothing was "+d.done); err != nil {
			return err
		}
	}

	if err := m.change(ctx, &doc); err != nil {
		return fmt.Errorf("%s before this: %w", jobs(doc.Count, which.kind(), d.done), err)
	}
	return q.Report(doc, "%s%s\n", jobs(doc.Count, which.kind(), d.done), unchanged(m.found.Count, doc.Count))
}

// states returns those of the chosen jobs. Without a state, they are the jobs that wait.
func (m *manyJobs) states() []string {
	if m.which.state == "" {
		return []string{"delayed", "ready"}
	}
	return []string{string(m.which.state)}
}

// count counts the jobs, and fixes the times of the filter.
func (m *manyJobs) count(ctx context.Context) (period api.Period, err error) {
	progress := m.NewLine()
	defer progress.End()

	m.until = map[string]string{}
	m.found = search.Contents{
		Reasons: search.Shares{}, Messages: search.Shares{}, Names: search.Shares{}, Queues: search.Shares{},
	}
	for _, state := range m.states() {
		for cursor := new(""); cursor != nil; {
			query := url.Values{"contents": {"1"}}
			for key, value := range m.request(state, *cursor) {
				query.Set(key, value)
			}
			c := remote.To(api.CountAllJobs).With(query.Encode()).Expecting("contents")
			some, err := remote.Fetch(ctx, m.Node, c)
			if err != nil {
				return period, err
			}

			m.add(&some)
			m.until[state] = some.Until
			period = some.Period
			period.Pin(m.filter)
			cursor = some.NextCursor
			progress.Write("%s so far", view.Counted(m.found.Count, m.which.kind()))
		}
	}
	return period, nil
}

func (m *manyJobs) request(state, cursor string) map[string]string {
	all := maps.Clone(m.filter)
	all["state"] = state
	if cursor != "" {
		all["cursor"] = cursor
	}
	return all
}

func (m *manyJobs) add(some *api.CountedJobs) {
	add := func(to search.Shares, shares []api.JobShare) {
		for _, s := range shares {
			to.Add(s.Text, s.Count)
		}
	}

	m.leftOut += some.LeftOut
	m.found.Count += some.Count
	m.found.Sleeping += some.Contents.Sleeping
	m.found.AwaitingSignal += some.Contents.AwaitingSignal
	m.found.AwaitingChildren += some.Contents.AwaitingChildren
	m.found.SetAside += some.Contents.SetAside
	add(m.found.Reasons, some.Contents.Reasons)
	add(m.found.Messages, some.Contents.Messages)
	add(m.found.Names, some.Contents.Names)
	add(m.found.Queues, some.Contents.Queues)
}

// change changes the counted jobs. The numbers in doc are also valid with an error.
func (m *manyJobs) change(ctx context.Context, doc *changedMany) error {
	if m.found.Count == 0 {
		return nil
	}
	progress := m.NewLine()
	defer progress.End()

	for _, state := range m.states() {
		for cursor := new(""); cursor != nil; {
			body := m.request(state, *cursor)
			body["until"] = m.until[state]
			if m.option != "" {
				body[m.option] = "true"
			}
			c := remote.To(m.op).Expecting("until").Sending(body)
			some, err := remote.Fetch(ctx, m.Node, c)
			if err != nil {
				return err
			}

			doc.Count += some.Count
			doc.Skipped += some.Skipped
			cursor = some.NextCursor
			progress.Write("%d of %d %s", doc.Count, m.found.Count, m.done)
		}
	}
	return nil
}

// asked is the question before the change. It names the filter that the requests carry.
func (m *manyJobs) asked() string {
	where := "all queues"
	if m.queue != "" {
		where = "queue " + terminal.Line(m.queue)
	}

	query := url.Values{}
	for key, value := range m.filter {
		query.Set(key, value)
	}
	return fmt.Sprintf("%s %s of %s%s?", m.verb, view.Counted(m.found.Count, m.which.kind()), where, described(query))
}

// contents returns tables of what was counted.
func (m *manyJobs) contents() string {
	var b strings.Builder
	if m.which.key != "" {
		m.printShares(&b, "MESSAGE", m.found.Messages)
	} else {
		m.printShares(&b, "REASON", m.found.Reasons)
	}
	m.printShares(&b, "NAME", m.found.Names)
	m.printShares(&b, "QUEUE", m.found.Queues)
	return b.String() + halfDone(&m.found)
}

func (m *manyJobs) printShares(w io.Writer, title string, shares search.Shares) {
	if len(shares) == 0 {
		return
	}

	var rows [][]view.Cell
	rest := m.found.Count
	for _, s := range shares.Largest(sharesShown) {
		rows = append(rows, []view.Cell{view.Count(s.Count, ""), view.Excerpt(s.Text, reasonWidth)})
		rest -= s.Count
	}
	if rest > 0 {
		rows = append(rows, []view.Cell{view.Count(rest, ""), view.Plain("(others)")})
	}

	var uncoloured view.Paint
	view.Table(w, uncoloured, []string{">JOBS", title}, rows)
	fmt.Fprintln(w)
}

func unchanged(counted, changed uint64) string {
	if changed >= counted {
		return ""
	}
	return fmt.Sprintf("; %d had changed meanwhile, had a unique key that is taken, or had a parent that has gone on",
		counted-changed)
}
