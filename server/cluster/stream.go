package cluster

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"pogod/raftfsm"
	"pogod/server/cluster/identity"
)

const (
	raftPool = 3 // idle connections that raft keeps to a node

	// raftTimeout is the longest time for one RPC, counted from when the other side last received
	// part of it (sliding.go). Installing a snapshot may take this long for each raftScale bytes.
	// It is also how long an accepted connection may be silent in the middle of an RPC.
	raftTimeout = 5 * time.Second
	raftScale   = 4 << 20

	// raftHold is how long Dial waits for the peer connection to a node that did not answer. After
	// several quick failures, raft would not retry for up to ten seconds, and a restarted node
	// would be without its leader for that long.
	raftHold = time.Second
)

// transport is raft's network transport. It repeats a vote request on a new connection if a pooled
// connection is dead. Otherwise an election would miss a voter that has restarted, and would have
// to start again.
type transport struct {
	*raft.NetworkTransport // only sends
	server                 *raftServer
	roster                 *Roster
}

func newTransport(s *stream, log *slog.Logger) transport {
	logger := raftfsm.LibraryLog(log, "raft transport", slog.LevelDebug) // logDown already reports missing nodes
	t := raft.NewNetworkTransportWithConfig(&raft.NetworkTransportConfig{
		Logger: logger, Stream: s, MaxPool: raftPool, Timeout: raftTimeout, MsgpackUseNewTimeFormat: true,
		MaxRPCsInFlight: raftInFlight,
	})
	t.TimeoutScale = raftScale
	return transport{t, &raftServer{rpcs: make(chan raft.RPC), closed: s.closed}, s.roster}
}

// Consumer implements raft.Transport.
func (t transport) Consumer() <-chan raft.RPC { return t.server.rpcs }

// SetHeartbeatHandler implements raft.Transport.
func (t transport) SetHeartbeatHandler(handle func(raft.RPC)) { t.server.heartbeat.Store(&handle) }

// RequestVote implements raft.Transport.
func (t transport) RequestVote(
	id raft.ServerID, to raft.ServerAddress, req *raft.RequestVoteRequest, resp *raft.RequestVoteResponse,
) error {
	return again(func() error { return t.NetworkTransport.RequestVote(id, to, req, resp) })
}

// RequestPreVote implements raft.WithPreVote.
func (t transport) RequestPreVote(
	id raft.ServerID, to raft.ServerAddress, req *raft.RequestPreVoteRequest, resp *raft.RequestPreVoteResponse,
) error {
	return again(func() error { return t.NetworkTransport.RequestPreVote(id, to, req, resp) })
}

// again repeats a call that failed quickly on a connection, until all pooled connections are used
// up. It does not repeat a call that failed to dial.
func again(call func() error) (err error) {
	for range raftPool + 1 {
		begun := time.Now()
		err = call()
		if _, dialing := errors.AsType[*dialError](err); err == nil || dialing || time.Since(begun) > time.Second {
			return err
		}
	}
	return err
}

// dialError is an error of dialing a node.
type dialError struct{ err error }

func (e *dialError) Error() string { return e.err.Error() }
func (e *dialError) Unwrap() error { return e.err }

// stream implements raft.StreamLayer over the port. Addresses are those of raftAddress.
type stream struct {
	own    identity.Peer // this node, as it was at Open
	table  *peerTable
	roster *Roster
	port   *port
	closed chan struct{}
	once   sync.Once
}

// Dial implements raft.StreamLayer.
func (s *stream) Dial(to raft.ServerAddress, timeout time.Duration) (net.Conn, error) {
	id := nodeAt(to)
	if s.table.address(id) == "" {
		return nil, &dialError{fmt.Errorf("the address of node %s is not known", id)}
	}

	k, err := s.dial(id, min(timeout, dialFor))
	if err != nil && s.roster.awaitConn(id, raftHold) {
		k, err = s.dial(id, min(timeout, dialFor))
	}
	if err != nil {
		return nil, &dialError{err}
	}
	if k.credential != credentialAt(to) { // its answers must never count as a voter's
		_ = k.Close()
		return nil, &dialError{errDisposable}
	}
	return &slidingConn{conn: k}, nil
}

func (s *stream) dial(id string, timeout time.Duration) (*conn, error) {
	k, err := s.port.dial(s.table.address(id), id, identity.ProtoRaft, timeout)
	if err != nil {
		return nil, err
	}
	if err := s.exchangeOpenings(k); err != nil {
		_ = k.Close()
		return nil, err
	}
	return k, nil
}

// exchangeOpenings begins a connection of raft. Each side, the dialer first, sends the last opening number that it
// knows of the other (8 bytes, little-endian). A node that finds its own number lower refuses the connection, so it
// neither votes nor gets votes.
func (s *stream) exchangeOpenings(k *conn) error {
	if err := k.SetDeadline(time.Now().Add(dialFor)); err != nil {
		return err
	}
	say := func() error { return binary.Write(k, binary.LittleEndian, s.table.version(k.node)) }
	if err := inTurn(k.dialed, say, func() error { return s.hearOpening(k) }); err != nil {
		return err
	}
	return k.SetDeadline(time.Time{})
}

// hearOpening reads which opening of this node the other side knows. It fails with errOutdated.
func (s *stream) hearOpening(k *conn) error {
	own := s.own
	if err := binary.Read(k, binary.LittleEndian, &own.Version); err != nil {
		return err
	}

	// If that opening is later than this node's own, watchOutdated stops the node.
	s.table.hearFrom(k, []identity.Peer{own})
	if s.table.isOutdated() {
		return errOutdated
	}
	return nil
}

// Accept implements net.Listener. It only waits for Close, because raftServer gets the accepted connections.
func (s *stream) Accept() (net.Conn, error) {
	<-s.closed
	return nil, net.ErrClosed
}

// Close implements net.Listener: raft gets no more requests.
func (s *stream) Close() error {
	s.once.Do(func() { close(s.closed) })
	return nil
}

// Addr implements net.Listener: the node's id.
func (s *stream) Addr() net.Addr { return nodeAddr(s.own.ID) }

type nodeAddr string

func (nodeAddr) Network() string  { return "pogod" }
func (a nodeAddr) String() string { return string(a) }

// raftConn is an accepted connection of raft. The other side must not fall silent within a request,
// because that could block raft's only thread. It may be silent between them: raft keeps connections
// for the next vote.
//
// A node that was removed can start no further RPC. dropOutsiders closes its connections too, but in the background,
// after the peer table is on disk. Only the check in Read keeps raft from hearing the node until then.
type raftConn struct {
	*conn
	inside atomic.Bool
}

func (k *raftConn) Read(p []byte) (int, error) {
	inside := k.inside.Load()
	var deadline time.Time
	if inside {
		deadline = time.Now().Add(raftTimeout)
	}
	if err := k.SetReadDeadline(deadline); err != nil {
		return 0, io.EOF // this side has closed it
	}

	n, err := k.conn.Read(p)
	if !inside && k.port.table.isRemoved(k.node) { // since it connected
		return 0, io.EOF
	}
	if n > 0 {
		k.inside.Store(true)
	} else if err != nil && !inside {
		err = io.EOF // a node that went away is no error
	}
	return n, err
}

func (k *raftConn) Write(p []byte) (int, error) {
	if err := k.SetWriteDeadline(time.Now().Add(raftTimeout)); err != nil {
		return 0, err
	}
	return k.conn.Write(p)
}

// endRequest notes that a request has been read. No byte of the next one has: a Read returns bytes of at most one TLS
// record, and the other side starts each request with a new record.
func (k *raftConn) endRequest() { k.inside.Store(false) }
