package doctor

import (
	"cmp"
	"context"
	"errors"
	"net"
	"net/http"
	"net/url"
	"time"
)

const (
	// connectWithin is how long a receiver of webhooks has to accept a connection.
	connectWithin = 3 * time.Second
	mendReceiver  = "start or fix the receiver, or correct webhook_url; webhooks are retried for three days"
)

// receivers connects to the receivers of webhooks, so that one that is down shows before a webhook fails.
func (p *checker) receivers(ctx context.Context) {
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
