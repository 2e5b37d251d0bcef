package front

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strings"
	"testing"

	"pogod/internal/link"
)

func requestFrom(address string, size int64) *http.Request {
	r := httptest.NewRequest("POST", "/", io.LimitReader(zeros{}, size))
	r.RemoteAddr = net.JoinHostPort(address, "1")
	return r
}

// Whatever a visitor uses up, others still get some, and all of it comes back.
func TestVisitorsShare(t *testing.T) {
	t.Parallel()
	const size = 2 * bodyMemory
	for name, limit := range map[string]func(*store){
		"bytes": func(s *store) { s.files.most = shares * size },
		"files": func(s *store) { s.open.most = shares },
	} {
		p := &Pages{store: newStore(t.TempDir())}
		limit(p.store)
		var ends []func()
		send := func(address string) error {
			r := requestFrom(address, size)
			v := p.enter(r)
			b, err := v.receive(httptest.NewRecorder(), r)
			if err == nil {
				ends = append(ends, b.close)
			}
			ends = append(ends, func() { p.leave(v) })
			return err
		}

		for _, step := range []struct {
			address string
			want    error
		}{
			{"192.0.2.1", nil},
			{"192.0.2.1", errShare},
			{"::ffff:192.0.2.1", errShare},
			{"192.0.2.2", nil},
			{"2001:db8::1", nil},
			{"2001:db8::2:1", errShare},
			{"2001:db8:0:1::1", nil},
			{"192.0.2.3", errFull},
		} {
			if err := send(step.address); !errors.Is(err, step.want) {
				t.Errorf("%s, %s: %v", name, step.address, err)
			}
		}

		for _, end := range ends {
			end()
		}
		if s := p.store; s.files.taken.Load()|s.open.taken.Load()|s.memory.taken.Load() != 0 || len(p.visitors.by) != 0 {
			t.Errorf("%s: something is still taken", name)
		}
	}
}

func TestUnreadAnswersAndEncodersAreShared(t *testing.T) {
	t.Parallel()
	p := &Pages{store: newStore(t.TempDir()), visitorBytes: step}
	p.store.encoders.most = shares
	one, other := requestFrom("192.0.2.1", 0), requestFrom("192.0.2.2", 0)

	fill := func(r *http.Request) (n int) {
		answer := newSpool(&p.enter(r).store)
		t.Cleanup(answer.close)
		for n <= answerMemory+step && answer.try(make([]byte, step)) {
			n += step
		}
		return n
	}
	if a, b, c := fill(one), fill(one), fill(other); a != answerMemory+step || b != answerMemory || c != a {
		t.Error(a, b, c)
	}

	release, first := p.admitEncoder(one)
	_, second := p.admitEncoder(one)
	_, others := p.admitEncoder(other)
	release()
	if _, again := p.admitEncoder(one); !first || second || !others || !again {
		t.Error(first, second, others, again)
	}
}

// Behind a trusted proxy each client has its own share, and one that has used it is refused before it sends.
func TestRefusedBeforeTheBody(t *testing.T) {
	t.Parallel()
	const share = 1 << 20
	r := startFront(t, startFleet(t, 1), func(w *link.WebSpec) {
		w.MaxVisitorBytes, w.TrustedProxies = share, []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")}
	})
	announce := func(client, path string, size int) (net.Conn, *bufio.Reader, int) {
		c, err := net.Dial("tcp", r.ln.Addr().String())
		noError(t, err)
		t.Cleanup(func() { _ = c.Close() })
		_, _ = fmt.Fprintf(c, "POST %s HTTP/1.1\r\nHost: x\r\nX-Forwarded-For: %s\r\nContent-Length: %d\r\n"+
			"Expect: 100-continue\r\n\r\n", path, client, size)
		in := bufio.NewReader(c)
		res, err := http.ReadResponse(in, nil)
		noError(t, err)
		return c, in, res.StatusCode
	}

	// The body is kept for as long as its answer lasts.
	c, in, _ := announce("192.0.2.1", "/events?ms=60000&mark=/dev/null", share)
	_, _ = io.WriteString(c, strings.Repeat("x", share))
	_, err := http.ReadResponse(in, nil)
	noError(t, err)

	for _, tc := range []struct {
		client     string
		size, want int
	}{{"192.0.2.1", share / 2, 429}, {"192.0.2.1", 100, 100}, {"192.0.2.2", share, 100}, {"192.0.2.3", share + 1, 413}} {
		if _, _, status := announce(tc.client, "/echo", tc.size); status != tc.want {
			t.Errorf("%+v: %d", tc, status)
		}
	}
}
