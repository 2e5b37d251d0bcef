package pogo

import (
	"cmp"
	"math"
	"net/url"
	"slices"
	"strconv"
	"strings"
)

const (
	byBytes    = "the hub counts bytes, in [websocket] max_pending_bytes"
	noRedis    = "the nodes of a cluster pass events on without Redis"
	noAuth     = "pogod runs no script for a subscription, so a client must bring your application's signature"
	perAddress = "the hub limits the sockets of an address, and not their rate"
)

var ofWebsocket = map[string]string{
	"auth_script": noAuth, "auth_path": noAuth, "num_workers": noAuth, "max_auth_body": noAuth,
	"max_concurrent_auth": noAuth,

	"outbound_queue_size": byBytes, "broker_queue_size": byBytes, "shard_queue_size": byBytes,
	"write_burst_size": byBytes, "write_wait": byBytes,

	"redis_host": noRedis, "redis_password": noRedis, "redis_db": noRedis, "redis_tls": noRedis,

	"handshake_rate": perAddress, "handshake_burst": perAddress,
	"num_shards":         "the hub chooses their number",
	"pong_wait":          "the hub closes a silent socket 30 seconds after [websocket] ping",
	"enable_compression": "the hub compresses nothing",
	"webhook_secret":     "webhooks are signed with the app's secret",
}

// Pogo's defaults.
const (
	mostSockets  = 10_000
	messageRate  = 50 // of a client, a second
	messageBurst = 20
)

func (c *converter) websocket(d directive) {
	hub := c.Table("[websocket]")
	if !c.HasHub {
		c.HasHub = true
		hub.Set("ping", `"54s"`, asInPogo)
		hub.Set("max_http_event_bytes", "262144", asInPogo)
		hub.Set("max_visitor_connections", "10_000_000", noLimit)
		hub.Set("max_visitor_subscriptions", "10_000_000", noLimit)
		hub.Set("max_visitor_bytes", "1_099_511_627_776", noLimit)
	}

	c.within(d.Block, ofWebsocket, func(o options) {
		t := &Table{header: "[[websocket.app]]"}
		for _, name := range []string{"id", "key", "secret"} {
			t.Set(name, c.text(c.credential(name, o.take("app_"+name))), "")
		}

		if id := t.keys[0].value; !c.apps[id] { // one app may have several routes
			c.apps[id] = true
			c.Tables = append(c.Tables, t)
		}
		c.appOptions(t, o)
		c.setAmount(hub, "ping", o.take("ping_period"))
		c.stops = append(c.stops, o.take("shutdown_timeout"))

		if _, ok := o["allowed_origins"]; ok {
			o.take("allowed_origins")
			c.origins(t, named(d.Block, "allowed_origins"))
		}
	})
}

// credential returns an app's id, key or secret. A secret is never a text that only stands in for the real one.
func (c *converter) credential(name string, given directive) word {
	if len(given.Args()) == 0 || given.Args()[0].Text == "" ||
		c.hasPlaceholder(given, withVariables(given.Args()[0]).Text) {
		return word{Text: "{$REVERB_APP_" + strings.ToUpper(name) + "}"}
	}

	w := withVariables(given.Args()[0])
	if name != "secret" {
		return w
	}
	if text := w.Rewrite(same, withoutDefault); text != w.Text {
		c.differs(given, "its default is left out, so the node needs the variable")
		w.Text = text
	}
	if byDefault(w) != "" {
		c.differs(given, "pogod.toml has it too now, so keep that file as private as the Caddyfile")
	}
	return w
}

const noLimit = "the highest value, because Pogo has no such limit"

func (c *converter) appOptions(t *Table, o options) {
	if !c.setAmount(t, "max_connections", o.take("max_connections")) {
		t.Set("max_connections", strconv.Itoa(mostSockets), asInPogo)
	}
	t.Set("max_members", "10_000", noLimit)

	rate, burst := o.take("client_msg_rate_limit"), o.take("client_msg_rate_burst")
	most := math.Ceil(cmp.Or(numberOf(rate), messageRate) + cmp.Or(numberOf(burst), messageBurst))
	t.Set("max_client_events", strconv.Itoa(int(max(1, min(most, 10_000)))), "Pogo's rate and burst together")
	for _, d := range []directive{rate, burst} {
		if slices.ContainsFunc(d.Args(), word.HasVariable) {
			c.differs(d, "max_client_events does not follow its variable")
		}
	}

	if c.setText(t, "webhook_url", o.take("webhook_url")) {
		t.Set("webhook_events", `["channel_occupied", "channel_vacated"]`, asInPogo)
	}
}

// origins leaves out schemes and ports, because the hub compares only hosts.
func (c *converter) origins(t *Table, all []directive) {
	var hosts []word
	for _, d := range all {
		for _, w := range d.Args() {
			if w.HasVariable() && byDefault(w) == hostOf(byDefault(w)) {
				c.differs(d, "its variable must name one host, without a scheme or a port")
				hosts = append(hosts, w)
				continue
			}

			if w.HasVariable() {
				c.differs(d, "the hosts are those of its default, because a variable can name only one, without a scheme")
			}
			for origin := range strings.FieldsSeq(byDefault(w)) {
				hosts = append(hosts, word{Text: hostOf(origin)})
				if origin != hostOf(origin) {
					c.differs(d, "each host may now connect with any scheme and port")
				}
			}
		}
	}

	if len(hosts) > 0 && !c.set(t, "allowed_origins", c.list(hosts), all[0]) {
		c.open(all[0], "pages of any origin could connect")
	}
}

// hostOf returns the host of the first origin in a text.
func hostOf(origin string) string {
	origin, _, _ = strings.Cut(origin, " ")
	if !strings.Contains(origin, "://") {
		origin = "//" + origin
	}
	if u, err := url.Parse(origin); err == nil {
		return u.Hostname()
	}
	return origin
}
