package queuecmd

import (
	"context"

	"pogod/internal/lists"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/remote"
)

// The arguments of the commands, and what a shell offers for them.
var (
	queueArg    = ask.Arg{Name: "a queue", Offers: []ask.Lister{queueNames}}
	receiverArg = ask.Arg{Name: "the id of the job", Offers: []ask.Lister{awaitingIDs}}
	signalArg   = ask.Arg{Name: "the name of a signal", Offers: []ask.Lister{awaitedSignals}}
	valueArg    = ask.Arg{Name: "a value"}

	takesFailedJob  = queueAnd("the id of a failed job", failedIDs)
	takesAnyJob     = queueAnd("the id of a job", jobIDs("limit=50"), failedIDs)
	takesRunningJob = queueAnd("the id of a running job", jobIDs("state=reserved&limit=50"))
	takesDelayedJob = queueAnd("the id of a delayed job")
	takesEndedJob   = queueAnd("the id of a completed or stopped job")
	takesPayload    = []ask.Arg{queueArg, {Name: "a payload", MayBeEmpty: true}}
)

func queueAnd(name string, offers ...ask.Lister) []ask.Arg {
	return []ask.Arg{queueArg, {Name: name, Offers: offers}}
}

// jobIDs offers the jobs that a query lists.
func jobIDs(query string) ask.Lister {
	return func(ctx context.Context, t *remote.Target, args []string) []string {
		doc, _ := remote.Fetch(ctx, t, onQueue(api.ListJobs, args[0]).With(query))
		return lists.Map(doc.Jobs, func(j api.ListedJob) string { return j.ID })
	}
}

func queueNames(ctx context.Context, t *remote.Target, _ []string) []string {
	doc, _ := remote.Fetch(ctx, t, remote.To(api.ListQueues))
	return lists.Map(doc.Queues, func(q api.Queue) string { return q.Queue })
}

func failedIDs(ctx context.Context, t *remote.Target, args []string) []string {
	doc, _ := remote.Fetch(ctx, t, onQueue(api.ListFailed, args[0]).With("limit=50"))
	return lists.Map(doc.Failed, func(j api.FailedJob) string { return j.ID })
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
