package raftfsm

import (
	"errors"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"net"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
	"golang.org/x/sys/unix"

	"pogod/internal/clock"
	"pogod/raftfsm/disk"
	"pogod/raftfsm/transport"
	"pogod/storage"
)

// Stream is a data file on its way from one node to another.
type Stream struct {
	Peer    string // the other node; "" when it is not known
	Sending bool   // false: this node receives it
	Bytes   int64  // so far
	Total   int64  // 0: not known yet
	Since   time.Time
}

// errCut is the error of a stream that did not finish.
var errCut = errors.New("raftfsm: the stream was cut off")

// streams tracks the running transfers of data files, and the members for which the log is kept.
//
// No snapshot is taken while a stream runs, or until its receiver has caught up. A snapshot
// would delete the entries that the receiver needs next, and the file would be sent again and
// again.
type streams struct {
	clock clock.Clock
	log   *slog.Logger

	mu       sync.Mutex // guards the rest
	active   []*stream
	held     map[string]logHold   // the log is kept for members that got a whole file
	unused   map[string]time.Time // when a member got a file, if it has taken no entry since
	backoff  map[string]backoff   // members that did not accept the last file
	sent     uint64               // whole streams, since the start
	received uint64
}

// stream is one transfer. peer is guarded by streams.mu.
type stream struct {
	peer    string
	sending bool
	bytes   atomic.Int64
	total   atomic.Int64
	since   time.Time
}

func newStreams(c clock.Clock, log *slog.Logger) *streams {
	return &streams{
		clock: c, log: log, held: map[string]logHold{}, unused: map[string]time.Time{}, backoff: map[string]backoff{},
	}
}

// backoff is the pause for a member that did not accept the data file. Its disk may be full, and the file may be large.
type backoff struct {
	times  int
	failed time.Time // the last time
	until  time.Time
}

// The pause before the file is sent to a member again. The second attempt has no pause. After that
// the pause doubles each time.
const (
	minBackoff = 5 * time.Second
	maxBackoff = 2 * time.Minute
)

// forgetBackoff is how long a failure is remembered. Worker nodes die during a transfer, and never come back.
const forgetBackoff = 24 * time.Hour

// ErrBackoff is returned instead of sending the data file, while the member's pause lasts.
var ErrBackoff = errors.New("raftfsm: the member did not accept the data file; it will be sent again later")

// waits reports whether a member's pause still lasts.
func (s *streams) waits(peer string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.clock.Now().Before(s.backoff[peer].until)
}

// took notes whether a member accepted the file.
func (s *streams) took(peer string, ok bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if ok {
		delete(s.backoff, peer)
		delete(s.unused, peer)
		return
	}

	now := s.clock.Now()
	s.unused[peer] = now
	maps.DeleteFunc(s.backoff, func(_ string, v backoff) bool { return now.Sub(v.failed) > forgetBackoff })
	v := s.backoff[peer]
	v.failed = now
	if v.times > 0 {
		v.until = now.Add(min(minBackoff<<min(v.times-1, 10), maxBackoff))
	}
	v.times++
	s.backoff[peer] = v
}

// forget removes a stream that never started.
func (s *streams) forget(t *stream) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.active = slices.DeleteFunc(s.active, func(o *stream) bool { return o == t })
}

func (s *streams) begin(t *stream) {
	t.since = s.clock.Now()
	s.mu.Lock()
	defer s.mu.Unlock()
	s.active = append(s.active, t)
}

// end removes a stream; a second call does nothing. err is nil if the stream was complete.
func (s *streams) end(t *stream, err error) {
	s.mu.Lock()
	i := slices.Index(s.active, t)
	if i < 0 {
		s.mu.Unlock()
		return
	}
	s.active = slices.Delete(s.active, i, i+1)
	if t.sending {
		delete(s.held, t.peer) // it had no use for the entries after an earlier file
	}
	switch { // a node that got only part of a file needs a whole file again, not entries
	case err == nil && t.sending:
		s.sent++
		if t.peer != "" {
			s.holdFor(t.peer)
		}
	case err == nil:
		s.received++
	}
	peer := t.peer
	s.mu.Unlock()

	text := "the data file was received from another node"
	if t.sending {
		text = "the data file was sent to another node"
	}
	attrs := []any{"bytes", t.bytes.Load(), "took", s.clock.Now().Sub(t.since).Round(time.Millisecond)}
	if peer != "" {
		attrs = append(attrs, "node", peer)
	}
	if err != nil {
		s.log.Warn("a transfer of the data file did not finish; it will start again if needed",
			append(attrs, "sending", t.sending, "reason", err)...)
		return
	}
	s.log.Info(text, attrs...)
}

// to names the node that a stream goes to.
func (s *streams) to(t *stream, peer string) {
	s.setPeer(t, peer)
	s.log.Info("sending the data file to a node that lags behind the log", "node", peer, "bytes", t.total.Load())
}

// setPeer names the node at the other end of a stream.
func (s *streams) setPeer(t *stream, peer string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	t.peer = peer
}

// all returns the running streams, and how many were completed.
func (s *streams) all() (running []Stream, sent, received uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, t := range s.active {
		running = append(running, Stream{t.peer, t.sending, t.bytes.Load(), t.total.Load(), t.since})
	}
	return running, s.sent, s.received
}

// outgoing is a copy as raft reads it. Close ends it.
type outgoing struct {
	*io.PipeReader
	s *streams
	t *stream
}

// send begins a stream of a copy, which it closes.
func (s *streams) send(c *storage.Copy) *outgoing {
	t := &stream{sending: true}
	t.total.Store(c.Size())
	s.begin(t)
	r, w := io.Pipe()
	go func() { // ended by the end of the copy, or by Close
		err := errors.Join(c.Send(w), c.Close())
		_ = w.CloseWithError(err) // nil means EOF; never fails
	}()
	return &outgoing{r, s, t}
}

// Read implements io.Reader.
func (o *outgoing) Read(p []byte) (int, error) {
	n, err := o.PipeReader.Read(p)
	o.t.bytes.Add(int64(n))
	return n, err
}

// Close implements io.Closer.
func (o *outgoing) Close() error {
	err := o.PipeReader.Close()
	var end error
	if o.t.bytes.Load() < o.t.total.Load() {
		end = errCut
	}
	o.s.end(o.t, end)
	return err
}

// incoming is a stream that is received.
type incoming struct {
	*storage.Incoming
	s      *streams
	t      *stream
	path   string
	looked bool // the free space was checked
}

// ErrNoSpaceForFile is returned for a data file that the disk has no space for.
var ErrNoSpaceForFile = errors.New("raftfsm: the disk has no space for the data file of the other nodes")

func (s *streams) receive(path string) (*incoming, error) {
	in, err := storage.Receive(path)
	if err != nil {
		return nil, err
	}
	t := &stream{}
	s.begin(t)
	s.log.Info("this node lags behind the log and is receiving the data file")
	return &incoming{Incoming: in, s: s, t: t, path: path}, nil
}

func (i *incoming) Write(p []byte) (int, error) {
	n, err := i.Incoming.Write(p)
	i.t.bytes.Store(i.Received())
	i.t.total.Store(i.Total())
	if total := i.Total(); err == nil && total > 0 && !i.looked {
		i.looked = true
		err = i.checkSpace(total)
	}
	return n, err
}

// checkSpace fails if the whole file does not fit on the disk. A full disk would stop the log too.
func (i *incoming) checkSpace(total int64) error {
	var st unix.Statfs_t
	if err := unix.Statfs(filepath.Dir(i.path), &st); err != nil {
		return err
	}
	if free := int64(st.Bavail) * st.Bsize; free < total-i.Received() {
		return fmt.Errorf("%w: it needs %s, and %s has %s free; free some space there",
			ErrNoSpaceForFile, disk.Size(total), filepath.Dir(i.path), disk.Size(free))
	}
	return nil
}

func (i *incoming) finished() { i.s.end(i.t, nil) }

func (i *incoming) drop(err error) error {
	i.s.end(i.t, err)
	return i.Cancel()
}

// streamed is a transport that tells streams which member receives a file, and which has caught up.
type streamed struct {
	transport.Member
	streams *streams
	applied func() uint64 // on this node
}

// InstallSnapshot implements raft.Transport.
func (t streamed) InstallSnapshot(
	id raft.ServerID, to raft.ServerAddress, args *raft.InstallSnapshotRequest,
	resp *raft.InstallSnapshotResponse, data io.Reader,
) error {
	o, ok := data.(*outgoing)
	if !ok {
		return t.Member.InstallSnapshot(id, to, args, resp, data)
	}
	if t.streams.waits(string(id)) {
		t.streams.forget(o.t)
		return ErrBackoff
	}

	t.streams.to(o.t, string(id))
	err := t.Member.InstallSnapshot(id, to, args, resp, data)
	if _, lost := errors.AsType[*net.OpError](err); !lost { // a member that restarts gets it as soon as it is back
		t.streams.took(string(id), err == nil && resp.Success)
	}
	return err
}
