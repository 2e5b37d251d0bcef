package front

import (
	"bufio"
	"bytes"
	"context"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"net/netip"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"pogod/internal/handover"
	"pogod/internal/link"
	"pogod/internal/wake"
)

const (
	// hubWithin bounds the beginning of a call of the hub's HTTP API, and the handing over of a socket.
	hubWithin = 10 * time.Second
	// callWithin bounds the rest of a call. It outlasts the hub's own limits for the body and for its waits, or an
	// event could be published after its caller got an error.
	callWithin = 40 * time.Second
	// callAhead is how many bytes of a call's body are read before the hub is dialed. It exceeds
	// the 4 KiB that the hub waits for before it checks the signature, plus the buffer in between.
	callAhead = 16 << 10
	// socketsLast is how long to wait for sockets when the node shuts down. Its hub closes them
	// within five seconds.
	socketsLast = 6 * time.Second
)

// hub passes requests on to the node's WebSocket hub.
//
// A call never hands over its connection, on which a proxy may ask for a page next, or with HTTP/2 at the same
// time.
type hub struct {
	spec *link.HubSpec   // nil: the application gets all requests
	life context.Context // its end closes the sockets that are kept
	most int64           // the limit for kept
	kept atomic.Int64    // sockets that are being handed over, or whose bytes are copied
	left chan struct{}   // holds one signal: kept has fallen
}

func newHub(life context.Context, spec *link.HubSpec) *hub {
	// A kept socket needs two descriptors. A quarter of all descriptors is left for pages.
	most := maxDescriptors() * 3 / 4 / 2
	return &hub{spec: spec, life: life, most: most, left: make(chan struct{}, 1)}
}

// before gives the hub its requests, and the application all others.
func (h *hub) before(application http.Handler) http.Handler {
	if h.spec == nil {
		return application
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case opensSocket(r):
			h.open(w, r)
		case h.isCall(r):
			h.call(w, r)
		default:
			application.ServeHTTP(w, r)
		}
	})
}

// opensSocket recognizes a request for a WebSocket at or below /app/{key}. No script could answer that, so a wrong
// key is for the hub too, which tells the client.
func opensSocket(r *http.Request) bool {
	key, ok := strings.CutPrefix(r.URL.Path, "/app/")
	key, _, _ = strings.Cut(key, "/")
	return ok && key != "" && r.Method == http.MethodGet && r.Proto == "HTTP/1.1" &&
		strings.EqualFold(r.Header.Get("Upgrade"), "websocket") &&
		strings.Contains(strings.ToLower(strings.Join(r.Header["Connection"], ",")), "upgrade")
}

// isCall recognizes a request to the HTTP API: below /apps/{id} of one of the hub's apps, and signed.
func (h *hub) isCall(r *http.Request) bool {
	rest, ok := strings.CutPrefix(r.URL.Path, "/apps/")
	if !ok {
		return false
	}
	id, _, _ := strings.Cut(rest, "/")
	return slices.Contains(h.spec.Apps, id) && r.URL.Query().Has("auth_signature")
}

// open hands a client's connection to the hub, which answers the request.
func (h *hub) open(w http.ResponseWriter, r *http.Request) {
	kept := h.kept.Add(1) // before the server forgets the connection, so that either it or wait waits for it
	defer h.release()
	if kept > h.most {
		hubUnavailable(w, "there is no space for more sockets")
		return
	}

	node, err := h.dial()
	if err != nil {
		hubUnavailable(w, "the WebSocket hub cannot be reached")
		return
	}
	conn, buffered, err := http.NewResponseController(w).Hijack()
	if err != nil { // the client has gone
		_ = node.Close()
		return
	}

	early, _ := buffered.Peek(buffered.Reader.Buffered()) // already buffered, so this cannot fail
	client := handover.Client{Address: clientOf(r), Read: append(handshake(r), early...)}
	end := func() { _, _ = node.Close(), conn.Close() } // a client that did not reach the hub reconnects
	if plain, ok := conn.(*net.TCPConn); ok {
		limitUnsent(plain, 0) // with maxUnsent, a burst of events costs the hub nearly twice as much
		_ = handover.Give(node, client, plain)
		end()
		return
	}

	if handover.Announce(node, client) != nil {
		end()
		return
	}
	h.kept.Add(1)
	go func() { // ended by the client, the hub, or life; the request and its buffers are not kept meanwhile
		defer h.release()
		stop := context.AfterFunc(h.life, end)
		defer stop()
		handover.Copy(conn, node, handover.Patience)
	}()
}

// handshake rebuilds the request with only what the hub needs: no cookies, and no proxy headers.
func handshake(r *http.Request) []byte {
	var b bytes.Buffer
	fmt.Fprintf(&b, "GET %s HTTP/1.1\r\nHost: hub\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n", r.URL.RequestURI())
	for _, name := range []string{"Origin", "Sec-WebSocket-Key", "Sec-WebSocket-Version"} {
		if value := r.Header.Get(name); value != "" {
			fmt.Fprintf(&b, "%s: %s\r\n", name, value)
		}
	}
	return append(b.Bytes(), "\r\n"...)
}

// clientOf returns the client's address, also behind trusted proxies.
func clientOf(r *http.Request) netip.Addr {
	host, _, _ := net.SplitHostPort(r.RemoteAddr)
	address, _ := netip.ParseAddr(host) // a client of TCP has one
	return address
}

// call lets the hub answer one request. The client's connection stays here: it may ask for a page next.
//
// A client that stalls must hold no descriptor, because HTTP/2 allows it hundreds of requests at once. So
// the hub is dialed only when it can check the signature, and closed as soon as it has answered.
func (h *hub) call(w http.ResponseWriter, r *http.Request) {
	ask := &http.Request{Method: r.Method, URL: r.URL, Host: "hub", Close: true}
	if r.ContentLength != 0 {
		_ = http.NewResponseController(w).SetReadDeadline(time.Now().Add(hubWithin))
		body := bufio.NewReaderSize(r.Body, callAhead)
		_, _ = body.Peek(callAhead) // the hub refuses a truncated body
		_ = http.NewResponseController(w).SetReadDeadline(time.Now().Add(callWithin))
		ask.Body, ask.ContentLength = io.NopCloser(body), r.ContentLength
	}

	node, err := h.dial()
	if err != nil {
		hubUnavailable(w, "the WebSocket hub cannot be reached")
		return
	}
	_ = node.SetDeadline(time.Now().Add(callWithin)) // it is open
	said := make(chan []byte, 1)
	go func() { // ended by the hub, or by callWithin
		all, _ := io.ReadAll(node) // a truncated answer is noticed below
		_ = node.Close()
		said <- all
	}()

	// The hub refuses a wrong signature without reading the body, so a write that fails may have an answer.
	_ = handover.Announce(node, handover.Client{Address: clientOf(r)})
	_ = ask.Write(node)
	_ = node.CloseWrite() // the hub must not wait for a truncated body

	answer, err := http.ReadResponse(bufio.NewReader(bytes.NewReader(<-said)), ask)
	if err != nil {
		http.Error(w, "502 the WebSocket hub did not answer", http.StatusBadGateway)
		return
	}
	maps.Copy(w.Header(), answer.Header)
	w.WriteHeader(answer.StatusCode)
	_, _ = io.Copy(w, answer.Body) // the client sees by Content-Length if something is missing
}

func (h *hub) dial() (*net.UnixConn, error) {
	node, err := net.DialUnix("unix", nil, &net.UnixAddr{Name: h.spec.Socket, Net: "unix"})
	if err == nil {
		_ = node.SetDeadline(time.Now().Add(hubWithin)) // it is open
	}
	return node, err
}

func hubUnavailable(w http.ResponseWriter, why string) {
	w.Header().Set("Retry-After", "1")
	w.Header().Set("Connection", "close") // we may be out of descriptors
	http.Error(w, "503 "+why, http.StatusServiceUnavailable)
}

func (h *hub) release() {
	h.kept.Add(-1)
	wake.Signal(h.left)
}

// wait returns when all kept sockets have closed, or socketsLast after last was closed, or when cut
// is closed.
func (h *hub) wait(last, cut <-chan struct{}) {
	var over <-chan time.Time
	for h.kept.Load() > 0 {
		select {
		case <-h.left:
		case <-last:
			over, last = time.After(socketsLast), nil
		case <-over:
			return
		case <-cut:
			return
		}
	}
}
