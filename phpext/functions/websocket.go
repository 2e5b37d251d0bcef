package functions

import (
	"errors"

	"pogod/internal/link"
	"pogod/wshub"
)

// Hub accepts events for sockets. *wshub.Hub implements it.
type Hub interface {
	Publish(wshub.Message) error
}

// ServeHub serves the operations of the WebSocket functions, which answer 1 without a hub. Call it
// before the link listens.
func (s *Server) ServeHub(h Hub) { s.hub = h }

// The codes of the WebSocket functions (docs/reference/php.md).
const (
	published      int32 = 0
	noHub          int32 = 1
	channelTooLong int32 = 2
	eventTooLong   int32 = 3
	eventTooLarge  int32 = 4
	eventNotJSON   int32 = 5
	publishFailed  int32 = 6
	listNotJSON    int32 = 7
	hubFull        int32 = 8
	shardFull      int32 = 9
)

// publish serves the operations of the WebSocket functions.
func (s *Server) publish(c *link.Conn, op link.Op, f *link.Fields) error {
	m := wshub.Message{App: f.Bytes()}
	to := f.Bytes()
	m.Event, m.Data = f.Bytes(), f.Bytes()
	if op == link.PublishWith {
		m.Except = f.Bytes()
	}
	if err := f.Done(); err != nil {
		return err
	}
	return c.Answer(s.published(m, op, to), nil)
}

func (s *Server) published(m wshub.Message, op link.Op, to []byte) int32 {
	if s.hub == nil {
		return noHub
	}

	if op == link.Publish {
		m.Channels = [][]byte{to}
	} else {
		m.List = to
	}
	return PublishCode(s.hub.Publish(m))
}

// PublishCode maps an error of Hub.Publish to the result code that PHP gets.
func PublishCode(err error) int32 {
	switch {
	case err == nil:
		return published
	case errors.Is(err, wshub.ErrNoApp):
		return noHub
	case errors.Is(err, wshub.ErrNoList):
		return listNotJSON
	case errors.Is(err, wshub.ErrChannelTooLong):
		return channelTooLong
	case errors.Is(err, wshub.ErrEventTooLong):
		return eventTooLong
	case errors.Is(err, wshub.ErrTooLarge):
		return eventTooLarge
	case errors.Is(err, wshub.ErrNotJSON):
		return eventNotJSON
	case errors.Is(err, wshub.ErrHubFull):
		return hubFull
	case errors.Is(err, wshub.ErrShardFull):
		return shardFull
	}
	return publishFailed
}
