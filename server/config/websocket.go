package config

import (
	"cmp"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"pogod/internal/parse"
)

// Websocket is the section [websocket]. It has an effect with at least one App.
type Websocket struct {
	Listen            string
	OnWeb             bool
	TLS               TLS
	Ping              time.Duration
	MaxEventBytes     int
	MaxHTTPEventBytes int
	MaxBatchEvents    int
	MaxEventChannels  int
	MaxPendingBytes   int64 // see PendingWithin
	PendingChosen     bool  // max_pending_bytes is set, to any value
	MaxConnections    int

	MaxVisitorConnections   int
	MaxVisitorSubscriptions int
	MaxVisitorBytes         int64
	VisitorBytesChosen      bool // max_visitor_bytes is set, to any value

	History          time.Duration
	MaxHistoryEvents int
	MaxHistoryBytes  int

	// Apps are the [[websocket.app]], in the order of the file, or the one of
	// REVERB_APP_ID, REVERB_APP_KEY and REVERB_APP_SECRET. Empty: there is no hub.
	Apps []WebsocketApp
}

// WebsocketApp is one [[websocket.app]]: an application in the sense of Pusher.
type WebsocketApp struct {
	ID                string
	Key               string
	Secret            string
	AllowedOrigins    []string // empty: all
	Disabled          bool
	MaxConnections    int
	MaxMembers        int
	MaxClientEvents   int
	SubscriptionCount bool
	WebhookURL        string // "": no webhooks
	WebhookEvents     []string
}

// WebhookQueue is where webhooks wait. It is declared when an app has some.
const WebhookQueue = "pogod-webhooks"

// webhookBytes is more than any webhook has. One that its queue refused would hold up all later ones.
const webhookBytes = 1 << 20

// HasWebhooks reports whether any app has webhooks.
func (w *Websocket) HasWebhooks() bool {
	return slices.ContainsFunc(w.Apps, func(a WebsocketApp) bool { return a.WebhookURL != "" })
}

// The first four are the default.
var webhookEvents = []string{
	"channel_occupied", "channel_vacated", "member_added", "member_removed",
	"client_event", "cache_miss", "subscription_count",
}

func checkWebhookEvents(names []string) error {
	return eachOnce("event", spelledEvents(names), oneOf(webhookEvents...).check)
}

// spelledEvents returns the names of events in the letter case that the hub knows.
func spelledEvents(names []string) []string {
	spelled := slices.Clone(names)
	for i, name := range names {
		spelled[i] = parse.Word(name, webhookEvents...)
	}
	return spelled
}

func checkWebhookURL(text string) error {
	if u, err := url.Parse(text); text != "" &&
		(err != nil || u.Host == "" || u.Scheme != "http" && u.Scheme != "https") {
		return errors.New(`must be a URL such as "https://example.org/hooks"`)
	}
	return nil
}

// MaxEventBytes is the largest [websocket] max_event_bytes, in bytes.
const MaxEventBytes = 8 << 20

// checkAppSecret keeps the secret out of its error.
func checkAppSecret(s string) error {
	if s == "" || len(s) > 1024 {
		return errors.New("must have 1 to 1024 bytes")
	}
	return nil
}

func checkOrigins(hosts []string) error {
	for _, h := range hosts {
		bare := strings.TrimPrefix(strings.TrimPrefix(h, "*"), ".")
		if h == "" || strings.ContainsAny(bare, "*/: ") || h != "*" && bare == "" {
			return fmt.Errorf(`must have hosts without scheme and port, such as "example.org" or "*.example.org", `+
				`or "*" for all, not %q`, h)
		}
	}
	return nil
}

// websocket decodes [websocket] and every [[websocket.app]].
func (d *decoder) websocket(t table, v *value) error {
	own, apps := v.split(func(e *entry) bool { return e.key == "app" })
	for _, e := range apps {
		if !e.val.isTables() {
			return fault(e.at, `"app" is a list of tables: write %s`, appTable)
		}
		if err := e.val.each(d.app); err != nil {
			return err
		}
	}
	return d.table(t, own)
}

func (d *decoder) app(v *value) error {
	a := appendNew(&d.cfg.Websocket.Apps)
	if err := d.table(listEntry(appTable, len(d.cfg.Websocket.Apps), a.keys()), v); err != nil {
		return err
	}
	a.WebhookEvents = spelledEvents(a.WebhookEvents)

	if a.ID == "" || a.Key == "" || a.Secret == "" {
		return fault(v.at, `%s must have an "id", a "key" and a "secret"`, appTable)
	}
	return cmp.Or(d.unique(v.at, appTable+" id", a.ID, "an id"), d.unique(v.at, appTable+" key", a.Key, "a key"))
}

// reverb defines an app from Laravel Reverb's environment variables, if the file has no app.
func (d *decoder) reverb() error {
	w := &d.cfg.Websocket
	if len(w.Apps) > 0 {
		return nil
	}

	var a WebsocketApp
	var found []string
	t := listEntry(appTable, 1, a.keys())
	for _, key := range []string{"id", "key", "secret"} {
		name := "REVERB_APP_" + strings.ToUpper(key)
		if err := d.variable(t, t.key(key), name); err != nil {
			return err
		}
		if t.key(key).get() != "" {
			found = append(found, name)
		}
	}

	switch len(found) {
	case 0:
		return nil
	case 3:
		w.Apps = []WebsocketApp{a}
		return nil
	}
	return invalid("the environment has %s, but REVERB_APP_ID, REVERB_APP_KEY and REVERB_APP_SECRET belong together: "+
		"set all three, or none", strings.Join(found, " and "))
}
