package cli

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"time"

	"pogod/internal/admin"
	"pogod/queue"
	"pogod/raftfsm/disk"
)

func (q *question) showJob(ctx context.Context, name, id string) error {
	body, err := ask(ctx, q.u, http.MethodGet, admin.QueuePath(name, "jobs", id), "")
	if err != nil {
		return err
	}
	var job admin.ListedJob
	return q.answer(body, &job, func() error {
		if job.ID != id {
			return unreadable(q.u, nil)
		}
		oneJob(q.Stdout, &job, q.now(), q.colours())
		return nil
	})
}

// oneJob prints a job for people.
func oneJob(w io.Writer, j *admin.ListedJob, now time.Time, p paint) {
	label := func(name, text string) { // nothing for an empty text
		for line := range strings.Lines(text) {
			fmt.Fprintf(w, "%s  %s\n", p.the(dim, fmt.Sprintf("%-8s", name)), clean(strings.TrimSuffix(line, "\n")))
			name = ""
		}
	}

	label("job", j.ID+" of queue "+j.Queue)
	if j.OriginalID != j.ID {
		label("retry of", j.OriginalID)
	}
	label("state", strings.TrimSuffix(j.State+", "+stateTime(j, now), ", "))
	label("node", j.ReservedBy)
	label("pushed", fmt.Sprintf("%s ago, at %s", age(now, &j.PushedAt), j.PushedAt.Format(time.RFC3339)))
	label("options", optionsOf(j))
	label("tags", strings.Join(j.Tags, ", "))
	shown := cut(j.Payload, 2000)
	if label("payload", shown); uint64(len(shown)) != j.PayloadBytes {
		label("", "("+disk.Size(int64(j.PayloadBytes))+" in all)")
	}
	label("reason", j.Reason)
	label("output", j.Output)

	var rows [][]cell
	for _, a := range j.History {
		output := strings.TrimSpace(a.Output)
		lastLine := output[strings.LastIndexByte(output, '\n')+1:]
		rows = append(rows, []cell{
			count(a.Attempt, ""), plain(age(now, &a.StartedAt) + " ago"), plain(a.EndedAt.Sub(a.StartedAt).String()),
			plain(clean(a.Node)), plain(clean(a.Worker)), plain(clean(a.Outcome)),
			plain(dash(cut(clean(a.Reason), 50))), plain(dash(cut(clean(lastLine), 40))),
		})
	}
	if len(rows) > 0 {
		fmt.Fprintln(w)
		table(w, p, []string{">ATTEMPT", ">STARTED", ">TOOK", "NODE", "WORKER", "OUTCOME", "REASON", "LAST LINE"}, rows)
	}
}

// stateTime tells the time that belongs to a job's state; a ready job has none.
func stateTime(j *admin.ListedJob, now time.Time) string {
	switch {
	case j.DueAt != nil:
		return "in " + age(*j.DueAt, &now)
	case j.ReservedAt != nil && j.Stopping:
		return age(now, j.ReservedAt) + " ago, asked to stop"
	case j.ReservedAt != nil:
		return age(now, j.ReservedAt) + " ago, by " + clean(j.Worker)
	case j.EndedAt != nil && len(j.History) > 0 && j.History[len(j.History)-1].Outcome == "stopped":
		return "stopped " + age(now, j.EndedAt) + " ago"
	case j.EndedAt != nil:
		return age(now, j.EndedAt) + " ago"
	}
	return ""
}

func optionsOf(j *admin.ListedJob) string {
	text := fmt.Sprint("priority ", j.Priority)
	if j.MaxAttempts != nil {
		text += fmt.Sprint(", max_attempts ", *j.MaxAttempts)
	}
	if j.MaxCrashes != nil {
		text += fmt.Sprint(", max_crashes ", *j.MaxCrashes)
	}
	if len(j.Backoff) > 0 {
		text += fmt.Sprintf(", backoff %v s", j.Backoff)
	}
	if j.Timeout > 0 {
		text += fmt.Sprintf(", timeout %v s", j.Timeout)
	}
	if j.ExpiresAt != nil {
		text += ", expires at " + j.ExpiresAt.Format(time.RFC3339)
	}

	if j.UniqueKey != "" {
		text += fmt.Sprintf(", unique_key %q", j.UniqueKey)
	}
	if j.UniqueFor > 0 {
		text += fmt.Sprintf(" for %v s", j.UniqueFor)
	}
	return text
}

// listedJobs prints a page for people. A column that tells nothing of any job is left out.
func listedJobs(w io.Writer, page *admin.JobPage, now time.Time, p paint) {
	if len(page.Jobs) == 0 {
		fmt.Fprintln(w, p.the(dim, "no "+clean(page.State)+" job"))
		return
	}

	type job = admin.ListedJob
	var header []string
	rows := make([][]cell, len(page.Jobs))
	column := func(name string, of func(j *job) cell) {
		header = append(header, name)
		for i := range rows {
			rows[i] = append(rows[i], of(&page.Jobs[i]))
		}
	}

	column("JOB", func(j *job) cell { return plain(j.ID) })
	column(">PUSHED", func(j *job) cell { return plain(age(now, &j.PushedAt) + " ago") })
	if page.State != "ready" {
		name := strings.ToUpper(strings.Replace(clean(page.State), "delayed", "due", 1))
		column(">"+name, func(j *job) cell { return plain(dash(stateTime(j, now))) })
	}
	column(">ATTEMPTS", func(j *job) cell { return count(j.Attempts, yellow) })
	if slices.ContainsFunc(page.Jobs, func(j job) bool { return j.Priority != queue.DefaultPriority }) {
		column(">PRIORITY", func(j *job) cell { return count(j.Priority, "") })
	}
	if slices.ContainsFunc(page.Jobs, func(j job) bool { return len(j.Tags) > 0 }) {
		column("TAGS", func(j *job) cell { return plain(dash(cut(clean(strings.Join(j.Tags, ",")), 40))) })
	}
	column("PAYLOAD", func(j *job) cell { return plain(dash(cut(clean(j.Payload), 80))) })

	table(w, p, header, rows)
	if page.NextCursor != nil {
		fmt.Fprintln(w, p.the(dim, "there are more: add --cursor "+clean(*page.NextCursor)))
	}
}
