//go:build php && soak

package soak_test

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"github.com/fasthttp/websocket"

	"pogod/internal/testseed"
)

const (
	socketsOfNode = 50
	longestVisit  = 40 * time.Second
)

// listen is one visitor after another, at the hub's port or at that of the pages.
func (r *run) listen(ctx context.Context, n *node) {
	n.repeat(ctx, time.Second, func() {
		visit, cancel := context.WithTimeout(ctx, time.Second+testseed.N(longestVisit))
		defer cancel()
		dialer := websocket.Dialer{TLSClientConfig: n.trust}
		ws, _, err := dialer.DialContext(visit, "wss://"+[]string{n.hub, n.web}[testseed.N(2)]+"/app/key?protocol=7", nil)
		if !r.calls.count(visit, "sockets", err) {
			return
		}
		defer ws.Close()
		defer context.AfterFunc(visit, func() { ws.Close() })()

		for err == nil {
			var frame struct{ Event, Channel, Data string }
			if err = ws.ReadJSON(&frame); err == nil {
				err = r.answer(visit, ws, frame.Event, frame.Channel, frame.Data)
			}
		}
	})
}

func (r *run) answer(ctx context.Context, ws *websocket.Conn, event, channel, data string) error {
	switch event {
	case "pusher:connection_established":
		var greeting struct {
			ID string `json:"socket_id"`
		}
		return errors.Join(json.Unmarshal([]byte(data), &greeting), subscribe(ws, greeting.ID))
	case "pusher_internal:subscription_succeeded":
		r.calls.count(ctx, "subscriptions", nil)
		if channel[0] == 'p' {
			return ws.WriteJSON(object{"event": "client-typing", "channel": channel, "data": object{}})
		}
	case "pusher:subscription_error":
		r.calls.count(ctx, "subscriptions", errors.New(data))
	case "pusher:ping":
		return ws.WriteJSON(object{"event": "pusher:pong"})
	case "changed":
		r.calls.count(ctx, "events", nil)
	}
	return nil
}

// subscribe joins a channel of the visitor's own, and two to which jobs publish in these seconds.
func subscribe(ws *websocket.Conn, socket string) (err error) {
	now, member := time.Now().Unix()/5, fmt.Sprintf(`{"user_id":%q}`, socket)
	auth := func(signed string) string {
		mac := hmac.New(sha256.New, []byte("secret of the soak"))
		fmt.Fprint(mac, socket, ":", signed)
		return fmt.Sprintf("key:%x", mac.Sum(nil))
	}

	own, room := "private-user-"+socket, fmt.Sprint("presence-room-", now)
	for _, data := range []object{
		{"channel": own, "auth": auth(own), "recover": object{}},
		{"channel": room, "auth": auth(room + ":" + member), "channel_data": member, "recover": object{}},
		{"channel": fmt.Sprint("cache-price-", now)},
	} {
		err = errors.Join(err, ws.WriteJSON(object{"event": "pusher:subscribe", "data": data}))
	}
	return err
}
