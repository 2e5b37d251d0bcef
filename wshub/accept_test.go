package wshub

import (
	"strings"
	"testing"

	"github.com/fasthttp/websocket"

	"pogod/wshub/internal/pusher"
)

// What Pusher refuses, and clients of Pogo or Reverb rely on.

func TestSocketNeedsNoProtocol(t *testing.T) {
	t.Parallel()
	_, addr := newHub(t, Config{})
	for _, path := range []string{"/app/key", "/app/key?protocol=", "/app/key/", "/app/key/more?protocol=7"} {
		c := dial(t, addr, path, nil)
		c.Greeted()

		// Only protocol 5 gets an error before the close.
		must(t, c.WriteMessage(websocket.BinaryMessage, []byte("binary")))
		if _, text, err := c.ReadMessage(); err == nil {
			t.Errorf("%s: %s", path, text)
		}
	}
}

func TestUserSignsInWithANumber(t *testing.T) {
	t.Parallel()
	h, addr := newHub(t, Config{})
	c := connect(t, addr)
	if e := signIn(c, `{"id":7}`); e.Event != "pusher:signin_success" {
		t.Fatalf("%+v", e)
	}
	c.Join(personalPrefix + "7")
	must(t, publish(h, personalPrefix+"7", "1"))
	c.Gets(personalPrefix+"7", "1")
}

func TestMessagesGrowWithTheLimitOfEvents(t *testing.T) {
	t.Parallel()
	const size = 256 << 10
	_, addr := newHub(t, Config{MaxHTTPEventBytes: 2 * size})
	a, b := connect(t, addr), connect(t, addr)
	for _, c := range []*pusher.Client{a, b} {
		c.Ask(pusher.Subscribe("private-x", testApp.sign(c.ID+":private-x")))
	}
	whisper := func(data string) { a.Send(`{"event":"client-a","channel":"private-x","data":"` + data + `"}`) }

	data := strings.Repeat("x", size)
	whisper(data)
	b.Expect("the whisper", b.Next(), pusher.EventOf("client-a", "private-x", data))

	whisper(data + data[:messageOverhead])
	if code := a.Closed(); code != closeOversized {
		t.Error(code)
	}
}
