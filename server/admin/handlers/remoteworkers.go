package handlers

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"pogod/queue"
	"pogod/server/admin/call"
	"pogod/server/api"
)

// remoteWorkers lists the workers that take jobs over HTTP.
type remoteWorkers struct {
	views  Views
	shared *Shared
}

func (h remoteWorkers) handlers() []call.Handler {
	return []call.Handler{call.Encoded(api.ListRemoteWorkers, h.list)}
}

func (h remoteWorkers) list(c *call.Call) (call.JSON[api.RemoteWorkerList], error) {
	p, err := readWorkerPage(c)
	if err != nil {
		return nil, err
	}

	which := view{fmt.Sprintf("%#v", p), h.shared.changes.Load()}
	return show(c, h.shared, which, func() (api.RemoteWorkerList, time.Duration, error) {
		all, err := h.views.RemoteWorkers(c.Ctx)
		if err != nil {
			return api.RemoteWorkerList{}, 0, err
		}
		return p.of(all), freshFor, nil
	})
}

// workerPage says which remote workers or supervisors a caller wants.
type workerPage struct {
	queue, match  string
	offset, limit uint64
}

func readWorkerPage(c *call.Call) (workerPage, error) {
	p := workerPage{limit: 100}
	err := cmp.Or(checkParameters(c.Parameters(), []string{"queue", "match", "limit", "offset"}),
		c.ReadText("queue", &p.queue), readMatch(c, &p.match), readOffset(c, &p.offset),
		call.ReadOnce(c, "limit", fmt.Sprintf("a number from 1 to %d", maxPage), &p.limit, upTo(maxPage)))
	return p, err
}

func (p workerPage) of(all *api.RemoteWorkerList) api.RemoteWorkerList {
	chosen := api.RemoteWorkerList{Incomplete: all.Incomplete}
	for _, w := range all.Workers {
		serves := p.queue == "" || queue.PlaceIn(w.Queues, p.queue) >= 0
		if serves && strings.Contains(strings.ToLower(w.Name), p.match) {
			chosen.Add(w)
		}
	}
	return chosen.Page(int(p.offset), int(p.limit))
}
