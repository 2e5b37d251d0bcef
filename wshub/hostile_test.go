package wshub

import (
	"fmt"
	"net/http"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"unsafe"

	"golang.org/x/sys/unix"

	"pogod/wshub/internal/pusher"
)

// openSockets counts the descriptors of this process that are sockets.
func openSockets() (n int) {
	all, _ := filepath.Glob("/proc/self/fd/*") // the pattern is good
	for _, fd := range all {
		if to, _ := os.Readlink(fd); strings.HasPrefix(to, "socket:") {
			n++
		}
	}
	return n
}

// However sockets end, a hub that goes on keeps no descriptor, channel or byte of them.
func TestNothingIsLeft(t *testing.T) { // alone, for it counts descriptors
	h, addr := newHub(t, Config{})
	before := openSockets()
	for _, last := range [][]byte{
		nil, masked(0x88, ""), masked(0x01, "a piece"), masked(0x81, "half a frame")[:9], masked(0x81, "\xff"),
		{0x81, 0xff, 0, 0, 0, 0, 0, 1, 0, 1},
	} {
		c := connect(t, addr)
		signIn(c, `{"id":"ada","user_info":{},"watchlist":["bob"]}`)
		c.Enter(fmt.Sprintf("presence-%x", last), `{"user_id":"ada"}`)
		_, err := c.NetConn().Write(last)
		must(t, err)
		c.Close()
	}
	dial(t, addr, "/app/wrong?protocol=7", nil).Close()

	a := h.apps["shop"]
	eventually(t, "nothing is left", func() bool {
		a.mu.RLock()
		defer a.mu.RUnlock()
		return h.Status() == Status{} && len(a.channels) == 0 && openSockets() <= before
	})
}

// pairedConn is a socket that no reader knows, and the descriptor of its client.
func pairedConn(t *testing.T, h *Hub) (c *conn, client int) {
	t.Helper()
	pair, err := unix.Socketpair(unix.AF_UNIX, unix.SOCK_STREAM|unix.SOCK_CLOEXEC|unix.SOCK_NONBLOCK, 0)
	must(t, err)
	t.Cleanup(func() { _ = unix.Close(pair[1]) })
	a := h.apps["shop"]
	v, code, reason := h.admit(a, netip.Addr{})
	if code != 0 {
		t.Fatal(reason)
	}
	return &conn{id: newID(), shard: h.shards[0], app: a, visitor: v, fd: pair[0]}, pair[1]
}

// A socket that has closed does not keep its reader busy while another process still has it.
func TestClosedWhileShared(t *testing.T) {
	t.Parallel()
	h, _ := newHub(t, Config{})
	c, client := pairedConn(t, h)
	other, err := unix.FcntlInt(uintptr(c.fd), unix.F_DUPFD_CLOEXEC, 0)
	must(t, err)
	defer unix.Close(other)

	c.shard.add(c, nil)
	must(t, unix.Shutdown(client, unix.SHUT_WR))
	eventually(t, "it is gone", func() bool { return h.Status().Connections == 0 })
	if n, _ := unix.EpollWait(c.shard.epfd, make([]unix.EpollEvent, 1), 0); n > 0 {
		t.Error("epoll still tells of it")
	}
}

// A user who leaves while another begins to watch him is not shown as there for good.
func TestLeavesWhileWatchBegins(t *testing.T) {
	t.Parallel()
	h, addr := newHub(t, Config{})
	bob, carl := h.apps["shop"].enter(watchPrefix+"bob"), h.apps["shop"].enter(watchPrefix+"carl")
	bob.app.addSignedIn("bob", 1)

	carl.mu.Lock() // Ada's reader stops here, between the two
	defer carl.mu.Unlock()
	ada := connect(t, addr)
	signIn(ada, `{"id":"ada","watchlist":["bob","carl"]}`)
	eventually(t, "she watches Bob", func() bool { return bob.on.Load() != 0 })
	bob.app.addSignedIn("bob", -1)

	for _, want := range []string{"online", "offline"} {
		if e := ada.Next(); !strings.Contains(e.Data, want) {
			t.Fatalf("%+v, want %s", e, want)
		}
	}
}

// What is said of members counts for a visitor: he cannot fill the hub's budget with it.
func TestVisitorMembers(t *testing.T) {
	t.Parallel()
	proxies := []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")}
	h, addr := newHub(t, Config{MaxVisitorBytes: 1000, TrustedProxies: proxies})
	c := dial(t, addr, "/app/key?protocol=7", http.Header{"X-Forwarded-For": {"192.0.2.1"}})
	c.ID = strings.Split(c.Next().Data, `"`)[3]
	data := `{"user_id":"1","user_info":"` + strings.Repeat("x", 600) + `"}`

	for i, want := range []string{`"count":1`, `"count":1`, `"status":429`} {
		if e := c.Ask(pusher.SignedSubscribe(c.ID, fmt.Sprint("presence-", i), data)); !strings.Contains(e.Data, want) {
			t.Errorf("%.80v, want %s; %+v", e, want, h.Status())
		}
	}
}

// FuzzSocket reaches what lies behind signatures, which no fuzzer guesses, and frames in any pieces.
func FuzzSocket(f *testing.F) {
	f.Add(`{"id":"a","user_info":{},"watchlist":["a","b"]}`, `{"user_id":1,"user_info":[]}`,
		masked(0x81, `{"event":"client-a","channel":"presence-a","data":{}}`), uint8(7))
	f.Add(`{"id":"a"}`, `{"user_id":"a"}`,
		append(masked(0x01, `{"event":"pusher:unsubscribe",`), masked(0x80, `"data":{"channel":"presence-a"}}`)...),
		uint8(0))
	h, _ := newHub(f, Config{})

	f.Fuzz(func(t *testing.T, user, member string, frames []byte, piece uint8) {
		c, _ := pairedConn(t, h)
		_ = c.signIn(requestData{Auth: testApp.sign(c.socketID() + "::user::" + user), UserData: user})
		c.message([]byte(pusher.SignedSubscribe(c.socketID(), "presence-a", member)))
		for part := range slices.Chunk(frames, int(piece)+1) {
			c.consume(slices.Concat(c.in, part))
		}

		c.shard.remove(c)
		eventually(t, "nothing waits", func() bool { return h.Status().Pending == 0 })
		if s := h.Status(); s.Connections+s.Channels+len(c.app.channels) != 0 || c.visitor.subscriptions.Load() != 0 {
			t.Errorf("something is left: %+v", s)
		}
	})
}

// Small events cost more in references than in bytes, and those count too.
func TestReferencesCount(t *testing.T) {
	t.Parallel()
	h, _ := newHub(t, Config{})
	const sockets, events = 20, 50
	for range sockets {
		c, _ := pairedConn(t, h)
		c.subscribeTo("a", nil, nil)
		c.write(appendEvent(nil, "more than the kernel takes", "", strings.Repeat("x", 1<<20)))
		defer c.shard.remove(c)
	}

	before := h.Status().Pending
	for range events {
		must(t, publish(h, "a", "1"))
		eventually(t, "it is handed out", func() bool { return h.queued.Load() == 0 })
	}
	if counted := h.Status().Pending - before; counted < sockets*events*int64(unsafe.Sizeof(part{})) {
		t.Errorf("%d references count as %d bytes", sockets*events, counted)
	}
}

// visiting is a socket that no reader knows, of an address that has limits. Its client does not read.
func visiting(t *testing.T, h *Hub) *conn {
	c, _ := pairedConn(t, h)
	c.visitor = h.visitors.enter(netip.MustParseAddr("192.0.2.1"))
	t.Cleanup(func() { c.shard.remove(c) })
	return c
}

func TestOneByteKeepsNoLargeBuffer(t *testing.T) {
	t.Parallel()
	h, _ := newHub(t, Config{})
	c := visiting(t, h)
	message := masked(0x81, `{"event":"pusher:pong","data":"`+strings.Repeat("x", 60_000)+`"}`)

	c.consume(message[:len(message)-1])
	c.consume(append(message, 0x81))
	if counted := h.Status().Pending; int64(cap(c.in)) > counted+64 {
		t.Errorf("%d bytes are kept, and %d are counted", cap(c.in), counted)
	}
}

func TestPiecesWithoutRoomAreDropped(t *testing.T) {
	t.Parallel()
	const limit = 100_000
	h, _ := newHub(t, Config{MaxVisitorBytes: limit})
	piece := strings.Repeat("x", 60_000)

	for range 20 {
		c := visiting(t, h)
		c.consume(masked(0x01, piece))
		c.consume(masked(0x00, piece)[:len(piece)])
	}
	if n := h.Status().Pending; n > limit {
		t.Errorf("%d bytes are kept for one visitor", n)
	}
}

// Each socket asks once, for more than the kernel takes.
func TestFirstAnswersCountForAVisitor(t *testing.T) {
	t.Parallel()
	const limit = 1 << 20
	h, _ := newHub(t, Config{MaxVisitorBytes: limit, MaxEventBytes: limit})
	must(t, publish(h, "cache-a", pusher.Quote(strings.Repeat("x", 900_000))))

	for range 20 {
		visiting(t, h).subscribeTo("cache-a", nil, nil)
	}
	if n := h.Status().Pending; n > 2*limit {
		t.Errorf("%d bytes are kept for one visitor", n)
	}
}
