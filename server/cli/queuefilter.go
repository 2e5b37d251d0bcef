package cli

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"pogod/internal/typed"
	"pogod/server/api"
)

// jobFilter says which jobs of a queue a command means; zero: all.
type jobFilter struct {
	state                   onceFlag // only some commands have this flag
	name, tag, text, reason onceFlag
	group, namePart, key    onceFlag
	since                   onceFlag // as the node takes it
	before                  beforeFlag

	words     onceFlag // only some commands have these two
	allQueues bool
}

// onceFlag is a flag that must not be empty or repeated. Otherwise an empty variable in a script would
// select all jobs.
type onceFlag string

func (o *onceFlag) String() string { return string(*o) }
func (o *onceFlag) Type() string   { return "string" }

func (o *onceFlag) Set(text string) error {
	if text == "" || *o != "" && *o != onceFlag(text) {
		return errors.New("must not be empty, and must be given only once")
	}
	*o = onceFlag(text)
	return nil
}

// sinceFlag is "reload", an age or a time. A time without a zone is in that of this machine.
type sinceFlag struct{ *onceFlag }

func (s sinceFlag) Type() string { return "time" }

func (s sinceFlag) Set(text string) error {
	var past beforeFlag
	switch err := past.Set(text); {
	case err != nil:
		return err
	case past.at.IsZero() && past.reload == "":
		return s.onceFlag.Set(past.age.String())
	}
	return s.onceFlag.Set(past.String())
}

// beforeFlag is an age, an instant, or a reload. A time without a zone is in that of this machine.
type beforeFlag struct {
	age    time.Duration
	at     time.Time
	reload string // an admin.ReloadWord
}

// after returns the filter that chooses the same jobs when some time has passed.
func (b beforeFlag) after(passed time.Duration) beforeFlag {
	if b.age > 0 {
		b.age += passed
	}
	return b
}

func (b *beforeFlag) Type() string { return "time" }

// String returns the parameter for the node, or "" for no filter. An instant is sent as such, so that the time
// that the user takes to confirm does not move it.
func (b *beforeFlag) String() string {
	switch {
	case b.reload != "":
		return b.reload
	case !b.at.IsZero():
		return b.at.UTC().Format(time.RFC3339Nano)
	case b.age > 0:
		return strconv.FormatFloat(b.age.Seconds(), 'f', 3, 64)
	}
	return ""
}

func (b *beforeFlag) Set(text string) error {
	if word := api.ReloadWord(text); word != "" {
		*b = beforeFlag{reload: word}
		return nil
	}
	if !typed.LooksLikeTime(text) {
		age, err := typed.Duration(text)
		if *b = (beforeFlag{age: age}); age < 0 {
			return errors.New("must not be negative")
		}
		return err
	}

	at, err := typed.Time(text)
	if *b = (beforeFlag{at: at.In(time.Local)}); err == nil && (b.at.After(time.Now()) || b.at.Unix() <= 0) {
		return fmt.Errorf("must be in the last ten years, not %q", text)
	}
	return err
}

func (c *jobFilter) flags(cmd *cobra.Command) {
	c.contentFlags(cmd)
	c.timeFlags(cmd)
	cmd.Flags().Var(&c.key, "reason", "only failed jobs of the group that has this `key` in \"queue reasons\"")
}

func (c *jobFilter) timeFlags(cmd *cobra.Command) {
	const forms = " this `time`: an age, a date, or reload"
	cmd.Flags().Var(sinceFlag{&c.since}, "since", "only jobs that ended (else were pushed) since"+forms)
	cmd.Flags().Var(&c.before, "before", "only jobs that ended (else were pushed) by"+forms)
	completeFlag(cmd, "since", api.SinceReload, api.SincePreviousReload)
	completeFlag(cmd, "before", api.SinceReload, api.SincePreviousReload)
}

func (c *jobFilter) contentFlags(cmd *cobra.Command) {
	cmd.Flags().Var(&c.name, "name", "only jobs with this `name`")
	cmd.Flags().Var(&c.namePart, "name-contains", "only jobs whose name contains this `text`, in any case")
	cmd.Flags().Var(&c.tag, "tag", "only jobs with this `tag`")
	cmd.Flags().Var(&c.group, "group", "only jobs of this `group`")
	cmd.Flags().Var(&c.text, "text", "only jobs whose payload contains this exact `text`")
	cmd.Flags().Var(&c.reason, "error", "only jobs whose reason contains this exact `text`")
}

// needAll says in the help of flags that they count only with --all.
func needAll(cmd *cobra.Command, flags ...string) {
	for _, flag := range flags {
		cmd.Flags().Lookup(flag).Usage = "with --all: " + cmd.Flags().Lookup(flag).Usage
	}
}

func (c *jobFilter) stateFlag(cmd *cobra.Command) {
	states := []string{"ready", "delayed", "reserved", "failed", "completed"}
	cmd.Flags().Var(typedFlag{&c.state, lowerCase}, "state", "`which` jobs: "+strings.Join(states, ", "))
	completeFlag(cmd, "state", states...)
}

// choosing makes cmd a command about the jobs of a queue that its flags choose.
func (p *program) choosing(cmd *cobra.Command, which *jobFilter, f action) *cobra.Command {
	which.flags(cmd)
	return p.asking(cmd, []string{queueArg}, f)
}

// query returns the filter as the parameters of a request.
func (c *jobFilter) query() url.Values {
	q := url.Values{}
	flags := map[string]onceFlag{
		"state": c.state, "name": c.name, "tag": c.tag, "group": c.group, "text": c.text, "error": c.reason,
		"name_contains": c.namePart, "reason": c.key, "since": c.since, "q": c.words,
	}
	for name, value := range flags {
		if value != "" {
			q.Set(name, string(value))
		}
	}
	if before := c.before.String(); before != "" {
		q.Set("before", before)
	}
	return q
}

// kind is what the chosen jobs are called.
func (c *jobFilter) kind() string { return strings.TrimSpace(clean(string(c.state)) + " job") }

// among is how many jobs of a queue there are to choose from.
func (c *jobFilter) among(q *api.Queue) uint64 {
	return map[onceFlag]uint64{
		"": q.Pending + q.Delayed, "ready": q.Pending, "delayed": q.Delayed,
		"reserved": q.Reserved, "failed": q.Failed, "completed": q.Completed,
	}[c.state]
}

// countChosen counts the jobs of a queue that match a filter. Without a state, it counts waiting jobs.
func (q *question) countChosen(ctx context.Context, name string, which jobFilter) (uint64, error) {
	c := onQueue(api.CountJobs, name).With(which.query().Encode())
	doc, err := fetch(ctx, q.node, c)
	return doc.Count, err
}

// dryRunOn prints how many jobs a command would change, and changes none.
func (q *question) dryRunOn(ctx context.Context, name string, which jobFilter, what string) error {
	n, err := q.countChosen(ctx, name, which)
	if err != nil {
		return err
	}
	return q.dryRun(name, n, jobs(n, which.kind(), "would be "+what))
}

func (q *question) dryRun(name string, n uint64, text string) error {
	doc := struct {
		api.Removed
		DryRun bool `json:"dry_run"`
	}{api.Removed{Queue: name, Count: n}, true}
	return q.report(doc, "%s\n", text)
}

func pageFlags(cmd *cobra.Command) (limit *int, cursor *string) {
	return cmd.Flags().Int("limit", 100, "the most `jobs` to list, 1 to 1000"),
		cmd.Flags().String("cursor", "", "where to continue, as printed below the previous page")
}

// paging makes cmd a command that prints one page of a queue's jobs. Only failed jobs may be those of all queues.
func paging[T any](p *program, cmd *cobra.Command, which *jobFilter, list api.Operation[api.Empty, T], text printer[T]) *cobra.Command {
	limit, cursor := pageFlags(cmd)
	return p.choosing(cmd, which, func(ctx context.Context, q *question, args []string) error {
		query := which.query()
		filter := maps.Clone(query)
		if cmd.Flags().Changed("cursor") {
			query.Set("cursor", *cursor)
		}
		if which.allQueues {
			query.Set("state", "failed")
			return q.printSearch(ctx, query, *limit)
		}

		filter.Del("state") // every release knows it here
		if err := q.checkFiltersCount(ctx, args[0], filter); err != nil {
			return err
		}
		query.Set("limit", strconv.Itoa(*limit))

		// It may take long: a filter can make the node read all jobs.
		return render(ctx, q, onQueue(list, args[0]).With(query.Encode()).Within(changeTimeout), text)
	})
}
