package wshub

import (
	"bytes"
	"cmp"
	"crypto/tls"
	"errors"
	"io"
	"log"
	"net"
	"net/netip"
	"os"
	"strconv"
	"syscall"
	"time"

	"github.com/fasthttp/websocket"
	"github.com/valyala/fasthttp"
	"golang.org/x/sys/unix"

	"pogod/internal/forwarded"
	"pogod/internal/keepalive"
)

const (
	// handshakeLimit bounds the request that opens a socket, and each write of the handshake.
	handshakeLimit = 10 * time.Second
	// refusalLimit is how long a refused client has to read the reason.
	refusalLimit = 2 * time.Second
	// maxRequest bounds the header of that request, in bytes: it may hold cookies.
	maxRequest = 16 << 10
	idleWorker = time.Second // fasthttp's sweeper of goroutines sleeps so long, after Close too
)

var upgrader = websocket.FastHTTPUpgrader{
	ReadBufferSize: 256, WriteBufferSize: 256, // only a refusal uses them
	CheckOrigin: func(*fasthttp.RequestCtx) bool { return true }, // Hub.refusal checks the origin
}

func (h *Hub) newServer() *fasthttp.Server {
	return &fasthttp.Server{
		Name: "pogod", Handler: h.handle,
		ReadBufferSize: maxRequest, MaxRequestBodySize: maxUnsigned, StreamRequestBody: true,
		DisablePreParseMultipartForm: true,
		ReadTimeout:                  handshakeLimit, WriteTimeout: handshakeLimit, IdleTimeout: handshakeLimit,
		ConnState:             keepalive.RenewWriteDeadline(2 * handshakeLimit), // to read the request, and to write
		MaxIdleWorkerDuration: idleWorker,
		ReduceMemoryUsage:     true, // in a storm of connections, those that have sent nothing yet have no buffer
		KeepHijackedConns:     true, Concurrency: 1 << 20, NoDefaultContentType: true, CloseOnShutdown: true,
		Logger: log.New(io.Discard, "", 0), // its messages are about bad clients
	}
}

func (h *Hub) handle(ctx *fasthttp.RequestCtx) {
	rest, isApp := bytes.CutPrefix(ctx.Path(), []byte("/app/"))
	key, _, below := bytes.Cut(rest, []byte("/"))
	switch {
	case string(ctx.Path()) == "/up":
		h.up(ctx, "text/plain; charset=utf-8", "OK\n")
	case string(ctx.Path()) == "/pogo/health":
		h.up(ctx, "application/json", `{"status":"ok"}`)
	case hasPrefix(ctx.Path(), apiPrefix):
		h.api(ctx)
	case isApp && len(key) > 0 && (!below || websocket.FastHTTPIsWebSocketUpgrade(ctx)):
		a := h.keys[string(key)]
		code, reason := h.refusal(ctx, a)
		h.open(ctx, a, code, reason)
	case websocket.FastHTTPIsWebSocketUpgrade(ctx):
		h.open(ctx, nil, closeNoPath, "sockets are opened at /app/{key}")
	default:
		ctx.Error("there is nothing here: sockets are opened at /app/{key}, and /apps/{id} is the HTTP API\n",
			fasthttp.StatusNotFound)
	}
}

// up is for load balancers.
func (h *Hub) up(ctx *fasthttp.RequestCtx, contentType, body string) {
	switch {
	case !ctx.IsGet() && !ctx.IsHead():
		ctx.Error("", fasthttp.StatusMethodNotAllowed)
		ctx.Response.Header.Set("Allow", "GET, HEAD") // Error forgets headers
	case h.leaving.Load():
		ctx.Error("leaving\n", fasthttp.StatusServiceUnavailable)
	default:
		ctx.SuccessString(contentType, body)
	}
}

// open upgrades a request to a socket. If code is not 0, it refuses the client with that code. The refusal goes over
// the socket, because a browser hides the answer to a failed handshake from the page.
func (h *Hub) open(ctx *fasthttp.RequestCtx, a *LiveApp, code int, reason string) {
	protocol, _ := protocolOf(ctx) // refusal has checked it
	from, legacy := h.client(ctx), protocol < 6
	err := upgrader.Upgrade(ctx, func(ws *websocket.Conn) {
		if code == 0 {
			code, reason = h.take(&conn{app: a, legacy: legacy}, ws, from)
		}
		if code != 0 {
			refuse(ws, code, reason)
		}
	})
	if err != nil { // it was answered
		ctx.SetConnectionClose() // on the web listener the next request may be for a page
	}
}

// client returns the address that the request came from.
func (h *Hub) client(ctx *fasthttp.RequestCtx) netip.Addr {
	peer, _ := netip.AddrFromSlice(ctx.RemoteIP())
	var said []string
	for _, v := range ctx.Request.Header.PeekAll("X-Forwarded-For") {
		said = append(said, string(v))
	}
	return forwarded.Proxies(h.cfg.TrustedProxies).Client(said, peer)
}

// protocolOf returns the version of the protocol that a client asks for, or 7 if it names none.
func protocolOf(ctx *fasthttp.RequestCtx) (int, error) {
	return strconv.Atoi(cmp.Or(string(ctx.QueryArgs().Peek("protocol")), "7"))
}

// refusal says why the request gets no socket; code 0: it gets one, if there is space.
func (h *Hub) refusal(ctx *fasthttp.RequestCtx, a *LiveApp) (code int, reason string) {
	protocol, err := protocolOf(ctx)
	switch {
	case a == nil:
		return closeNoApp, "no application has this key"
	case a.Disabled:
		return closeDisabled, "the application is disabled"
	case err != nil:
		return closeVersion, "the protocol must be a number: 5, 6 or 7"
	case protocol < 5 || protocol > 7: // what differs is in the clients
		return closeProtocol, "the protocol must be 5, 6 or 7"
	case !a.origin(string(ctx.Request.Header.Peek("Origin"))):
		return closeForbidden, "pages of this origin may not connect"
	case h.leaving.Load():
		return closeReconnect, "the server leaves: reconnect"
	}
	return 0, ""
}

// admit counts one more socket, unless there is no space for it.
func (h *Hub) admit(a *LiveApp, from netip.Addr) (v *visitor, code int, reason string) {
	if !h.hasRoom(1, 0) {
		a.Reached(limitMemory, "")
		return nil, closeOverfull, "the server has no memory for more sockets"
	}
	if h.connections.Add(1) > int64(h.cfg.MaxConnections) {
		h.connections.Add(-1)
		a.Reached(limitConnections, "")
		return nil, closeOverfull, "the server has no room for more sockets"
	}
	if a.connections.Add(1) > int64(a.MaxConnections) && a.MaxConnections > 0 {
		h.dismiss(a)
		a.Reached(limitAppConnections, "")
		return nil, closeOverQuota, "the application has as many sockets as it may have"
	}
	if v = h.visitors.enter(from); v == nil {
		h.dismiss(a)
		a.Reached(limitVisitorConnections, from.String())
		return nil, closeOverfull, "too many sockets from this address"
	}
	return v, 0, ""
}

// hasRoom is Config.HasRoom.
func (h *Hub) hasRoom(sockets, subscriptions int) bool {
	return h.cfg.HasRoom == nil || h.cfg.HasRoom(sockets, subscriptions)
}

func (h *Hub) dismiss(a *LiveApp) {
	a.connections.Add(-1)
	h.connections.Add(-1)
}

// refuse sends the reason and closes the socket. It blocks the handshake's goroutine for at most refusalLimit.
func refuse(ws *websocket.Conn, code int, reason string) {
	defer func() { _ = ws.Close() }() // the client was told
	_ = ws.SetWriteDeadline(time.Now().Add(refusalLimit))
	_ = ws.SetReadDeadline(time.Now().Add(refusalLimit))
	ws.SetReadLimit(defaultMaxMessage)

	if ws.WriteMessage(websocket.TextMessage, payload(errorFrame(code, reason))) != nil {
		return
	}
	if ws.WriteMessage(websocket.CloseMessage, websocket.FormatCloseMessage(code, reason)) != nil {
		return
	}
	for { // until the client has closed, so that no reset overtakes the reason
		if _, _, err := ws.NextReader(); err != nil {
			return
		}
	}
}

// take gives a shard the socket's descriptor, and the bytes that the client has sent already. It returns a close code
// if a limit is reached.
func (h *Hub) take(c *conn, ws *websocket.Conn, from netip.Addr) (code int, reason string) {
	v, code, reason := h.admit(c.app, from)
	if code != 0 {
		return code, reason
	}

	fd, leftover, err := h.detach(ws.NetConn())
	if err != nil {
		_ = ws.Close() // detach may have done it
		h.visitors.leave(v)
		h.dismiss(c.app)
		h.cfg.Log.Warn("websocket: a new socket failed right after its handshake", "error", err)
		return 0, ""
	}

	s := h.shards[h.next.Add(1)%uint64(len(h.shards))]
	c.id, c.shard, c.visitor, c.fd = newID(), s, v, fd
	c.seen.Store(h.time.Load())
	s.add(c, leftover)
	return 0, ""
}

// detach takes the descriptor away from fasthttp and from Go's poller, which every message would wake too. It closes
// their copy. After an error, the caller closes nc.
func (h *Hub) detach(nc net.Conn) (fd int, leftover []byte, err error) {
	wrapper, ok := nc.(interface{ UnsafeConn() net.Conn })
	if !ok {
		return 0, nil, errors.New("fasthttp gave a connection that cannot be unwrapped")
	}

	// After its deadline, a connection returns only the bytes that it has buffered. Once they are read, the wrapper
	// and its buffer are no longer needed.
	outer := wrapper.UnsafeConn()
	if err := nc.SetReadDeadline(time.Unix(1, 0)); err != nil {
		return 0, nil, err
	}
	leftover, err = io.ReadAll(nc)
	if err != nil && !errors.Is(err, os.ErrDeadlineExceeded) {
		return 0, nil, err
	}

	sc, ok := outer.(syscall.Conn)
	if !ok { // TLS
		fd, err = h.bridge(outer)
		return fd, leftover, err
	}

	defer func() { _ = nc.Close() }() // fd is another descriptor of the same socket
	raw, err := sc.SyscallConn()
	if err != nil {
		return 0, nil, err
	}
	var inner error
	err = raw.Control(func(p uintptr) { fd, inner = unix.FcntlInt(p, unix.F_DUPFD_CLOEXEC, 0) })
	return fd, leftover, errors.Join(err, inner)
}

// Serve accepts sockets from ln until Drain or Close, which close it.
func (h *Hub) Serve(ln net.Listener) error {
	h.mu.Lock()
	if h.leaving.Load() {
		h.mu.Unlock()
		return ln.Close()
	}
	if h.cfg.TLS != nil {
		ln = tls.NewListener(ln, h.cfg.TLS)
	}
	h.listener = ln
	h.mu.Unlock()
	err := h.server.Serve(ln)
	if h.leaving.Load() {
		return nil
	}
	return err
}
