package compare

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"pogod/internal/wake"
	"pogod/raftfsm"
)

// State is the part of *raftfsm.FSM that a Comparer needs.
type State interface {
	Digest(entry uint64) (raftfsm.Digest, error)
	Comparison() []byte
	Level() uint64
	Now() int64
}

// Leader is the part of this node's *leader.Leader that a Comparer needs.
type Leader interface {
	Leading() bool
	Compare() (entry uint64, err error)
	Compared(result []byte) error
}

// Peers is what a Comparer needs of cluster.Forwarder and cluster.Questions.
type Peers interface {
	ReadIndex(ctx context.Context) (uint64, error)
	// AskToCompare leads to Comparer.Request on the leader.
	AskToCompare(ctx context.Context, after uint64, trusted string) error
	// Digest returns Comparer.Progress of another member.
	Digest(ctx context.Context, node string, entry uint64) ([]byte, error)
}

// Soundness is the part of *raftfsm.Soundness that a Comparer needs.
type Soundness interface {
	IsMarked() bool
	FileOrigin() raftfsm.FileOrigin
}

// Peer is a member of the cluster, as this node sees it now.
type Peer struct {
	ID, Name  string
	Voter, Up bool
}

// Config of a Comparer.
type Config struct {
	Node    string // this node's id
	Version string // of its pogod
	State   State
	Leader  Leader
	Peers   Peers
	Members func() []Peer        // sorted by id, with this node
	Every   func() time.Duration // the time between two comparisons
	Log     *slog.Logger

	Soundness Soundness
	KeptFiles func() []string // the data files that this node has kept
}

// Comparer is one node's part in comparing states.
type Comparer struct {
	cfg     Config
	request atomic.Pointer[request] // the latest that has come to this node; those who ask repeat theirs
	stopped chan struct{}           // closed when Run has returned

	due    due    // only Run uses it
	logged string // the problem that the log has told of; likewise

	mu      sync.Mutex // guards the rest
	stored  []byte
	decoded *Result
}

// lookEvery is how often a node looks for a result, a request, and a comparison that is due.
const lookEvery = 250 * time.Millisecond

// New returns a Comparer, which does nothing by itself until Run.
func New(cfg Config) *Comparer {
	return &Comparer{cfg: cfg, due: due{keptFiles: cfg.KeptFiles, level: cfg.State.Level()}, stopped: make(chan struct{})}
}

// Last returns what the comparisons have shown, as far as this node has applied the log. It is nil before the first.
// Do not change it.
func (c *Comparer) Last() *Result {
	c.mu.Lock()
	defer c.mu.Unlock()
	if stored := c.cfg.State.Comparison(); !bytes.Equal(stored, c.stored) {
		c.stored, c.decoded = stored, decode(stored)
	}
	return c.decoded
}

// Run compares when that is due or requested, and logs what is found. It returns when ctx ends.
func (c *Comparer) Run(ctx context.Context) {
	defer close(c.stopped)
	for ticks := time.Tick(lookEvery); wake.Wait(ctx, ticks); {
		last := c.Last()
		c.logProblem(last)
		if err := c.compareIfDue(ctx, last); err != nil && ctx.Err() == nil {
			c.cfg.Log.Debug("the states were not compared", "error", err)
		}
	}
}

func (c *Comparer) logProblem(last *Result) {
	switch what, advice := last.Problem(); {
	case what == c.logged:
	case what == "":
		c.cfg.Log.Info("the states of the nodes no longer differ")
		c.logged = ""
	default:
		c.cfg.Log.Error(what+": "+advice, "entry", last.Entry)
		c.logged = what
	}
}

func (c *Comparer) compareIfDue(ctx context.Context, last *Result) error {
	s := c.look(last)
	q := c.due.next(s)
	if q == nil {
		return nil
	}
	if s.leads {
		return c.compare(ctx, q.trusted)
	}
	return c.askLeader(ctx, q)
}

// look returns what this node sees now. It takes the waiting request.
func (c *Comparer) look(last *Result) *sight {
	s := &sight{
		last: last, requested: c.request.Swap(nil), now: time.UnixMilli(c.cfg.State.Now()), level: c.cfg.State.Level(),
		every: c.cfg.Every(), leads: c.cfg.Leader.Leading(), own: last.member(c.cfg.Node), version: c.cfg.Version,
	}
	if s.leads {
		s.members = c.cfg.Members()
	}
	return s
}

var errOvertaken = errors.New("another node has led meanwhile")

// compare makes one comparison, on the leader.
func (c *Comparer) compare(ctx context.Context, trusted string) error {
	began := time.Now()
	r := &Result{Level: c.cfg.State.Level(), Trusted: trusted}
	var err error
	if r.Entry, err = c.cfg.Leader.Compare(); err != nil {
		return err
	}

	all := c.gather(ctx, r.Entry)
	before := c.Last()
	if ctx.Err() != nil {
		return ctx.Err()
	}
	if !c.cfg.Leader.Leading() || (before != nil && before.Entry > r.Entry) {
		return errOvertaken
	}

	c.due.endDoubt()
	r.At = time.UnixMilli(c.cfg.State.Now()).UTC()
	r.TookMS = time.Since(began).Milliseconds()
	r.judge(all, before)
	encoded, err := json.Marshal(r)
	if err != nil {
		return err
	}
	return c.cfg.Leader.Compared(encoded)
}
