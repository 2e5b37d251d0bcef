package wshub

import (
	"encoding/json"
	"errors"
	"strings"
	"unicode/utf8"

	"golang.org/x/sys/unix"
)

const (
	// defaultMaxMessage and largestMaxMessage are the bounds of Hub.maxMessage. Each read copies the part of a message
	// that has come so far, so that must stay small.
	defaultMaxMessage = 64 << 10
	largestMaxMessage = 256<<10 + messageOverhead
	// messageOverhead is how many bytes a message may have beside the data of its event.
	messageOverhead = 1 << 10
	// maxChannels is how many channels one socket may subscribe to.
	maxChannels = 1024
)

// maxMessage is the largest message of a client, in bytes.
func (h *Hub) maxMessage() int {
	return min(max(h.cfg.MaxHTTPEventBytes+messageOverhead, defaultMaxMessage), largestMaxMessage)
}

// receive reads once from a readable socket into buf, which is the shard's. If more is left, epoll
// reports the socket again.
func (c *conn) receive(buf []byte) {
	n := copy(buf, c.in)
	m, err := unix.Read(c.fd, buf[n:]) // only the reader closes fd, and this is the reader
	if err == unix.EINTR || err == unix.EAGAIN {
		return
	}
	if err != nil || m <= 0 {
		c.gone = true
		return
	}
	c.seen.Store(c.shard.hub.time.Load())
	c.consume(buf[:n+m])
}

// consume handles the frames of b, which it may change, and keeps what is left.
func (c *conn) consume(b []byte) {
	for len(b) > 0 && !c.gone {
		f, size, err := parseFrame(b, c.shard.hub.maxMessage())
		if err != nil {
			c.fail(err)
			b = nil
			break
		}
		if size == 0 {
			break
		}
		b = b[size:]
		c.frame(f)
	}
	c.keep(b)
}

// keep keeps the beginning of a frame, and counts what is kept of messages that have not ended.
func (c *conn) keep(b []byte) {
	if cap(c.in) > 2*len(b) {
		c.in = nil // the budget counts only its length, and most sockets are idle for long
	}
	c.in = append(c.in[:0], b...)

	n := len(c.in) + len(c.text)
	if n == c.charged {
		return
	}
	more := n > c.charged
	c.charge(n - c.charged)
	c.charged = n
	if h := c.shard.hub; more && (h.freeBytes() < 0 || c.visitor.over(h.cfg.MaxVisitorBytes)) {
		c.reachedBudget()
		c.close(closeOverfull, "no room for messages in pieces")
		c.text = nil // a client can take seconds to close
		c.keep(nil)
	}
}

func (c *conn) fail(err error) {
	code := closeMalformed
	switch {
	case errors.Is(err, errOversized):
		code = closeOversized
		c.reached(limitMessageBytes)
	case errors.Is(err, errNotUTF8):
		code = closeNotUTF8
	}
	c.close(code, err.Error())
}

// answerClose answers the client's close frame with the same code, unless that frame is the answer to the hub's.
func (c *conn) answerClose(payload []byte) {
	if code, err := parseClose(payload); err != nil {
		c.fail(err)
	} else {
		c.closeWith(appendClose(nil, code, ""))
	}
	c.gone = true
}

func (c *conn) frame(f frame) {
	c.mu.Lock()
	state := c.state
	c.mu.Unlock()
	if state != open && f.op != opClose {
		return // the close is on its way
	}

	switch f.op {
	case opPing:
		c.write(appendFrame(nil, opPong, f.payload))
	case opPong:
	case opClose:
		c.answerClose(f.payload)
	case opText, opBinary, opContinue:
		if (f.op == opContinue) != c.fragmented {
			c.fail(errMalformed)
			return
		}
		if f.op == opBinary {
			c.close(closeBinary, "messages are text")
			return
		}
		if !c.fragmented && f.fin {
			c.message(f.payload)
			return
		}

		if len(c.text)+len(f.payload) > c.shard.hub.maxMessage() {
			c.fail(errOversized)
			return
		}
		c.text = append(c.text, f.payload...)
		if c.fragmented = !f.fin; f.fin {
			text := c.text
			c.text = nil
			c.message(text)
		}
	}
}

var pongFrame = appendEvent(nil, "pusher:pong", "", "{}")

// message handles one message of the client. A request that fails gets an error, and the socket
// stays open.
func (c *conn) message(text []byte) {
	if !utf8.Valid(text) {
		c.fail(errNotUTF8)
		return
	}
	var r request
	if err := json.Unmarshal(text, &r); err != nil || r.Event == "" {
		c.sendError(0, "a message must be a JSON object with an event")
		return
	}

	switch r.Event {
	case "pusher:ping":
		c.write(pongFrame)
	case "pusher:pong":
	case "pusher:subscribe", "pusher:unsubscribe", "pusher:signin":
		var d requestData
		switch {
		case json.Unmarshal(unquote(r.Data), &d) != nil:
			c.sendError(0, r.Event+" must have an object as its data")
		case r.Event == "pusher:subscribe":
			c.subscribe(d)
		case r.Event == "pusher:unsubscribe":
			c.unsubscribe(d.Channel)
		default:
			if err := c.signIn(d); err != nil {
				c.closeWith(appendClose(errorFrame(closeForbidden, err.Error()), closeForbidden, err.Error()))
			}
		}
	default:
		if strings.HasPrefix(r.Event, "client-") {
			c.clientEvent(r)
		} else {
			c.sendError(0, "the event "+clip(r.Event)+" is not known")
		}
	}
}

// clip shortens a client's text for use in an error message.
func clip(s string) string {
	if len(s) > 64 {
		s = s[:64] + "..."
	}
	return s
}

// sendError sends an error that does not end the connection by itself.
func (c *conn) sendError(code int, message string) { c.write(errorFrame(code, message)) }

// refuse answers a subscription with an error.
func (c *conn) refuse(channel, kind string, status int, message string) {
	data, _ := json.Marshal(struct { // of strings and a number
		Type   string `json:"type"`
		Error  string `json:"error"`
		Status int    `json:"status"`
	}{kind, message, status})
	c.write(appendEvent(nil, "pusher:subscription_error", channel, string(data)))
}

func (c *conn) subscribe(d requestData) {
	if !c.maySubscribe() {
		c.reached(limitSubscriptionRate)
		c.refuse(d.Channel, "LimitReached", 429,
			"too many subscriptions in a short time, on this socket or on those of its address: try again later")
		return
	}

	k := kindOf(d.Channel)
	if k == nameless {
		c.app.noteLongName(d.Channel, MaxChannel)
		c.refuse(d.Channel, "ChannelError", 400,
			"a channel's name has 1 to 256 of the characters A-Z a-z 0-9 _ - = @ , . ;")
		return
	}

	if k == personal && (c.user == nil || d.Channel != personalPrefix+c.user.id) {
		c.refuse(d.Channel, "AuthError", 401, "this channel is for the user who has signed in on the socket")
		return
	}
	if k&private != 0 {
		text := c.socketID() + ":" + d.Channel
		if d.ChannelData != "" {
			text += ":" + d.ChannelData
		}
		if !c.app.signed(d.Auth, text) {
			c.refuse(d.Channel, "AuthError", 401, "the signature is not that of this socket, this channel and its data")
			return
		}
	}

	var m *Member
	if k&presence != 0 {
		var err error
		if m, err = c.member(d.ChannelData); err != nil {
			if errors.Is(err, errLargeMember) || errors.Is(err, errLongUser) {
				c.app.Reached(limitUserBytes, d.Channel)
			}
			c.refuse(d.Channel, "ChannelError", 400, err.Error())
			return
		}
	}

	if refused := c.subscribeTo(d.Channel, m, d.Recover); refused != "" {
		c.refuse(d.Channel, "LimitReached", 429, refused)
	}
}

// member returns the client's identity on a presence channel. It comes from the signed data or, if there is none,
// from the signed-in user.
func (c *conn) member(data string) (*Member, error) {
	if data == "" && c.user != nil {
		return &Member{id: c.user.id, info: c.user.info}, nil
	}
	return newMember(data)
}
