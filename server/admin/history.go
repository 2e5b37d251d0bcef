package admin

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"strings"

	"pogod/internal/command"
	"pogod/internal/typed"
	"pogod/server/watch/history"
)

// The paths of the history of jobs.
const (
	HistoryPath       = "/api/v1/history"
	HistoryNamesPath  = HistoryPath + "/names"
	HistoryQueuesPath = HistoryPath + "/queues"

	HistoryProcessesPath = HistoryPath + "/processes" // of the node that answers
)

// Recorded is the part of Service that knows the past.
type Recorded interface {
	// JobHistory returns what this node has recorded of the cluster's jobs.
	JobHistory() *history.History
}

func (s *Server) historyRoutes() []route {
	return []route{
		{"GET", HistoryPath, readers, statusTimeout, s.historyPlot},
		{"GET", HistoryNamesPath, readers, statusTimeout, s.historyTable((*history.History).Names)},
		{"GET", HistoryQueuesPath, readers, statusTimeout, s.historyTable((*history.History).Queues)},
		{"GET", HistoryProcessesPath, readers, statusTimeout, s.historyProcesses},
	}
}

func (s *Server) historyProcesses(c *call) (any, error) {
	var r history.Range
	if err := c.readRange(&r); err != nil {
		return nil, err
	}
	return c.encoded(s.service.JobHistory().Processes(r))
}

func (s *Server) historyPlot(c *call) (any, error) {
	aQueue := func(text string) (string, bool) {
		return text, text == "" || typed.CheckName(strings.TrimPrefix(text, command.RunQueues)) == nil
	}
	aName := func(text string) (string, bool) { return text, len(text) <= command.MaxName }

	var q history.Query
	err := cmp.Or(c.readRange(&q.Range), c.readBool("unnamed", &q.Unnamed),
		readOnce(c, "queue", "the name of a queue", &q.Queue, aQueue),
		readOnce(c, "name", fmt.Sprintf("the name of a job, of at most %d bytes", command.MaxName), &q.Name, aName))
	switch {
	case err != nil:
		return nil, err
	case q.Unnamed && (q.Queue == "" || q.Name != ""):
		return nil, badRequest("unnamed selects the jobs without a name in one queue: give queue, and no name")
	}
	return c.encoded(s.service.JobHistory().Plot(q))
}

func (s *Server) historyTable(table func(*history.History, history.Range, int) json.RawMessage) handler {
	return func(c *call) (any, error) {
		var r history.Range
		limit := uint64(history.MaxRows)
		if err := cmp.Or(c.readRange(&r), c.readLimit(&limit)); err != nil {
			return nil, err
		}
		return c.encoded(table(s.service.JobHistory(), r, int(min(limit, history.MaxRows))))
	}
}

func (c *call) readRange(to *history.Range) error {
	return readOnce(c, "range", "hour, day or week", to, func(text string) (history.Range, bool) {
		r, err := history.ParseRange(text)
		return r, err == nil
	})
}

// encoded answers JSON as it is, because write would parse it again. Only write can indent it.
func (c *call) encoded(doc json.RawMessage) (any, error) {
	if bytes.Contains(c.http.URI().QueryString(), []byte("pretty")) {
		return doc, nil
	}
	c.http.Success("application/json", doc)
	return nil, nil
}
