package queues

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strings"

	"pogod/internal/command"
	"pogod/internal/parse"
	"pogod/server/call"
	"pogod/server/history"
)

// historyPlot shows what this node has recorded of jobs.
func (s *subject) historyPlot(c *call.Call) (call.JSON[history.Plot], error) {
	aQueue := func(text string) (string, bool) {
		return text, text == "" || parse.CheckName(strings.TrimPrefix(text, command.RunQueues)) == nil
	}
	aName := func(text string) (string, bool) { return text, len(text) <= command.MaxName }

	var q history.Query
	err := cmp.Or(call.ReadRange(c, &q.Range), c.ReadBool("unnamed", &q.Unnamed),
		call.ReadOnce(c, "queue", "the name of a queue", &q.Queue, aQueue),
		call.ReadOnce(c, "name", fmt.Sprintf("the name of a job, of at most %d bytes", command.MaxName),
			&q.Name, aName))
	switch {
	case err != nil:
		return nil, err
	case q.Unnamed && (q.Queue == "" || q.Name != ""):
		return nil, call.BadRequest("unnamed selects the jobs without a name in one queue: give queue, and no name")
	}
	return []byte(s.History.Plot(q)), nil
}

func historyTable(table func(history.Range, int) json.RawMessage) func(*call.Call) (call.JSON[history.Table], error) {
	return func(c *call.Call) (call.JSON[history.Table], error) {
		var r history.Range
		limit := uint64(history.MaxRows)
		if err := cmp.Or(call.ReadRange(c, &r), call.ReadLimit(c, &limit)); err != nil {
			return nil, err
		}
		return []byte(table(r, int(min(limit, history.MaxRows)))), nil
	}
}
