package wshub

import "time"

// DefaultMaxClientEvents is how many events a client may send in a second, unless its App sets a limit.
const DefaultMaxClientEvents = 10

// clientEvent passes a client's event on to the other subscribers of its channel, or sends the client an error.
func (c *conn) clientEvent(r request) {
	h := c.shard.hub
	sub := c.subscription(r.Channel)
	data := []byte("null")
	if len(r.Data) > 0 {
		data = unquote(r.Data) // the SDKs for Java and Android encode it themselves
	}

	switch {
	case c.app.MaxClientEvents < 0:
		c.app.Reached(limitClientEvents, r.Channel)
		c.sendError(0, "the application takes no client events")
	case sub == nil:
		c.sendError(0, "client events are for channels that the socket has subscribed to")
	case sub.channel.kind&private == 0 || sub.channel.kind&encrypted != 0:
		c.sendError(0, "client events are for private and presence channels without encryption")
	case longer([]byte(r.Event), MaxEvent):
		c.app.Reached(limitNames, r.Event)
		c.sendError(0, "the name of an event has at most 200 characters")
	case len(data) > h.cfg.MaxHTTPEventBytes:
		c.app.Reached(limitHTTPEventBytes, r.Channel)
		c.sendError(0, "the data of the event are too large")
	case !c.mayTalk():
		c.app.Reached(limitClientEvents, r.Channel)
		c.sendError(errTooOften, "too many client events in a second")
	default:
		if err := h.pass(sub, r, data); err != nil {
			c.sendError(0, "the event was not passed on: "+err.Error())
		}
	}
}

// mayTalk counts one more event of the client, and reports whether it is within the limit for this second.
func (c *conn) mayTalk() bool {
	now := c.shard.hub.time.Load()
	if now-c.window >= int64(time.Second) {
		c.window, c.sent = now, 0
	}
	c.sent++
	return int(c.sent) <= c.app.MaxClientEvents
}

func (h *Hub) pass(sub *subscription, r request, data []byte) error {
	p := post{channel: []byte(r.Channel), event: []byte(r.Event), data: data, except: sub.conn.id, origin: FromClient}
	if sub.member != nil {
		p.user = sub.member.id
	}

	// The shard's reader must not wait. It has one message at a time, so it needs no claim.
	a, s := sub.channel.app, h.newPosts()
	defer s.release()
	s.App, s.posts = a, append(s.posts, p)
	if err := s.offer(); err != nil {
		return a.noteFull(err, r.Event)
	}

	if a.reports(hookClientEvent) {
		h.hooks.report(a, hookEvent{
			Name: hookClientEvent, Channel: r.Channel, Event: r.Event, Data: new(string(data)),
			SocketID: sub.conn.socketID(), User: p.user,
		})
	}
	return nil
}
