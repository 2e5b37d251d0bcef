package doctor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"time"

	"pogod/server/api"
	"pogod/server/config"
)

const (
	// connectWithin is how long a receiver of webhooks has to accept a connection.
	connectWithin = 3 * time.Second
	mendReceiver  = "start or fix the receiver, or correct webhook_url; webhooks are retried for three days"
)

// receivers connects to the receivers of webhooks, so that one that is down shows before a webhook fails.
func (p *patient) receivers(ctx context.Context) {
	tried := map[string]bool{}
	for _, a := range p.cfg.Websocket.Apps {
		address := directAddress(a.WebhookURL)
		if address == "" || a.Disabled || tried[address] {
			continue
		}
		tried[address] = true

		c, err := (&net.Dialer{Timeout: connectWithin}).DialContext(ctx, "tcp", address)
		if err != nil {
			p.warn("webhooks", mendReceiver, "the receiver at %s is down: %v", address, cmp.Or(errors.Unwrap(err), err))
			continue
		}
		_ = c.Close() // nothing was sent
		p.ok("webhooks", "the receiver at %s accepts connections", address)
	}
}

// directAddress returns the host and port of a URL, or "" if it has none or is reached through a proxy.
func directAddress(text string) string {
	u, err := url.Parse(text)
	if err != nil || u.Host == "" {
		return ""
	}
	if proxy, _ := http.ProxyFromEnvironment(&http.Request{URL: u}); proxy != nil {
		return ""
	}

	port := "80"
	if u.Scheme == "https" {
		port = "443"
	}
	return net.JoinHostPort(u.Hostname(), cmp.Or(u.Port(), port))
}

// webhooks warns about webhooks that are being retried. Their queue knows that, whichever node has tried them.
func (p *patient) webhooks(ctx context.Context, all []api.Queue) {
	for _, q := range all {
		waiting := q.Delayed + q.Reserved + q.Pending
		if q.Queue != config.WebhookQueue || waiting == 0 {
			continue
		}

		// Only a failed attempt delays a webhook.
		if why := p.lastRefusal(ctx); why != "" || q.Delayed > 0 {
			p.warn("webhooks", mendReceiver, "a receiver is down or refuses webhooks, and %d wait in the queue %s%s",
				waiting, q.Queue, why)
		}
	}
}

// lastRefusal says why a waiting webhook was not delivered. It returns "" if none has failed, or if this user may not
// see jobs.
func (p *patient) lastRefusal(ctx context.Context) string {
	for _, state := range []string{"delayed", "reserved", "ready"} {
		page, err := read(ctx, p.Get, p.cfg.Admin, api.ListJobs, "limit=10&state="+state, config.WebhookQueue)
		if err != nil {
			continue
		}
		for _, job := range page.Jobs {
			if job.Reason != "" {
				return fmt.Sprintf(": %.200s", job.Reason)
			}
		}
	}
	return ""
}
