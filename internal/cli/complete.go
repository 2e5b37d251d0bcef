package cli

import (
	"context"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"pogod/internal/admin"
)

// completeWithin is how long a shell waits for names: a node that is slower, or none, has
// none to offer.
const completeWithin = 300 * time.Millisecond

// listed returns the names that a node lists. Errors are ignored: then there is nothing to offer.
type listed func(ctx context.Context, t *target, queue string) []string

// completes offers the queues for the first argument, and what of returns for the second.
func (q *question) completes(of ...listed) cobra.CompletionFunc {
	return q.offers(queueNames, of...)
}

// offers offers what first returns for the first argument, and what of returns for the second.
func (q *question) offers(first listed, of ...listed) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, typed string) (found []string, d cobra.ShellCompDirective) {
		d = cobra.ShellCompDirectiveNoFileComp
		if len(args) > 1 || len(args) == 1 && len(of) == 0 {
			return nil, d
		}
		t, err := q.from.url(cmd)
		if err != nil {
			return nil, d
		}

		ctx, cancel := context.WithTimeout(cmd.Context(), completeWithin)
		defer cancel()
		lists, queue := []listed{first}, ""
		if len(args) == 1 {
			lists, queue = of, args[0]
		}

		for _, list := range lists {
			for _, name := range list(ctx, t, queue) {
				if strings.HasPrefix(name, typed) && clean(name) == name {
					found = append(found, name)
				}
			}
		}
		return found, d
	}
}

func queueNames(ctx context.Context, t *target, _ string) (names []string) {
	doc, _ := fetch[admin.QueueList](ctx, t, reading(admin.QueuesPath))
	for _, q := range doc.Queues {
		names = append(names, q.Queue)
	}
	return names
}

func scheduleNames(ctx context.Context, t *target, _ string) (names []string) {
	doc, _ := fetch[admin.ScheduleList](ctx, t, reading(admin.SchedulesPath))
	for i := range doc.Schedules {
		names = append(names, doc.Schedules[i].Name)
	}
	return names
}

func failedIDs(ctx context.Context, t *target, queue string) (ids []string) {
	doc, _ := fetch[admin.FailedPage](ctx, t, onQueue(reading, queue, "failed").with("limit=50"))
	for _, j := range doc.Failed {
		ids = append(ids, j.ID)
	}
	return ids
}

func readyIDs(ctx context.Context, t *target, queue string) (ids []string) {
	doc, _ := fetch[admin.JobPage](ctx, t, onQueue(reading, queue, "jobs").with("limit=50"))
	for _, j := range doc.Jobs {
		ids = append(ids, j.ID)
	}
	return ids
}

// completeFlag offers these values for a flag, and no files.
func completeFlag(cmd *cobra.Command, flag string, values ...string) {
	// It fails only for a flag that does not exist.
	_ = cmd.RegisterFlagCompletionFunc(flag, cobra.FixedCompletions(values, cobra.ShellCompDirectiveNoFileComp))
}
