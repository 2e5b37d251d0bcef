package handlers

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strings"

	"pogod/internal/command"
	"pogod/internal/typed"
	"pogod/server/admin/call"
	"pogod/server/api"
	"pogod/server/watch/history"
)

// timelines shows what this node has recorded of jobs and processes.
type timelines struct {
	history *history.History
}

func (h timelines) handlers() []call.Handler {
	return []call.Handler{
		call.Encoded(api.GetHistory, h.historyPlot),
		call.Encoded(api.GetHistoryByName, historyTable(h.history.Names)),
		call.Encoded(api.GetHistoryByQueue, historyTable(h.history.Queues)),
		call.Encoded(api.GetProcessHistory, h.historyProcesses),
	}
}

func (h timelines) historyPlot(c *call.Call) (call.JSON[history.Plot], error) {
	aQueue := func(text string) (string, bool) {
		return text, text == "" || typed.CheckName(strings.TrimPrefix(text, command.RunQueues)) == nil
	}
	aName := func(text string) (string, bool) { return text, len(text) <= command.MaxName }

	var q history.Query
	err := cmp.Or(readRange(c, &q.Range), c.ReadBool("unnamed", &q.Unnamed),
		call.ReadOnce(c, "queue", "the name of a queue", &q.Queue, aQueue),
		call.ReadOnce(c, "name", fmt.Sprintf("the name of a job, of at most %d bytes", command.MaxName),
			&q.Name, aName))
	switch {
	case err != nil:
		return nil, err
	case q.Unnamed && (q.Queue == "" || q.Name != ""):
		return nil, call.BadRequest("unnamed selects the jobs without a name in one queue: give queue, and no name")
	}
	return []byte(h.history.Plot(q)), nil
}

func historyTable(table func(history.Range, int) json.RawMessage) func(*call.Call) (call.JSON[history.Table], error) {
	return func(c *call.Call) (call.JSON[history.Table], error) {
		var r history.Range
		limit := uint64(history.MaxRows)
		if err := cmp.Or(readRange(c, &r), readLimit(c, &limit)); err != nil {
			return nil, err
		}
		return []byte(table(r, int(min(limit, history.MaxRows)))), nil
	}
}

func (h timelines) historyProcesses(c *call.Call) (call.JSON[history.ProcessPlots], error) {
	var r history.Range
	if err := readRange(c, &r); err != nil {
		return nil, err
	}
	return []byte(h.history.Processes(r)), nil
}

func readRange(c *call.Call, to *history.Range) error {
	return call.ReadOnce(c, "range", "hour, day or week", to, func(text string) (history.Range, bool) {
		r, err := history.ParseRange(text)
		return r, err == nil
	})
}
