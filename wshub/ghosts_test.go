package wshub

import (
	"encoding/json"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/fasthttp/websocket"

	"pogod/wshub/internal/pusher"
)

// Users who enter, leave and vanish in one breath, in several tabs, leave no ghost: who stays sees
// each come as often as he leaves.
func TestNoGhosts(t *testing.T) {
	t.Parallel()
	h, addr := newHub(t, Config{})
	const room, users = "presence-room", 4
	stays := connect(t, addr)
	stays.Enter(room, `{"user_id":"stays"}`)
	var all sync.WaitGroup
	for w := range 8 {
		all.Go(func() {
			for i := range 30 {
				ws, _, err := websocket.DefaultDialer.Dial("ws://"+addr+"/app/key?protocol=7", nil)
				if err != nil {
					t.Error(err)
					return
				}
				_ = ws.SetReadDeadline(time.Now().Add(pusher.Patience))
				_, greeting, err := ws.ReadMessage()
				if err != nil {
					t.Error(err)
					return
				}
				_, id, _ := strings.Cut(string(greeting), `socket_id\":\"`)
				id, _, _ = strings.Cut(id, `\"`)
				data := fmt.Sprintf(`{"user_id":"%d"}`, w%users)
				enter := `{"event":"pusher:subscribe","data":{"channel":"` +
					room + `","auth":"` + testApp.sign(id+":"+room+":"+data) +
					`","channel_data":` + pusher.Quote(data) + `}}`
				leave := `{"event":"pusher:unsubscribe","data":{"channel":"` + room + `"}}`
				for range i % 3 {
					_ = ws.WriteMessage(websocket.TextMessage, []byte(enter))
					_ = ws.WriteMessage(websocket.TextMessage, []byte(leave))
				}
				_ = ws.WriteMessage(websocket.TextMessage, []byte(enter))
				if i%2 == 0 {
					_ = ws.WriteMessage(websocket.CloseMessage, nil)
				}
				_ = ws.Close()
			}
		})
	}
	all.Wait()
	eventually(t, "they are gone", func() bool { return h.Status().Connections == 1 })
	must(t, publish(h, room, `"end"`))
	there := map[string]bool{}
	for e := stays.Next(); e.Event != "e"; e = stays.Next() {
		var d struct {
			ID string `json:"user_id"`
		}
		must(t, json.Unmarshal([]byte(e.Data), &d))
		if come := e.Event == "pusher_internal:member_added"; come == there[d.ID] {
			t.Fatalf("%+v, but he was there: %v", e, there[d.ID])
		}
		there[d.ID] = !there[d.ID]
	}
	for id, still := range there {
		if still {
			t.Errorf("user %s is a ghost", id)
		}
	}
	if left := stays.Enter(room, `{"user_id":"stays"}`); len(left) != 1 {
		t.Errorf("%v are there", left)
	}
}

// Whatever a client says, the hub answers or closes, and nothing of it is left.
func FuzzMessage(f *testing.F) {
	for _, text := range []string{
		`{"event":"pusher:subscribe","data":{"channel":"a"}}`,
		`{"event":"pusher:subscribe","data":"{\"channel\":\"cache-a\"}"}`,
		`{"event":"pusher:subscribe","data":{"channel":"presence-a","auth":"key:x","channel_data":"{\"user_id\":1}"}}`,
		`{"event":"pusher:unsubscribe","data":{"channel":"a"}}`,
		`{"event":"pusher:signin","data":{"auth":"key:x","user_data":"{\"id\":\"a\"}"}}`,
		`{"event":"client-a","channel":"private-a","data":[]}`, `{"event":"pusher:ping"}`, `[`, "\xff",
	} {
		f.Add([]byte(text))
	}
	h, err := New(Config{Apps: []App{testApp}})
	if err != nil {
		f.Fatal(err)
	}
	f.Cleanup(h.Close)
	f.Fuzz(func(t *testing.T, text []byte) {
		c, _ := pairedConn(t, h)
		c.message(text) // as its reader, which does not know it
		c.shard.remove(c)
		if s := h.Status(); s.Connections != 0 || s.Channels != 0 ||
			len(c.app.channels) != 0 || h.backlogBytes.Load() != 0 {
			t.Errorf("%q leaves something behind: %+v", text, s)
		}
	})
}
