package admin

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
)

// QueueList is the answer of QueuesPath.
type QueueList struct {
	Queues []Queue `json:"queues"` // sorted by name, unless the request asks for another order
	Ready  bool    `json:"ready"`  // the node is

	// Total counts those that match, on all pages. A whole list has none: it is the document of pogo_queue_status.
	Total *uint64 `json:"total,omitempty"`
}

// maxMatch bounds the text that names are searched for, in bytes.
const maxMatch = 256

// readMatch reads a part of a name, in any case. It returns it in lower case.
func (c *call) readMatch(to *string) error {
	parse := func(text string) (string, bool) {
		return strings.ToLower(strings.TrimSpace(text)), len(text) <= maxMatch
	}
	return readOnce(c, "match", fmt.Sprintf("a part of a name, of at most %d bytes", maxMatch), to, parse)
}

// queuePage says which queues a list has.
type queuePage struct {
	match, order  string
	offset, limit uint64 // limit 0: all
}

func (s *Server) queueList(c *call) (any, error) {
	var p queuePage
	var name string
	anyName := func(text string) (string, bool) { return text, true }
	anOrder := func(text string) (string, bool) {
		return text, text == "name" || text == "configured" || text == "load"
	}
	anOffset := func(text string) (uint64, bool) {
		n, err := strconv.ParseUint(text, 10, 31)
		return n, err == nil
	}
	aLimit := func(text string) (uint64, bool) {
		n, ok := upTo(maxPage)(text)
		return n, ok || text == "0"
	}
	err := cmp.Or(readOnce(c, "order", "name, configured or load", &p.order, anOrder),
		readOnce(c, "queue", "the name of a queue", &name, anyName),
		readOnce(c, "limit", fmt.Sprintf("a number from 1 to %d, or 0 for all", maxPage), &p.limit, aLimit),
		c.readMatch(&p.match), readOnce(c, "offset", "a number from 0 on", &p.offset, anOffset))
	if err != nil {
		return nil, err
	}

	// Programs ask for whole lists, and must see their own pushes in them.
	var all []Queue
	switch {
	case p.order == "configured" || name != "":
		all, err = s.service.QueuesAsConfigured(c.ctx, name)
	case p.limit == 0:
		all, err = s.service.Queues(c.ctx)
	default:
		return s.sharedQueuePage(c, p)
	}

	ordered := pointers(all)
	if p.order == "load" {
		slices.SortFunc(ordered, byLoad)
	}
	return p.of(ordered, s.src.Ready() == nil), refused("the queues", err)
}

func (s *Server) sharedQueuePage(c *call, p queuePage) (any, error) {
	seen, err := s.seenQueues(c.ctx)
	if err != nil {
		return nil, err
	}
	return s.show(c, view{fmt.Sprintf("%#v", p), seen.reading, func() (any, time.Duration, error) {
		all := seen.byName
		if p.order == "load" {
			all = seen.byLoad()
		}
		return p.of(all, s.src.Ready() == nil), freshFor, nil
	}})
}

// of cuts the page out of all queues, which are in its order.
func (p queuePage) of(all []*Queue, ready bool) QueueList {
	doc := QueueList{Queues: []Queue{}, Ready: ready}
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
func byLoad(a, b *Queue) int {
	load := func(q *Queue) uint64 { return q.Failed + q.Pending + q.Delayed + q.Reserved }
	if load(a) == load(b) {
		return strings.Compare(a.Queue, b.Queue)
	}
	return cmp.Compare(load(b), load(a))
}

func pointers(all []Queue) []*Queue {
	to := make([]*Queue, len(all))
	for i := range all {
		to[i] = &all[i]
	}
	return to
}

// seenQueues is one reading of all queues, from which several views are made. Nobody changes it.
type seenQueues struct {
	reading uint64 // later ones have higher numbers
	all     []Queue
	byName  []*Queue
	byLoad  func() []*Queue
}

// costlyQueues is the number beyond which a reading takes milliseconds, and serves twice as long.
const costlyQueues = 1000

func (s *Server) seenQueues(ctx context.Context) (*seenQueues, error) {
	shared := s.service.Shared()
	seen, err := shared.queues.Get(ctx, struct{}{}, changes.Load(), func() (*seenQueues, time.Duration, error) {
		all, err := s.service.QueuesSeen(ctx)
		seen := &seenQueues{reading: shared.readings.Add(1), all: all, byName: pointers(all)}
		seen.byLoad = sync.OnceValue(func() []*Queue { return slices.SortedFunc(slices.Values(seen.byName), byLoad) })
		if len(all) > costlyQueues {
			return seen, 2 * freshFor, err
		}
		return seen, freshFor, err
	})
	return seen, refused("the queues", err)
}
