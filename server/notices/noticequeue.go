package notices

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"pogod/internal/webhook"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/search"
	"pogod/server/config"
	"pogod/server/subjects"
)

// Queues is the node's client of the queues.
type Queues interface {
	Stats(ctx context.Context, name string) ([]queue.Stats, error)
	List(ctx context.Context, name string, which search.Selection, after queue.Position, limit int) (
		[]*queue.Job, queue.Position, error)
	PushWith(ctx context.Context, name string, payload []byte, o client.PushOptions) (client.Pushed, error)
}

// entry is the payload of a job. It has neither URL nor secret, so a waiting job uses the current configuration.
type entry struct {
	Notice Notice        `json:"notice"`
	Ledger openIncidents `json:"ledger"`
}

// maxWaiting is how many notices may wait for their receiver. So fewer than the queue keeps can end after the newest.
const maxWaiting = config.KeptNotices

var (
	errBacklog = fmt.Errorf("%d notices wait in the queue %s for their receiver", maxWaiting, config.NoticeQueue)
	errMoving  = errors.New("the queue " + config.NoticeQueue + " changed while it was read")
)

// noticeQueue is the queue of notices at one moment.
type noticeQueue struct {
	gauges   queue.Gauges
	counters queue.Counters
	ledger   openIncidents // of the newest job
	waiting  []posted      // those that have not ended
}

type posted struct {
	Notice
	order uint64
}

// readTries is how often the queue is read before one gives up for now.
const readTries = 5

// readNoticeQueue returns the queue of notices, or last if it has not changed.
func readNoticeQueue(ctx context.Context, queues Queues, last *noticeQueue) (*noticeQueue, error) {
	// A job may change its state between two lists. Every such move shows in the figures.
	for range readTries {
		stats, err := queues.Stats(ctx, config.NoticeQueue)
		if err != nil {
			return nil, err
		}
		if last != nil && last.gauges == stats[0].Gauges && last.counters == stats[0].Counters {
			return last, nil
		}

		last = &noticeQueue{gauges: stats[0].Gauges, counters: stats[0].Counters}
		if err := last.list(ctx, queues); err != nil {
			return nil, err
		}
	}
	return nil, errMoving
}

func (q *noticeQueue) list(ctx context.Context, queues Queues) error {
	if q.counters.Enqueued == 0 {
		return nil
	}

	var newest uint64
	states := []queue.JobState{queue.IsReady, queue.IsDelayed, queue.IsReserved, queue.IsFailed, queue.IsCompleted}
	for _, state := range states {
		which := search.Selection{State: state}
		jobs, _, err := queues.List(ctx, config.NoticeQueue, which, queue.Position{}, maxWaiting)
		if err != nil {
			return err
		}
		for _, job := range jobs {
			e, err := decode(job.Payload)
			if err != nil {
				continue // somebody else has pushed it
			}
			order := job.FirstID().Seq // a failed notice that is retried does not become the newest
			if order > newest {
				newest, q.ledger = order, e.Ledger
			}
			if state != queue.IsFailed && state != queue.IsCompleted {
				q.waiting = append(q.waiting, posted{e.Notice, order})
			}
		}
	}
	return nil
}

func decode(payload []byte) (e entry, err error) {
	if json.Unmarshal(payload, &e) != nil || e.Notice.ID == "" {
		return e, errors.New("the job is no notice")
	}
	return e, nil
}

// push adds a notice, unless another was added since the queue was read. Then added is false.
func (q *noticeQueue) push(ctx context.Context, queues Queues, e entry) (added bool, err error) {
	if q.gauges.Ready+q.gauges.Delayed+q.gauges.Reserved >= maxWaiting {
		return false, errBacklog
	}

	options := webhook.Options()
	options.IdempotencyKey = fmt.Sprint("after ", q.counters.Enqueued)
	options.Backoff = []time.Duration{time.Second, 2 * time.Second, 10 * time.Second, time.Minute} // people wait for it
	pushed, err := queues.PushWith(ctx, config.NoticeQueue, encode(e), client.PushOptions{Options: options})
	return err == nil && !pushed.Duplicate, err
}

// overtakes reports whether an earlier notice with the same topic has not been posted yet.
func (q *noticeQueue) overtakes(n Notice, kind *subjects.Kind) bool {
	for _, own := range q.waiting {
		if own.ID != n.ID || own.State != n.State {
			continue
		}
		for _, other := range q.waiting {
			if other.isOf(kind, n.Subject) && other.order < own.order {
				return true
			}
		}
	}
	return false
}

// encode leaves <, > and & as they are. Escaped, they would take six bytes each.
func encode(v any) []byte {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	_ = e.Encode(v) // of strings, and times that a cluster has had
	return bytes.TrimSpace(b.Bytes())
}
