package api

import (
	"strings"
	"time"

	"pogod/server/history"
	"pogod/server/web/traffic"
)

// The operations that show jobs, processes and pages over time.
var (
	GetHistory = get[history.Plot](v1+"/history", Readers, Route{
		ID: "getHistory", Tag: "queues", Summary: "Get the history of all jobs, of a queue or of a name",
		Description: "It covers the whole cluster, and may be three seconds old. It leaves out the runs of schedules " +
			"that have a script, a command or a worker.",
		Query: []Parameter{
			inRange,
			text("queue", "Only the jobs of this queue."),
			text("name", "Only the jobs with this name, in all queues. queue is then ignored.").with("maxLength", 256),
			flag("unnamed", "Only the jobs that have no name. It needs queue, and cannot be combined with name."),
		},
		Relayed: true, Problems: []int{400},
	})
	GetHistoryByName = get[history.Table](v1+"/history/names", Readers, Route{
		ID: "getHistoryByName", Tag: "queues", Summary: "Add up the history for each name",
		Description: "Jobs without a name have a row for their queue. The answer may be six seconds old.",
		Query:       []Parameter{inRange, rowLimit},
		Relayed:     true, Problems: []int{400},
	})
	GetHistoryByQueue = get[history.Table](v1+"/history/queues", Readers, Route{
		ID: "getHistoryByQueue", Tag: "queues", Summary: "Add up the history for each queue",
		Description: "The answer may be six seconds old.",
		Query:       []Parameter{inRange, rowLimit},
		Relayed:     true, Problems: []int{400},
	})
	GetProcessHistory = get[history.ProcessPlots](v1+"/history/processes", Readers, Route{
		ID: "getProcessHistory", Tag: "node", Summary: "Get the processes of this node over time",
		Description: "The node counts the processes of each worker, of each pool and of the pages every second. It " +
			"keeps a history for at most 64 of these.",
		Query:   []Parameter{inRange},
		Relayed: true, Problems: []int{400},
	})
	GetPageHistory = get[PageHistory](v1+"/history/pages", Readers, Route{
		ID: "getPageHistory", Tag: "node", Summary: "Get the pages of the cluster over time",
		Description: "The node asks all members, and needs no leader. The answer is at most two seconds old.",
		Query:       []Parameter{inRange, byRoute},
		Relayed:     true, Problems: []int{400},
	})
	GetPages = get[traffic.PageList](v1+"/pages", Readers, Route{
		ID: "getPages", Tag: "node", Summary: "List the pages of the cluster by route, with their latest errors",
		Description: "The node asks all members, and needs no leader. The answer is at most two seconds old. A page " +
			"has failed if its status is 5xx, or if a crash or a fatal error has cut it off.",
		Query: []Parameter{
			text("since", `"reload" selects exactly the pages of the code that each node runs now. A duration such `+
				"as 2h, or a time, is rounded down to a step of the history, which keeps a week.").orElse("1h"),
			byRoute,
		},
		Relayed: true, Problems: []int{400},
	})
)

var (
	inRange = text("range", "An hour has 360 steps, a day 144 and a week 168.").
		oneOf("hour", "day", "week").orElse("hour")
	rowLimit = limit(
		"How many rows to return. A number above 200 counts as 200. The member other adds up the remaining rows.", 200)
	byRoute = text("route", "Only this route, with any method.").with("maxLength", 200)
)

// RecentPagesWithin is how far the overview and doctor look back for pages.
const RecentPagesWithin = 5 * time.Minute

// PageHistory is the answer of GetPageHistory.
type PageHistory struct {
	traffic.PagePlot
	Marks []history.Mark `json:"marks"` // of the node that answers
}

// Words for a past time, wherever one is asked for.
const (
	SinceReload         = "reload"          // the last reload or start of the node that answers
	SincePreviousReload = "previous-reload" // the one before: after a fix is deployed, the broken code began there
)

// ReloadWord returns SinceReload or SincePreviousReload if a text is one of them, and otherwise "".
func ReloadWord(text string) string {
	word := strings.ToLower(strings.TrimSpace(text))
	if word != SinceReload && word != SincePreviousReload {
		return ""
	}
	return word
}
