package queues

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"pogod/server/api"
	"pogod/server/call"
)

// queuePage says which queues a list has.
type queuePage struct {
	match, order  string
	offset, limit uint64 // limit 0: all
}

// queueList lists the queues, whole or by pages.
func (s *subject) queueList(c *call.Call) (call.JSON[api.QueueList], error) {
	var p queuePage
	var name string
	anyName := func(text string) (string, bool) { return text, true }
	anOrder := func(text string) (string, bool) {
		return text, text == "name" || text == "configured" || text == "load" || text == "wait"
	}
	aLimit := func(text string) (uint64, bool) {
		n, ok := call.UpTo(call.MaxPage)(text)
		return n, ok || text == "0"
	}
	err := cmp.Or(call.ReadOnce(c, "order", "name, configured, load or wait", &p.order, anOrder),
		call.ReadOnce(c, "queue", "the name of a queue", &name, anyName),
		call.ReadOnce(c, "limit", fmt.Sprintf("a number from 1 to %d, or 0 for all", call.MaxPage), &p.limit, aLimit),
		call.ReadMatch(c, &p.match), call.ReadOffset(c, &p.offset))
	if err != nil {
		return nil, err
	}

	// Programs ask for whole lists, and must see their own pushes in them.
	var all []api.Queue
	switch {
	case p.order == "configured" || name != "":
		all, err = s.Status.QueuesAsConfigured(c.Ctx, name)
	case p.limit == 0:
		all, err = s.Status.Queues(c.Ctx)
	default:
		return s.sharedQueuePage(c, p)
	}

	ordered := pointers(all)
	switch p.order {
	case "load":
		slices.SortFunc(ordered, byLoad)
	case "wait":
		slices.SortFunc(ordered, byWait)
	}
	return call.Encode(p.of(ordered, s.Ready() == nil), call.Refused("the queues", err))
}

func (s *subject) sharedQueuePage(c *call.Call, p queuePage) (call.JSON[api.QueueList], error) {
	seen, err := s.seenQueues(c.Ctx)
	if err != nil {
		return nil, err
	}
	which := call.View{Search: fmt.Sprintf("%#v", p), Version: seen.reading}
	return call.Show(c, s.Views, which, func() (api.QueueList, time.Duration, error) {
		all := seen.byName
		switch p.order {
		case "load":
			all = seen.byLoad()
		case "wait":
			all = seen.byWait()
		}
		return p.of(all, s.Ready() == nil), call.FreshFor, nil
	})
}

// of cuts the page out of all queues, which are in its order.
func (p queuePage) of(all []*api.Queue, ready bool) api.QueueList {
	doc := api.QueueList{Queues: []api.Queue{}, Ready: ready}
	var total uint64
	for _, q := range all {
		if p.match != "" && !strings.Contains(strings.ToLower(q.Queue), p.match) {
			continue
		}
		if total >= p.offset && (p.limit == 0 || total < p.offset+p.limit) {
			doc.Queues = append(doc.Queues, *q)
		}
		total++
	}

	if p.limit > 0 || p.offset > 0 || p.match != "" {
		doc.Total = &total
	}
	return doc
}

// byLoad puts first the queues with the most jobs that have failed, wait or run.
func byLoad(a, b *api.Queue) int {
	load := func(q *api.Queue) uint64 { return q.Failed + q.Pending + q.Delayed + q.Reserved }
	if load(a) == load(b) {
		return strings.Compare(a.Queue, b.Queue)
	}
	return cmp.Compare(load(b), load(a))
}

// byWait puts first the queues whose next job has waited longest. A paused queue waits on purpose, so it comes after
// the others that have a wait.
func byWait(a, b *api.Queue) int {
	since := func(q *api.Queue) int64 {
		switch {
		case q.WaitingSince == nil:
			return math.MaxInt64
		case q.Paused:
			return math.MaxInt64 - 1
		}
		return q.WaitingSince.UnixMilli()
	}
	if since(a) == since(b) {
		return byLoad(a, b)
	}
	return cmp.Compare(since(a), since(b))
}

func pointers(all []api.Queue) []*api.Queue {
	to := make([]*api.Queue, len(all))
	for i := range all {
		to[i] = &all[i]
	}
	return to
}
