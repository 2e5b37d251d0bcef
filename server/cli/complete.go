package cli

import (
	"context"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"pogod/server/api"
)

// completeWithin is how long a shell waits for names. If no node answers in time, nothing is
// offered.
const completeWithin = 300 * time.Millisecond

// listed returns the names that a node has for the argument after args. After an error there is nothing to offer.
type listed func(ctx context.Context, t *target, args []string) []string

// offered says what is offered for each kind of argument.
var offered = map[string][]listed{
	queueArg: {queueNames}, scheduleArg: {scheduleNames}, jobArg: {failedIDs}, anyJobArg: {readyIDs, failedIDs},
	lockArg: {lockNames}, runningJobArg: {reservedIDs}, receiverArg: {awaitingIDs}, signalArg: {awaitedSignals},
	outboxArg: {outboxNames},
}

// completes offers the node's names and ids as completions. what names the command's arguments.
func (q *question) completes(what []string) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, typed string) (found []string, d cobra.ShellCompDirective) {
		d = cobra.ShellCompDirectiveNoFileComp
		if len(args) >= len(what) {
			return nil, d
		}
		t, err := q.from.url(cmd)
		if err != nil {
			return nil, d
		}

		ctx, cancel := context.WithTimeout(cmd.Context(), completeWithin)
		defer cancel()
		for _, list := range offered[what[len(args)]] {
			for _, name := range list(ctx, t, args) {
				if strings.HasPrefix(name, typed) && clean(name) == name {
					found = append(found, name)
				}
			}
		}
		return found, d
	}
}

func queueNames(ctx context.Context, t *target, _ []string) (names []string) {
	doc, _ := fetch(ctx, t, To(api.ListQueues))
	for _, q := range doc.Queues {
		names = append(names, q.Queue)
	}
	return names
}

func scheduleNames(ctx context.Context, t *target, _ []string) (names []string) {
	doc, _ := fetch(ctx, t, To(api.ListSchedules))
	for i := range doc.Schedules {
		names = append(names, doc.Schedules[i].Name)
	}
	return names
}

func lockNames(ctx context.Context, t *target, _ []string) (names []string) {
	doc, _ := fetch(ctx, t, To(api.ListLocks).With("limit=1000"))
	for _, l := range doc.Locks {
		names = append(names, l.Name)
	}
	return names
}

func failedIDs(ctx context.Context, t *target, args []string) (ids []string) {
	doc, _ := fetch(ctx, t, onQueue(api.ListFailed, args[0]).With("limit=50"))
	for _, j := range doc.Failed {
		ids = append(ids, j.ID)
	}
	return ids
}

func readyIDs(ctx context.Context, t *target, args []string) (ids []string) {
	doc, _ := fetch(ctx, t, onQueue(api.ListJobs, args[0]).With("limit=50"))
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
