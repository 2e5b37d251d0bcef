package link

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"pogod/internal/memory"
)

// MaxSocketPath is the longest path of a unix socket on Linux, in bytes.
const MaxSocketPath = 107

// Handler serves the connections of a Server. Its methods are called from the
// connection's own goroutine, one at a time for one connection.
type Handler interface {
	// Serve handles one frame after Hello. For an operation that has an answer
	// it calls c.Answer exactly once, before it returns or later from anywhere, or c.Promise.
	// fields alias a buffer that is reused when Serve returns. An error closes
	// the connection and is logged.
	Serve(c *Conn, op Op, fields *Fields) error
	// Closed is called once when the connection has ended, after the last Serve.
	Closed(c *Conn)
}

// Greeter is a Handler with its own greeting for each new connection. That of any other names no pools.
type Greeter interface {
	// Greeting is the body of Hello's answer, see AppendGreeting.
	Greeting() []byte
}

// Peer describes the other end of a connection, from its Hello and from the kernel.
type Peer struct {
	Role Role
	Name string // the worker's, the host's or the tool's
	PID  int    // of the process that connected, from the kernel
	// Guest is set for another user than the node's and root: a member of Config.Group. See guests.go.
	Guest bool
}

// Conn is one accepted connection.
type Conn struct {
	Peer Peer
	// State belongs to the Handler.
	State any
	// Frames counts those after Hello, with the one that is being served. Only Serve may read it.
	Frames uint64
	// BeforeNext is called once, before the next frame is served. Only Serve may set it.
	BeforeNext func()
	// HasLeftUnread says that the peer has closed without reading all of its last answer. Only Closed may read it.
	HasLeftUnread bool

	nc   *net.UnixConn
	raw  syscall.RawConn // of nc
	wmu  sync.Mutex      // guards out, sent and writes to nc
	out  []byte
	sent int // bytes of out, see sendNow

	sender func(fd uintptr) // sendNow, allocated once
	fields Fields           // of the frame that is being served

	promised sync.WaitGroup // at most one Promise
	owes     atomic.Bool    // nothing of its answer was sent yet
	promises *atomic.Int64  // of the whole server
}

// InlineAnswer is the largest answer that needs no goroutine of its own: it fits the socket's buffer,
// which is empty while the peer waits.
const InlineAnswer = 64 << 10

// Answer sends an answer. It is safe from any goroutine and returns an error when
// the peer is gone.
func (c *Conn) Answer(code int32, body []byte) error {
	if len(body) > InlineAnswer {
		return Holding{c, &memory.Claim{}}.Answer(code, body)
	}
	c.wmu.Lock()
	defer c.wmu.Unlock()

	if rest := c.beginAnswer(code, body); len(rest) > 0 {
		return c.write(bytes.NewReader(rest))
	}
	return nil
}

// AnswerWithFile is Answer for at most InlineAnswer bytes. The peer also gets a descriptor of the file, unless the
// kernel refuses that.
func (c *Conn) AnswerWithFile(code int32, body []byte, file *os.File) error {
	c.wmu.Lock()
	defer c.wmu.Unlock()

	c.out, c.sent = appendAnswer(c.out[:0], code, body), 0
	_ = c.raw.Control(func(fd uintptr) { // after an error, the answer goes without the file
		rights := unix.UnixRights(int(file.Fd()))
		c.sent, _ = unix.SendmsgN(int(fd), c.out, rights, nil, unix.MSG_DONTWAIT|unix.MSG_NOSIGNAL)
	})
	if rest := c.out[c.sent:]; len(rest) > 0 {
		return c.write(bytes.NewReader(rest))
	}
	return nil
}

// beginAnswer sends as much of an answer as the socket takes at once, and returns the rest. wmu is held.
func (c *Conn) beginAnswer(code int32, body []byte) (rest []byte) {
	c.out, c.sent = appendAnswer(c.out[:0], code, body), 0
	_ = c.raw.Control(c.sender) // after an error, writing the rest fails too
	return c.out[c.sent:]
}

// sendNow writes as much of out as the socket takes at once. wmu is held.
func (c *Conn) sendNow(fd uintptr) {
	if n, err := sendAtOnce(fd, c.out); err == nil {
		c.sent = n
	}
}

// Send sends a frame without an answer: control connections only.
func (c *Conn) Send(f Builder) error {
	b, err := f.Frame()
	if err != nil {
		return err
	}
	c.wmu.Lock()
	defer c.wmu.Unlock()
	_, err = c.nc.Write(b)
	return err
}

// Close ends the connection; Closed follows. It is idempotent.
func (c *Conn) Close() { _ = c.nc.Close() }

// Server accepts connections on a node's unix socket.
type Server struct {
	cfg Config
	h   Handler
	log *slog.Logger
	ln  *net.UnixListener

	guests   *guests
	promises atomic.Int64 // that are not answered

	mu    sync.Mutex // guards conns and end
	conns map[*Conn]struct{}
	end   func(*net.UnixConn) error // what stop does to each connection; nil until then
	wg    sync.WaitGroup            // the accept loop and one goroutine per connection
}

// Config describes a node's socket.
type Config struct {
	Path  string
	Group int  // the id of the group whose members may connect too, or Nobody
	HTTP  HTTP // serves the connections that begin with an HTTP request; nil: they are refused

	Budget *memory.Budget // for which long frames wait; nil: none
}

// Listen serves a socket at path to this process's user alone. See Config.Listen.
func Listen(path string, h Handler, log *slog.Logger) (*Server, error) {
	return Config{Path: path, Group: Nobody}.Listen(h, log)
}

// Listen makes the socket, as Open does, and serves it until Close.
func (cfg Config) Listen(h Handler, log *slog.Logger) (*Server, error) {
	return cfg.listen(h, log, newGuests(guestLimit()))
}

func (cfg Config) listen(h Handler, log *slog.Logger, g *guests) (*Server, error) {
	ln, err := Open(cfg.Path, cfg.Group)
	if err != nil {
		return nil, fmt.Errorf("[node] socket: %w", err)
	}

	s := &Server{cfg: cfg, h: h, log: log, ln: ln, guests: g, conns: map[*Conn]struct{}{}}
	s.wg.Go(s.accept) // ended by Close, which closes the listener
	return s, nil
}

// Nobody is the group argument of Open that allows no group.
const Nobody = -1

// Open creates a unix socket at path. This process's user can connect to it, and so can the members
// of the group with that id. It replaces an old socket, which is safe because the caller holds the
// lock of the data directory.
func Open(path string, group int) (*net.UnixListener, error) {
	if len(path) > MaxSocketPath {
		return nil, fmt.Errorf("the socket path %q has %d bytes and Linux allows %d: set a shorter one",
			path, len(path), MaxSocketPath)
	}
	if err := os.Remove(path); err != nil && !errors.Is(err, os.ErrNotExist) {
		return nil, fmt.Errorf("replace the old socket: %w", err)
	}

	// Use a temporary name until the group is right, so that no member is refused in between.
	tmp := filepath.Join(filepath.Dir(path), fmt.Sprintf(".s%d", os.Getpid()))
	_ = os.Remove(tmp)
	opened, err := (&net.ListenConfig{Control: ownerOnly}).Listen(context.Background(), "unix", tmp)
	if err != nil {
		return nil, fmt.Errorf("listen on %s: %w", path, err)
	}
	ln := opened.(*net.UnixListener)
	ln.SetUnlinkOnClose(false)

	if err := errors.Join(allow(tmp, group), os.Rename(tmp, path)); err != nil {
		_ = ln.Close()
		_ = os.Remove(tmp)
		return nil, fmt.Errorf("listen on %s: %w", path, err)
	}
	return ln, nil
}

// ownerOnly sets the mode that a socket's file is created with. Whatever the umask, no other user can connect early.
func ownerOnly(_, _ string, socket syscall.RawConn) error {
	var failed error
	err := socket.Control(func(fd uintptr) { failed = unix.Fchmod(int(fd), 0o600) })
	return errors.Join(err, failed)
}

// allow lets the file's owner connect to a socket, and the group.
func allow(path string, group int) error {
	if group == Nobody {
		return os.Chmod(path, 0o600)
	}
	if err := os.Chown(path, -1, group); err != nil {
		return fmt.Errorf("change its group to %d, which this process's user must belong to: %w", group, err)
	}
	return os.Chmod(path, 0o660)
}

// Shutdown stops accepting and reading. Calls that have arrived are still answered, and each
// connection closes after its last one. It waits for that until ctx ends. Call Close afterwards.
func (s *Server) Shutdown(ctx context.Context) {
	s.stop((*net.UnixConn).CloseRead) // bytes that have arrived are still read

	over := make(chan struct{})
	go func() { // ends when all connections have closed, which Close forces
		s.wg.Wait()
		close(over)
	}()
	select {
	case <-over:
	case <-ctx.Done():
	}
}

// Close stops accepting, ends every connection and waits for their goroutines.
func (s *Server) Close() {
	s.stop((*net.UnixConn).Close)
	s.wg.Wait()
}

// stop calls end for each connection, and accepts no new ones.
func (s *Server) stop(end func(*net.UnixConn) error) {
	s.mu.Lock()
	s.end = end
	for c := range s.conns {
		_ = end(c.nc) // a peer that is gone needs nothing
	}
	s.mu.Unlock()

	for _, nc := range backlog(s.ln) { // an HTTP client sends its call without waiting to be accepted
		s.begin(nc)
	}
	_ = s.ln.Close()
}

func (s *Server) accept() {
	for {
		nc, err := s.ln.AcceptUnix()
		if err != nil {
			if errors.Is(err, net.ErrClosed) {
				return
			}
			s.log.Warn("link: accept failed", "error", err)
			time.Sleep(10 * time.Millisecond) // out of descriptors: leave the others time to close theirs
			continue
		}
		s.begin(nc)
	}
}

// begin asks the kernel who has connected, and starts the connection's goroutine.
func (s *Server) begin(nc *net.UnixConn) {
	cred, err := Credentials(nc)
	if err != nil {
		s.log.Warn("link: refused a connection", "error", err)
		_ = nc.Close()
		return
	}
	c := &Conn{nc: nc, promises: &s.promises, Peer: Peer{PID: int(cred.Pid), Guest: s.guests.is(cred)}}
	c.raw, _ = nc.SyscallConn() // it has just worked for Credentials
	c.sender = c.sendNow

	leave, refusal := s.enter(c, cred)
	if leave == nil {
		_ = nc.Close()
		return
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	s.conns[c] = struct{}{}
	if s.end != nil {
		_ = s.end(nc) // as in stop
	}
	s.wg.Go(func() { // ended by the peer, or by Close
		s.serve(c, refusal)

		s.mu.Lock()
		delete(s.conns, c)
		s.mu.Unlock()
		leave()
		_ = nc.Close()
	})
}

// helloWithin is how long a new connection may stay silent.
const helloWithin = 10 * time.Second

// serve serves a connection in the protocol that it begins with. With a refusal, it only answers that.
func (s *Server) serve(c *Conn, refusal error) {
	r := bufio.NewReaderSize(newReader(c), 32<<10)
	_ = c.nc.SetReadDeadline(time.Now().Add(helloWithin))
	if _, err := r.Peek(4); err != nil { // it only looked whether the node runs, or stayed silent
		return
	}
	if s.cfg.HTTP != nil && beginsHTTP(r) {
		s.serveHTTP(c, r, refusal)
		return
	}

	if err := s.admit(c, r, refusal); err != nil {
		if refusal == nil { // enter has logged that
			s.warn(c, "link: refused a connection", "error", err)
		}
		return
	}

	s.mu.Lock()
	stopped := s.end != nil
	s.mu.Unlock()
	if !stopped {
		s.serveFrames(c, r)
	}
}

// serveFrames greets a connection, and serves its calls.
func (s *Server) serveFrames(c *Conn, r *bufio.Reader) {
	defer s.h.Closed(c)

	if err := s.greet(c); err != nil {
		return // the peer has gone
	}

	var buf []byte
	for ok := true; ok; {
		if op, length, isLong := peekLong(r); isLong {
			ok = s.serveLong(c, r, op, length)
		} else {
			buf, ok = s.serveFrame(c, r, buf)
		}
	}
}

// serveFrame reads and serves one frame. It returns the buffer for the next one, and false to end the connection.
func (s *Server) serveFrame(c *Conn, r *bufio.Reader, buf []byte) (next []byte, ok bool) {
	op, body, found := bufferedFrame(r)
	var err error
	if !found {
		op, body, err = readFrame(r, buf)
		buf = body
	}
	c.promised.Wait()
	if err != nil {
		if errors.Is(err, ErrFrame) || errors.Is(err, ErrTooLong) {
			s.warn(c, "link: closed a connection", "error", err)
		}
		return nil, false
	}
	return buf, s.handle(c, op, body)
}

// handle passes a frame to the Handler. It returns false to end the connection.
func (s *Server) handle(c *Conn, op Op, body []byte) (ok bool) {
	if before := c.BeforeNext; before != nil {
		c.BeforeNext = nil
		before()
	}

	c.Frames++
	c.fields = Fields{b: body}
	err := s.h.Serve(c, op, &c.fields)
	c.fields = Fields{} // it would keep a large frame in memory
	if err != nil {
		s.warn(c, "link: closed a connection", "op", op, "error", err)
	}
	return err == nil
}

// admit reads Hello. It answers with refusal, if there is one.
func (s *Server) admit(c *Conn, r *bufio.Reader, refusal error) error {
	if _, _, isLong := peekLong(r); isLong {
		return ErrTooLong
	}
	op, body, err := readFrame(r, nil)
	if err != nil {
		return err
	}
	_ = c.nc.SetReadDeadline(time.Time{})

	f := NewFields(body)
	version, role, name := f.Int(), Role(f.Int()), f.String()
	switch {
	case refusal != nil:
		err = refusal
	case op != Hello || f.Done() != nil:
		err = fmt.Errorf("%w: a connection must begin with Hello", ErrFrame)
	case version != Version:
		err = fmt.Errorf("process %d speaks version %d of the link and this node %d: "+
			"use the pogo.so that was built with this pogod", c.Peer.PID, version, Version)
	case role < RolePHP || role > RoleHost:
		err = fmt.Errorf("%w: role %d", ErrFrame, role)
	case c.Peer.Guest && role == RoleHost:
		err = errors.New("only the processes of the node's user may be hosts")
	}
	if err != nil {
		_ = c.Answer(5, []byte(err.Error()))
		return err
	}

	c.Peer.Role, c.Peer.Name = role, name
	return nil
}

// greet answers Hello.
func (s *Server) greet(c *Conn) error {
	greeting := AppendGreeting(nil, nil)
	if g, ok := s.h.(Greeter); ok {
		greeting = g.Greeting()
	}
	return c.Answer(1, greeting)
}

// WithDescriptor calls f with the descriptor of a socket, which stays open meanwhile.
func WithDescriptor(socket syscall.Conn, f func(fd int) error) error {
	raw, err := socket.SyscallConn()
	if err != nil {
		return err
	}

	var failed error
	err = raw.Control(func(fd uintptr) { failed = f(int(fd)) })
	return errors.Join(err, failed)
}

// Credentials asks the kernel for the process at the other end of a unix socket.
func Credentials(socket syscall.Conn) (cred *unix.Ucred, err error) {
	err = WithDescriptor(socket, func(fd int) (err error) {
		cred, err = unix.GetsockoptUcred(fd, unix.SOL_SOCKET, unix.SO_PEERCRED)
		return err
	})
	return cred, err
}
