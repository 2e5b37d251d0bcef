package raftfsm

import (
	"cmp"
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"sync/atomic"
	"time"

	"pogod/internal/clock"
	"pogod/raftfsm/wal"

	"github.com/hashicorp/raft"
)

// Peers are the other members, before raft runs.
type Peers interface {
	// Fetch asks the members for a data file, and passes the stream that Group.SendState writes to
	// take. It returns nil once take has accepted a file.
	Fetch(ctx context.Context, take func(node string, r io.Reader) error) error
}

// stateHeader begins a data file that one node sends to another:
//
//	length 4, little-endian | header, JSON | a copy as storage writes it
type stateHeader struct {
	Meta raft.SnapshotMeta `json:"meta"`

	// The FileOrigin of the file on its sender.
	Agreed     uint64 `json:"agreed,omitempty"`
	ReceivedAt uint64 `json:"received_at,omitempty"`
}

const maxStateHeader = 1 << 20

// The pause before the members are asked again. It doubles each time that one has sent a file in vain.
const (
	minRebuildPause = time.Second
	maxRebuildPause = 15 * time.Second
)

// errNotYet is returned for a data file that this node cannot continue from.
var errNotYet = errors.New("its data file does not reach this node's log yet")

// sentInVain is the error of a data file that a member has begun to send, and that this node has not taken.
type sentInVain struct{ error }

func (e sentInVain) Unwrap() error { return e.error }

// SendState writes this node's data file for another node, whose own file cannot be used.
func (g *Group) SendState(node string, w io.Writer) error {
	if g.Soundness.IsMarked() {
		return errDiffers
	}
	c, meta, err := g.copyApplied()
	if err != nil {
		return err
	}
	out := g.streams.send(c)
	defer func() { _ = out.Close() }() // it ends the copy, too
	if meta.Index == 0 {
		return fmt.Errorf("node %s has applied nothing yet", g.cfg.Dir.NodeID())
	}

	g.streams.to(out.t, node)
	origin := g.Soundness.FileOrigin() // after the copy began: it must not be that of a file which was replaced before
	b, err := json.Marshal(stateHeader{Meta: *meta, Agreed: origin.AgreedAt, ReceivedAt: origin.ReceivedAt})
	if err != nil {
		return err
	}
	if _, err := w.Write(append(binary.LittleEndian.AppendUint32(nil, uint32(len(b))), b...)); err != nil {
		return err
	}
	_, err = io.Copy(w, out)
	return err
}

// fetcher gets a data file from another member, before raft runs.
type fetcher struct {
	cfg       Config
	log       *wal.Log
	snaps     *snapshotStore
	streams   *streams
	soundness *Soundness
}

// rebuild replaces this node's unusable data file with that of another member. The log is intact,
// so the node keeps its id and its votes. It must fetch the file itself: raft is not running yet,
// and the leader would never send a file to a node that has the entries.
//
// It takes a file that ends after the node's log, or at an entry that the log shares. It cannot wait for a newer
// one, because no file advances without a quorum.
func (f *fetcher) rebuild(ctx context.Context, reason error, fetch func() error) error {
	f.cfg.Log.Error("this node does not serve until it has fetched the data file of another node", "reason", reason)
	waiting := &waitError{reason: reason}
	if f.cfg.Rebuilding != nil {
		f.cfg.Rebuilding(waiting, func() []Stream {
			running, _, _ := f.streams.all()
			return running
		})
	}

	last, pause := "", minRebuildPause
	for {
		err := fetch()
		if err == nil {
			break
		}
		if errors.Is(err, errNoSoundFile) {
			return err
		}

		waiting.last.Store(&err)
		if ctx.Err() != nil {
			return fmt.Errorf("%w; no other node supplied a replacement: %w", reason, errors.Join(ctx.Err(), err))
		}
		if last != err.Error() {
			last = err.Error()
			f.cfg.Log.Warn("no data file from another node yet", "reason", err)
		}

		if _, sent := errors.AsType[sentInVain](err); !sent {
			pause = minRebuildPause
		}
		clock.Sleep(f.cfg.Clock, pause, ctx.Done())
		pause = min(2*pause, maxRebuildPause)
	}

	if err := os.Remove(f.cfg.Dir.File(damagedFile)); err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}
	f.cfg.Log.Info("this node's data file was replaced with a copy from another node")
	return nil
}

// waitError is why a node fetches a data file, and why its last try has failed.
type waitError struct {
	reason error
	last   atomic.Pointer[error]
}

func (e *waitError) Unwrap() error { return e.reason }

func (e *waitError) Error() string {
	if last := e.last.Load(); last != nil {
		return fmt.Sprintf("%v; the last try has failed: %v", e.reason, *last)
	}
	return e.reason.Error()
}

// headStartWithin bounds headStart. The node counts as down meanwhile, so a larger file must come through raft.
const headStartWithin = 10 * time.Second

// headStart fetches the first data file of a new node. While the leader's log is whole, raft would send all of it, with
// a sync for every 64 entries. Under load that takes minutes.
func (f *fetcher) headStart(ctx context.Context) {
	_, last, err := f.log.Indexes()
	if !f.cfg.HeadStart || err != nil || last > 0 || f.snaps.marker() != nil {
		return
	}

	ctx, cancel := context.WithTimeout(ctx, headStartWithin)
	defer cancel()
	if err := f.fetch(ctx, anyFile); err != nil {
		f.cfg.Log.Info("this node begins without a data file, and gets its data from the leader", "reason", err)
	}
}

// fetch takes the data file of the first member whose header passes check, and from which this node can continue.
func (f *fetcher) fetch(ctx context.Context, check func(node string, h *stateHeader) error) error {
	return f.cfg.Peers.Fetch(ctx, func(node string, r io.Reader) error {
		h, err := readStateHeader(r)
		if err != nil {
			return err
		}

		if f.snaps.received() != "" { // an earlier file has failed only at the swap, and its marker says what to keep
			err = f.snaps.swap()
		} else if err = cmp.Or(check(node, h), f.reaches(&h.Meta)); err == nil {
			err = f.swapIn(node, h, r)
		}
		if err != nil {
			return sentInVain{err}
		}
		return nil
	})
}

// anyFile is the check of a fetch that needs none.
func anyFile(string, *stateHeader) error { return nil }

// swapIn stores the copy that follows a header, and makes it the data file.
func (f *fetcher) swapIn(node string, h *stateHeader, r io.Reader) error {
	m := marker{Meta: h.Meta, Received: receivedName(), FileOrigin: FileOrigin{AgreedAt: h.Agreed}, fetched: true}
	m.Meta.ID += "-received"
	in, err := f.streams.receive(f.snaps.path(m.Received))
	if err != nil {
		return err
	}

	f.streams.setPeer(in.t, node)
	n, err := io.Copy(in, io.LimitReader(r, h.Meta.Size))
	if err == nil && n != h.Meta.Size {
		err = io.ErrUnexpectedEOF
	}
	if err == nil {
		err = f.snaps.take(in, &m)
	}
	if err != nil {
		return errors.Join(err, in.drop(err))
	}
	return f.snaps.swap()
}

// reaches checks that this node can continue from another node's data file. The file must end after this node's log, or
// at an entry that the log has with the same term. Later entries of the log stay, because other nodes may rely on them.
func (f *fetcher) reaches(meta *raft.SnapshotMeta) error {
	if err := f.checkNoGap(meta); err != nil {
		return err
	}
	first, last, err := f.log.Indexes()
	if err != nil || meta.Index > last {
		return err
	}

	if meta.Index >= first {
		var l raft.Log
		if err := f.log.GetLog(meta.Index, &l); err != nil {
			return err
		}
		if l.Term == meta.Term {
			return nil
		}
	}
	return fmt.Errorf("%w: it ends at entry %d, and the log at %d", errNotYet, meta.Index, last)
}

// checkNoGap fails for a data file that ends before this node's snapshot, unless the log has all entries in between.
func (f *fetcher) checkNoGap(meta *raft.SnapshotMeta) error {
	m := f.snaps.marker()
	if m == nil || meta.Index >= m.Meta.Index {
		return nil
	}
	if f.log.TermOf(meta.Index) != 0 && f.log.TermOf(m.Meta.Index) == m.Meta.Term {
		return nil
	}
	return fmt.Errorf("%w: it ends at entry %d, and the last snapshot here at %d", errNotYet, meta.Index, m.Meta.Index)
}

func readStateHeader(r io.Reader) (*stateHeader, error) {
	b := make([]byte, 4)
	if _, err := io.ReadFull(r, b); err != nil {
		return nil, fmt.Errorf("it sent no data file: %w", err)
	}
	n := binary.LittleEndian.Uint32(b)
	if n > maxStateHeader {
		return nil, fmt.Errorf("%w: a header of %d bytes", ErrForeignStream, n)
	}

	b = make([]byte, n)
	if _, err := io.ReadFull(r, b); err != nil {
		return nil, fmt.Errorf("it sent no data file: %w", err)
	}

	var h stateHeader
	if err := json.Unmarshal(b, &h); err != nil {
		return nil, fmt.Errorf("%w: %w", ErrForeignStream, err)
	}
	if h.Meta.Index == 0 || h.Meta.Size <= 0 {
		return nil, fmt.Errorf("%w: its header has no index or no size", ErrForeignStream)
	}
	return &h, nil
}
