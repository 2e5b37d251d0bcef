package admin

import (
	"fmt"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"pogod/server/api"
)

// cramped is a server whose rooms each take one connection.
type cramped struct {
	*Server
	t *testing.T
}

func serveCramped(t *testing.T) cramped {
	t.Helper()
	s := onPort(t, newComplete(true, nil), nil)
	for k := range s.ln.rooms {
		s.ln.rooms[k].kept.size = 1
		s.ln.rooms[k].passing.size = 1
	}
	start(t, s)
	return cramped{s, t}
}

func (s cramped) dial() net.Conn {
	s.t.Helper()
	c, err := net.Dial("tcp", s.Addr().String())
	if err != nil {
		s.t.Fatal(err)
	}
	s.t.Cleanup(func() { _ = c.Close() })
	_ = c.SetDeadline(time.Now().Add(time.Minute))
	return c
}

func (s cramped) expect(want string, c net.Conn, asked string) {
	s.t.Helper()
	fmt.Fprint(c, asked)
	r, body := answerOn(s.t, c)

	got := "kept"
	switch {
	case r.StatusCode == http.StatusServiceUnavailable && r.Close && strings.Contains(body, `"outcome":"nothing"`):
		got = "refused"
	case r.StatusCode != http.StatusOK:
		got = body
	case r.Header.Get(keepHeader) != "":
		got = "kept for pages"
	case r.Close:
		got = "closed"
	}
	if got != want {
		s.t.Fatalf("%.40q is %s, want %s", asked, got, want)
	}
}

func (s cramped) await(r *room, used int) {
	s.t.Helper()
	for begin := time.Now(); time.Since(begin) < time.Minute; time.Sleep(time.Millisecond) {
		s.ln.mu.Lock()
		now := r.used
		s.ln.mu.Unlock()
		if now == used {
			return
		}
	}
	s.t.Fatalf("the room never has %d connections", used)
}

func TestPagesShutNobodyElseOut(t *testing.T) {
	t.Parallel()
	s := serveCramped(t)
	ofPages := &s.ln.rooms[applications]
	push := toMail("POST", "jobs", `{"payload":"x"}`)

	idle, busy := s.dial(), s.dial()
	s.expect("kept for pages", idle, push)
	s.expect("closed", s.dial(), request("GET", api.ListQueues.Path, "User-Agent: pogod-php\r\n", ""))
	s.await(&ofPages.passing, 0)
	fmt.Fprint(busy, strings.TrimSuffix(push, "}"))
	s.await(&ofPages.passing, 1)
	s.expect("refused", s.dial(), push)

	worker := s.dial()
	s.expect("kept", worker, request("POST", api.PollOffer.Path, asJSON, api.PollOffer.Example))
	s.expect("kept for pages", worker, push)
	s.expect("kept", s.dial(), get("/status"))
	s.expect("kept", s.dial(), get("/healthz"))
	s.expect("kept for pages", idle, push)
	s.expect("closed", busy, "}")

	_ = idle.Close()
	s.await(&ofPages.kept, 0)
	s.expect("kept for pages", s.dial(), push)
}

func TestWorkerWithoutRoomMayDoAllButPoll(t *testing.T) {
	t.Parallel()
	s := serveCramped(t)
	poll := request("POST", api.PollOffer.Path, asJSON, api.PollOffer.Example)

	s.expect("kept", s.dial(), poll)
	s.expect("refused", s.dial(), poll)
	s.expect("closed", s.dial(), toMail("POST", "offers/1/decline", "{}"))
}

func TestSmallNodeKeepsFewerPages(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		memory               int64
		files, kept, passing int
	}{{8 << 30, 1 << 20, 4096, 1024}, {256 << 20, 1 << 20, 512, 1024}, {8 << 30, 1024, 256, 341}} {
		got := newRooms(c.memory, c.files)[applications]
		if got.kept.size != c.kept || got.passing.size != c.passing {
			t.Errorf("%+v: %+v", c, got)
		}
	}
}
