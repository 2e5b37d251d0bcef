package link

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"sync"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// MaxSocketPath is the longest path of a unix socket on Linux, in bytes.
const MaxSocketPath = 107

// Handler serves the connections of a Server. Its methods are called from the
// connection's own goroutine, one at a time for one connection.
type Handler interface {
	// Serve handles one frame after Hello. For an operation that has an answer
	// it calls c.Answer exactly once, before it returns or later from anywhere.
	// fields alias a buffer that is reused when Serve returns. An error closes
	// the connection and is logged.
	Serve(c *Conn, op Op, fields *Fields) error
	// Closed is called once when the connection has ended, after the last Serve.
	Closed(c *Conn)
}

// Greeter is a Handler that sends a greeting on each new connection.
type Greeter interface {
	// Greeting is the body of Hello's answer, see AppendGreeting.
	Greeting() []byte
}

// Peer describes the other end of a connection, from its Hello and from the kernel.
type Peer struct {
	Role Role
	Name string // the worker's, the host's or the tool's
	PID  int    // of the process that connected, from the kernel
}

// Conn is one accepted connection.
type Conn struct {
	Peer Peer
	// State belongs to the Handler.
	State any

	version int64 // of its Hello

	nc  *net.UnixConn
	wmu sync.Mutex // guards out and writes to nc
	out []byte
}

// Answer sends an answer. It is safe from any goroutine and returns an error when
// the peer is gone.
func (c *Conn) Answer(code int32, body []byte) error {
	if len(body)+4 > MaxFrame {
		return ErrTooLong
	}
	c.wmu.Lock()
	defer c.wmu.Unlock()
	c.out = appendAnswer(c.out[:0], code, body)
	_, err := c.nc.Write(c.out)
	if cap(c.out) > 1<<20 {
		c.out = nil // do not keep the buffer of one large answer
	}
	return err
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

	mu     sync.Mutex // guards conns and closed
	conns  map[*Conn]struct{}
	closed bool
	wg     sync.WaitGroup // the accept loop and one goroutine per connection
}

// Config describes a node's socket.
type Config struct {
	Path  string
	Group int // the id of the group whose members may connect too, or Nobody
}

// Listen serves a socket at path to this process's user alone. See Config.Listen.
func Listen(path string, h Handler, log *slog.Logger) (*Server, error) {
	return Config{Path: path, Group: Nobody}.Listen(h, log)
}

// Listen makes the socket, as Open does, and serves it until Close.
func (cfg Config) Listen(h Handler, log *slog.Logger) (*Server, error) {
	ln, err := Open(cfg.Path, cfg.Group)
	if err != nil {
		return nil, fmt.Errorf("[node] socket: %w", err)
	}
	s := &Server{cfg: cfg, h: h, log: log, ln: ln, conns: map[*Conn]struct{}{}}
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

	// Use a temporary name until the mode is right, so that no other user can connect in between.
	tmp := filepath.Join(filepath.Dir(path), fmt.Sprintf(".s%d", os.Getpid()))
	_ = os.Remove(tmp)
	ln, err := net.ListenUnix("unix", &net.UnixAddr{Name: tmp, Net: "unix"})
	if err != nil {
		return nil, fmt.Errorf("listen on %s: %w", path, err)
	}
	ln.SetUnlinkOnClose(false)

	if err := errors.Join(allow(tmp, group), os.Rename(tmp, path)); err != nil {
		_ = ln.Close()
		_ = os.Remove(tmp)
		return nil, fmt.Errorf("listen on %s: %w", path, err)
	}
	return ln, nil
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
	s.closed = true
	for c := range s.conns {
		_ = end(c.nc) // a peer that is gone needs nothing
	}
	s.mu.Unlock()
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
		s.wg.Go(func() { s.serve(nc) }) // ended by the peer, or by Close
	}
}

func (s *Server) serve(nc *net.UnixConn) {
	defer func() { _ = nc.Close() }()
	c := &Conn{nc: nc}
	r := bufio.NewReaderSize(nc, 32<<10)
	if err := s.admit(c, r); err != nil {
		s.log.Warn("link: refused a connection", "error", err)
		return
	}

	s.mu.Lock()
	if s.closed {
		s.mu.Unlock()
		return
	}
	s.conns[c] = struct{}{}
	s.mu.Unlock()
	defer func() {
		s.mu.Lock()
		delete(s.conns, c)
		s.mu.Unlock()
		s.h.Closed(c)
	}()

	// Greet only now: the peer then sends its call, and Shutdown must know the connection.
	if err := s.greet(c); err != nil {
		return // the peer has gone
	}

	var buf []byte
	for {
		op, body, err := readFrame(r, buf)
		if err != nil {
			if errors.Is(err, ErrFrame) || errors.Is(err, ErrTooLong) {
				s.log.Warn("link: closed a connection", "pid", c.Peer.PID, "error", err)
			}
			return
		}
		if buf = body; cap(buf) > 1<<20 {
			buf = nil // body keeps it for this frame only
		}
		if c.version == firstVersion {
			body = fromFirstVersion(op, body)
		}
		if err := s.h.Serve(c, op, NewFields(body)); err != nil {
			s.log.Warn("link: closed a connection", "pid", c.Peer.PID, "op", op, "error", err)
			return
		}
	}
}

// admit checks the peer's user and reads Hello.
func (s *Server) admit(c *Conn, r *bufio.Reader) error {
	var cred *unix.Ucred
	err := WithDescriptor(c.nc, func(fd int) (err error) {
		cred, err = unix.GetsockoptUcred(fd, unix.SOL_SOCKET, unix.SO_PEERCRED)
		return err
	})
	if err != nil {
		return err
	}
	uid := os.Getuid()
	guest := int(cred.Uid) != uid && cred.Uid != 0
	if guest && s.cfg.Group == Nobody {
		return fmt.Errorf("process %d runs as user %d, the node as %d", cred.Pid, cred.Uid, uid)
	}

	_ = c.nc.SetReadDeadline(time.Now().Add(10 * time.Second))
	op, body, err := readFrame(r, nil)
	if err != nil {
		return err
	}
	_ = c.nc.SetReadDeadline(time.Time{})

	f := NewFields(body)
	version, role, name := f.Int(), Role(f.Int()), f.String()
	switch {
	case op != Hello || f.Done() != nil:
		err = fmt.Errorf("%w: a connection must begin with Hello", ErrFrame)
	case version != Version && (version != firstVersion || role == RoleHost):
		err = fmt.Errorf("process %d speaks version %d of the link and this node %d: "+
			"use the pogo.so that was built with this pogod", cred.Pid, version, Version)
	case role < RolePHP || role > RoleHost:
		err = fmt.Errorf("%w: role %d", ErrFrame, role)
	case guest && role == RoleHost:
		err = fmt.Errorf("process %d runs as user %d, and only the node's user may be a host", cred.Pid, cred.Uid)
	}
	if err != nil {
		_ = c.Answer(5, []byte(err.Error()))
		return err
	}

	c.Peer, c.version = Peer{Role: role, Name: name, PID: int(cred.Pid)}, version
	return nil
}

// greet answers Hello.
func (s *Server) greet(c *Conn) error {
	var greeting []byte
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
