package node

import (
	"context"
	"crypto/rand"
	"errors"
	"time"

	"pogod/internal/numbered"
)

// webhookPusher pushes a hub's webhooks as the numbered calls of one client, so that the cluster keeps one answer for
// them all. Idempotency keys would stay for a day, and a dozen webhooks a second would fill their queue with them.
type webhookPusher struct {
	pushJob func(ctx context.Context, payload []byte) error

	call    numbered.Call
	inDoubt string // the key of the webhook whose last try may have taken effect; "": none
}

func newWebhookPusher(pushJob func(ctx context.Context, payload []byte) error) *webhookPusher {
	p := &webhookPusher{pushJob: pushJob}
	rand.Read(p.call.Client[:])
	return p
}

// push is wshub.Config.PushWebhook.
func (p *webhookPusher) push(ctx context.Context, key string, payload []byte) error {
	began := time.Now()
	if key != p.inDoubt {
		p.call = numbered.Call{Client: p.call.Client, Number: p.call.Number + 1}
	}

	err := p.pushJob(numbered.With(ctx, &p.call), payload)
	switch {
	case err == nil,
		p.call.IsDecided,                      // a repeat would only get the same refusal
		errors.Is(err, numbered.ErrForgotten): // twice is better than never
		p.inDoubt = ""
	case !p.call.IsRepeat():
		p.inDoubt = key
		p.call.Age = func() time.Duration { return time.Since(began) }
	}
	return err
}
