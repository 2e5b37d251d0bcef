package wshub

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"slices"
	"sync"
	"time"

	"pogod/internal/wake"
	receiver "pogod/internal/webhook"
)

// The events of webhooks, as Pusher names them.
const (
	hookOccupied      = "channel_occupied"
	hookVacated       = "channel_vacated"
	hookMemberAdded   = "member_added"
	hookMemberRemoved = "member_removed"
	hookClientEvent   = "client_event"
	hookCacheMiss     = "cache_miss"
	hookCount         = "subscription_count"
)

const (
	// hookGather is how long events gather for one webhook, and hookBytes about how many bytes it has at most.
	hookGather = 100 * time.Millisecond
	hookBytes  = 64 << 10
	// hookSpan is how much later than its time_ms an event may join a webhook that still waits for the queue.
	hookSpan = time.Second
)

type hookEvent struct {
	Name     string  `json:"name"`
	Channel  string  `json:"channel"`
	User     string  `json:"user_id,omitempty"`
	Event    string  `json:"event,omitempty"`
	Data     *string `json:"data,omitempty"`
	SocketID string  `json:"socket_id,omitempty"`
	Count    int     `json:"subscription_count,omitempty"`
}

// webhook is the body of a request.
type webhook struct {
	Time   int64             `json:"time_ms"`
	Events []json.RawMessage `json:"events"`
	app    *LiveApp
	size   int
}

// hookJob is the payload of a job. It has neither URL nor secret, so a waiting job uses the current configuration.
type hookJob struct {
	App  string          `json:"app"`
	Body json.RawMessage `json:"body"`
}

// webhooks gathers events and pushes them to the durable queue.
type webhooks struct {
	hub  *Hub
	wake chan struct{} // holds one signal: there is something to push
	stop context.CancelFunc

	mu       sync.Mutex            // guards the rest; only a tally's lock is taken under it
	unpushed []*webhook            // oldest first
	open     map[*LiveApp]*webhook // the unpushed webhooks that still accept events
	size     int                   // of all that are not in the queue; beyond a quarter of the budget events are lost
	lost     uint64
}

func startWebhooks(h *Hub) *webhooks {
	ctx, stop := context.WithCancel(context.Background())
	w := &webhooks{hub: h, wake: make(chan struct{}, 1), stop: stop, open: map[*LiveApp]*webhook{}}
	if h.cfg.PushWebhook != nil {
		h.running.Go(func() { w.pushAll(ctx) }) // ended by stop
	}
	return w
}

func (a *App) reports(event string) bool {
	return a.WebhookURL != "" && slices.Contains(a.WebhookEvents, event)
}

// report adds an event to the application's next webhook, if the application asks for such events.
func (w *webhooks) report(a *LiveApp, e hookEvent) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.enqueue(a, e, Report{})
}

// enqueue is report for an event that the receiver must sort after an earlier report, whatever the clocks say. It
// returns the event's stamp. The caller holds mu.
func (w *webhooks) enqueue(a *LiveApp, e hookEvent, earlier Report) Stamp {
	now := w.hub.cfg.Clock.Now().UnixMilli()
	at := max(now, earlier.millis()+1)
	if !a.reports(e.Name) {
		return stampAt(at, 0)
	}
	if int64(w.size) > w.hub.cfg.MaxPendingBytes/4 {
		w.lost++
		a.Reached(limitWebhooks, e.Channel)
		return stampAt(at, 0)
	}

	hook := w.open[a]
	if hook == nil || !hook.accepts(now) || !earlier.precedes(hook) {
		hook = &webhook{Time: at, app: a}
		w.open[a], w.unpushed = hook, append(w.unpushed, hook)
	}

	s := hook.nextStamp()
	text, _ := json.Marshal(e) // of strings and a number
	hook.Events = append(hook.Events, text)
	hook.size += len(text)
	w.size += len(text)
	wake.Signal(w.wake)
	return s
}

// accepts reports whether the webhook has room, and about the time of an event that happens now.
func (h *webhook) accepts(now int64) bool {
	return h.size < hookBytes && h.Time <= now && now-h.Time < hookSpan.Milliseconds()
}

func (w *webhooks) pushAll(ctx context.Context) {
	for wake.Wait(ctx, w.wake) {
		wake.Wait(ctx, time.After(hookGather))

		w.mu.Lock()
		hooks := w.unpushed
		w.unpushed = nil
		clear(w.open)
		w.mu.Unlock()

		for _, hook := range hooks {
			w.push(ctx, hook)
		}
	}
}

// push tries until the queue has the webhook, or ctx ends.
func (w *webhooks) push(ctx context.Context, hook *webhook) {
	body, _ := json.Marshal(hook) // of JSON
	job, _ := json.Marshal(hookJob{hook.app.ID, body})

	for key, tries := rand.Text(), 0; ; tries++ {
		err := w.hub.cfg.PushWebhook(ctx, key, job)
		if err == nil {
			break
		}
		if tries%60 == 0 {
			w.hub.cfg.Log.Warn("websocket: cannot push webhooks to the queue; they wait in memory", "error", err)
		}
		if !wake.Wait(ctx, time.After(time.Second)) {
			return
		}
	}

	w.mu.Lock()
	defer w.mu.Unlock()
	w.size -= hook.size
}

// flush waits up to two seconds until all webhooks are in the queue.
func (w *webhooks) flush() {
	Await(2*time.Second, func() bool {
		w.mu.Lock()
		defer w.mu.Unlock()
		return w.size == 0
	})
}

// PostWebhook posts a payload that Config.PushWebhook got on any node, with Pusher's signature. It returns an error
// unless the receiver answers 2xx.
func (h *Hub) PostWebhook(ctx context.Context, payload []byte) error {
	var job hookJob
	if err := json.Unmarshal(payload, &job); err != nil {
		return fmt.Errorf("the job is no webhook: %w", err)
	}
	a := h.apps[job.App]
	if a == nil || a.WebhookURL == "" {
		return fmt.Errorf("the application %q has no webhook_url on this node", clip(job.App))
	}

	header := map[string]string{"X-Pusher-Key": a.Key, "X-Pusher-Signature": a.mac(string(job.Body))}
	return receiver.Post(ctx, a.WebhookURL, job.Body, header)
}
