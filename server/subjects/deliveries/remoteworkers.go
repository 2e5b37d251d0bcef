package deliveries

import (
	"fmt"
	"strings"
	"time"

	"pogod/queue"
	"pogod/server/api"
	"pogod/server/call"
)

// listWorkers lists the workers that take jobs over HTTP.
func (s *subject) listWorkers(c *call.Call) (call.JSON[api.RemoteWorkerList], error) {
	p, err := call.ReadWorkerPage(c)
	if err != nil {
		return nil, err
	}

	which := call.View{Search: fmt.Sprintf("%#v", p), Version: s.Views.Changes()}
	return call.Show(c, s.Views, which, func() (api.RemoteWorkerList, time.Duration, error) {
		all, err := s.remoteWorkers(c.Ctx)
		if err != nil {
			return api.RemoteWorkerList{}, 0, err
		}
		return pageOf(p, all), call.FreshFor, nil
	})
}

func pageOf(p call.WorkerPage, all *api.RemoteWorkerList) api.RemoteWorkerList {
	chosen := api.RemoteWorkerList{Incomplete: all.Incomplete}
	for _, w := range all.Workers {
		serves := p.Queue == "" || queue.PlaceIn(w.Queues, p.Queue) >= 0
		if serves && strings.Contains(strings.ToLower(w.Name), p.Match) {
			chosen.Add(w)
		}
	}
	return chosen.Page(int(p.Offset), int(p.Limit))
}
