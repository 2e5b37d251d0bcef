package queuecmd

import (
	"context"
	"net/url"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"pogod/internal/terminal"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
	"pogod/server/cli/remote"
)

// jobFilter says which jobs of a queue a command means; zero: all.
type jobFilter struct {
	state                   console.OnceFlag // only some commands have this flag
	name, tag, text, reason console.OnceFlag
	group, namePart, key    console.OnceFlag
	since                   console.OnceFlag // as the node takes it
	before                  console.BeforeFlag

	words     console.OnceFlag // only some commands have these three
	wide      bool
	allQueues bool
}

func (c *jobFilter) flags(cmd *cobra.Command) {
	c.contentFlags(cmd)
	c.timeFlags(cmd)
	cmd.Flags().Var(&c.key, "reason", "only failed jobs of the group that has this `key` in \"queue reasons\"")
}

func (c *jobFilter) timeFlags(cmd *cobra.Command) {
	const forms = " this `time`: an age, a date, or reload"
	cmd.Flags().Var(console.SinceFlag{OnceFlag: &c.since}, "since",
		"only jobs that ended (else were pushed) since"+forms)
	cmd.Flags().Var(&c.before, "before", "only jobs that ended (else were pushed) by"+forms)
	console.CompleteFlag(cmd, "since", api.SinceReload, api.SincePreviousReload)
	console.CompleteFlag(cmd, "before", api.SinceReload, api.SincePreviousReload)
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
	cmd.Flags().Var(console.TypedFlag{Value: &c.state, Rewrite: lowerCase}, "state",
		"`which` jobs: "+strings.Join(states, ", "))
	console.CompleteFlag(cmd, "state", states...)
}

// choosing makes cmd a command about the jobs of a queue that its flags choose.
func choosing(con *console.Console, cmd *cobra.Command, which *jobFilter, f ask.Action) *cobra.Command {
	which.flags(cmd)
	return ask.Command(con, cmd, []ask.Arg{queueArg}, f)
}

// query returns the filter as the parameters of a request.
func (c *jobFilter) query() url.Values {
	q := url.Values{}
	flags := map[string]console.OnceFlag{
		"state": c.state, "name": c.name, "tag": c.tag, "group": c.group, "text": c.text, "error": c.reason,
		"name_contains": c.namePart, "reason": c.key, "since": c.since, "q": c.words,
	}
	for name, value := range flags {
		remote.SetGiven(q, name, value)
	}
	remote.SetGiven(q, "before", c.before.String())
	return q
}

// kind is what the chosen jobs are called.
func (c *jobFilter) kind() string { return strings.TrimSpace(terminal.Line(string(c.state)) + " job") }

// among is how many jobs of a queue there are to choose from.
func (c *jobFilter) among(q *api.Queue) uint64 {
	return map[console.OnceFlag]uint64{
		"": q.Pending + q.Delayed, "ready": q.Pending, "delayed": q.Delayed,
		"reserved": q.Reserved, "failed": q.Failed, "completed": q.Completed,
	}[c.state]
}

// countChosen counts the jobs of a queue that match a filter. Without a state, it counts waiting jobs.
func countChosen(ctx context.Context, q *ask.Question, name string, which jobFilter) (uint64, error) {
	c := onQueue(api.CountJobs, name).With(which.query().Encode())
	doc, err := remote.Fetch(ctx, q.Node, c)
	return doc.Count, err
}

// dryRunOn prints how many jobs a command would change, and changes none.
func dryRunOn(ctx context.Context, q *ask.Question, name string, which jobFilter, what string) error {
	n, err := countChosen(ctx, q, name, which)
	if err != nil {
		return err
	}
	return dryRun(q, name, n, jobs(n, which.kind(), "would be "+what))
}

func dryRun(q *ask.Question, name string, n uint64, text string) error {
	doc := struct {
		api.Removed
		DryRun bool `json:"dry_run"`
	}{api.Removed{Queue: name, Count: n}, true}
	return q.Report(doc, "%s\n", text)
}

func pageFlags(cmd *cobra.Command) (limit *int, cursor *string) {
	return cmd.Flags().Int("limit", 100, "the most `jobs` to list, 1 to 1000"),
		cmd.Flags().String("cursor", "", "where to continue, as printed below the previous page")
}

// paging makes cmd a command that prints one page of a queue's jobs. Only failed jobs may be those of all queues.
func paging[T any](
	con *console.Console, cmd *cobra.Command, which *jobFilter, list api.Operation[api.Empty, T], text ask.Printer[T],
) *cobra.Command {
	limit, cursor := pageFlags(cmd)
	return choosing(con, cmd, which, func(ctx context.Context, q *ask.Question, args []string) error {
		query := which.query()
		if cmd.Flags().Changed("cursor") {
			query.Set("cursor", *cursor)
		}
		if which.allQueues {
			query.Set("state", "failed")
			return printSearch(ctx, q, query, *limit)
		}

		query.Set("limit", strconv.Itoa(*limit))

		// It may take long: a filter can make the node read all jobs.
		return ask.Render(ctx, q, onQueue(list, args[0]).With(query.Encode()).Within(remote.LongTimeout), text)
	})
}

func lowerCase(text string) (string, error) { return strings.ToLower(text), nil }
