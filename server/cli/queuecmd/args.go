package queuecmd

import (
	"context"

	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/remote"
)

// The arguments of the commands, and what a shell offers for them.
var (
	queueArg      = ask.Arg{Name: "a queue", Offers: []ask.Lister{queueNames}}
	failedJobArg  = ask.Arg{Name: "the id of a failed job", Offers: []ask.Lister{failedIDs}}
	anyJobArg     = ask.Arg{Name: "the id of a job", Offers: []ask.Lister{jobIDs("limit=50"), failedIDs}}
	runningJobArg = ask.Arg{Name: "the id of a running job", Offers: []ask.Lister{jobIDs("state=reserved&limit=50")}}
	delayedJobArg = ask.Arg{Name: "the id of a delayed job"}
	rerunArg      = ask.Arg{Name: "the id of a completed or stopped job"}
	receiverArg   = ask.Arg{Name: "the id of the job", Offers: []ask.Lister{awaitingIDs}}
	signalArg     = ask.Arg{Name: "the name of a signal", Offers: []ask.Lister{awaitedSignals}}
	valueArg      = ask.Arg{Name: "a value"}
	payloadArg    = ask.Arg{Name: "a payload", MayBeEmpty: true}
)

// jobIDs offers the jobs that a query lists.
func jobIDs(query string) ask.Lister {
	return func(ctx context.Context, t *remote.Target, args []string) (ids []string) {
		doc, _ := remote.Fetch(ctx, t, onQueue(api.ListJobs, args[0]).With(query))
		for _, j := range doc.Jobs {
			ids = append(ids, j.ID)
		}
		return ids
	}
}

func queueNames(ctx context.Context, t *remote.Target, _ []string) (names []string) {
	doc, _ := remote.Fetch(ctx, t, remote.To(api.ListQueues))
	for _, q := range doc.Queues {
		names = append(names, q.Queue)
	}
	return names
}

func failedIDs(ctx context.Context, t *remote.Target, args []string) (ids []string) {
	doc, _ := remote.Fetch(ctx, t, onQueue(api.ListFailed, args[0]).With("limit=50"))
	for _, j := range doc.Failed {
		ids = append(ids, j.ID)
	}
	return ids
}

// awaitingIDs offers the jobs that wait for a signal, among the delayed jobs that are due first.
func awaitingIDs(ctx context.Context, t *remote.Target, args []string) (ids []string) {
	doc, _ := remote.Fetch(ctx, t, onQueue(api.ListJobs, args[0]).With("state=delayed&limit=200"))
	for _, j := range doc.Jobs {
		if awaitsSignal(j.Awaits) {
			ids = append(ids, j.ID)
		}
	}
	return ids
}

func awaitedSignals(ctx context.Context, t *remote.Target, args []string) []string {
	j, _ := remote.Fetch(ctx, t, remote.To(api.GetJob, args[0], args[1]))
	if !awaitsSignal(j.Awaits) {
		return nil
	}
	return []string{j.Awaits.Name}
}
