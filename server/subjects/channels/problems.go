package channels

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"pogod/internal/lists"
	"pogod/queue"
	"pogod/queue/search"
	"pogod/server/config"
	"pogod/server/subjects"
)

var (
	appsDiffer = &subjects.Kind{Name: "apps_differ", Over: "the connected nodes have the same WebSocket apps again"}
	retried    = &subjects.Kind{
		Name: "webhooks_retried", About: "webhooks", View: "queue?name=" + config.WebhookQueue, IsShared: true,
	}
)

// Queues has the webhooks that wait. *client.Client implements it.
type Queues interface {
	Seen(name string) ([]queue.Stats, error)
	List(ctx context.Context, name string, which search.Selection, after queue.Position, limit int) (
		[]*queue.Job, queue.Position, error)
}

func (s *subject) problems() []subjects.Problem {
	all := slices.Clone(s.webhooks.Get())
	if s.Differences == nil {
		return all
	}

	if differences := s.Differences(); len(differences) > 0 {
		all = append(all, subjects.Problem{
			Kind: appsDiffer,
			Text: fmt.Sprintf("this node's WebSocket apps differ from other nodes' (%s): events or webhooks "+
				"may be lost, and clients refused", strings.Join(lists.Named(differences), "; ")),
			Advice: "give all nodes the same [[websocket.app]], and restart the nodes that you change",
		})
	}
	return all
}

// checkWebhooks finds those that are being retried. Their queue knows that, whichever node has tried them.
func (s *subject) checkWebhooks(ctx context.Context, _ time.Time) {
	var found []subjects.Problem
	defer func() { s.webhooks.Set(found) }()

	stats, err := s.Queues.Seen(config.WebhookQueue)
	if err != nil {
		return
	}
	g := stats[0].Gauges
	waiting := g.Delayed + g.Reserved + g.Ready
	if waiting == 0 {
		return
	}

	if why := s.lastRefusal(ctx); why != "" || g.Delayed > 0 { // only a failed attempt delays a webhook
		found = []subjects.Problem{{
			Kind: retried, Detail: why,
			Text: fmt.Sprintf("a receiver is down or refuses webhooks, and %d wait in the queue %s",
				waiting, config.WebhookQueue),
			Advice: "start or fix the receiver, or correct webhook_url; webhooks are retried for three days",
		}}
	}
}

// lastRefusal says why a waiting webhook was not delivered. It returns "" if none has failed.
func (s *subject) lastRefusal(ctx context.Context) string {
	for _, state := range []queue.JobState{queue.IsDelayed, queue.IsReserved, queue.IsReady} {
		jobs, _, _ := s.Queues.List(ctx, config.WebhookQueue, search.Selection{State: state}, queue.Position{}, 10)
		for _, job := range jobs {
			if job.Reason != "" {
				return job.Reason
			}
		}
	}
	return ""
}
