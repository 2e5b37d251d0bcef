package transport

import (
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"pogod/internal/clock"
	"pogod/internal/wake"
)

// sender passes raft's appends to the members, and their answers back. It tells followers of a commit without delay.
//
// raft's appends carry the commit index of the moment they were sent. So an idle follower learns of a commit only from
// the empty append that raft sends every CommitTimeout, and at two milliseconds those cost a tenth of a processor. Here
// CommitTimeout is long, and the pipeline sends the empty append itself once the leader has applied an entry: at
// once if the entry has a job for that node, else when no later one is on its way. Heartbeats do not use the pipeline.
//
// Every append, raft's own too, goes through prepare.
type sender struct {
	Member
	clock clock.Clock
	leads func(term uint64) bool                 // whether this node is the leader of that term
	load  func([]*raft.Log) ([]*raft.Log, error) // see Config.Load
	stub  func(index uint64) *raft.Log           // see Config.Stub

	synced    func(index uint64) <-chan struct{} // see Config.Synced
	awaitSync func(index uint64) error           // see Config.AwaitSync

	mu        sync.Mutex // guards pipelines
	pipelines map[*pipeline]struct{}
}

func newSender(t Member, cfg Config) *sender {
	return &sender{
		Member: t, clock: cfg.Clock, leads: cfg.Leads, load: cfg.Load, stub: cfg.Stub,
		synced: cfg.Synced, awaitSync: cfg.AwaitSync, pipelines: map[*pipeline]struct{}{},
	}
}

// errDeposed is returned for an append of a node that does not lead.
var errDeposed = errors.New("raftfsm: this node is no longer the leader")

// prepare makes an append safe to send. Without it the members' states can diverge.
//
//   - Its commit index is at most its last entry. A follower takes all that it has up to the commit index as
//     committed, and after that entry it may have entries of a deposed leader.
//   - It is refused if this node no longer leads in its term. raft keeps reading entries for a moment, while the
//     next leader may be rewriting that log. And a halted node must not keep its followers from electing another.
//
// applied is the last index applied here, or 0. It is committed, even if raft did not know that when it made the
// append. The entries of args must be loaded.
func (s *sender) prepare(args *raft.AppendEntriesRequest, applied uint64) error {
	if index := min(max(args.LeaderCommitIndex, applied), LastOf(args)); index != args.LeaderCommitIndex {
		args.LeaderCommitIndex = index
	}

	// Check this last: a term ends before its log is changed, and before any entry of the next term
	// is applied.
	if !s.leads(args.Term) {
		return fmt.Errorf("%w: an append of term %d is not sent", errDeposed, args.Term)
	}
	return nil
}

// AppendEntries implements raft.Transport.
func (s *sender) AppendEntries(
	id raft.ServerID, target raft.ServerAddress, args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse,
) (err error) {
	args.Entries = s.withBacklog(args.Entries)
	part := *args // raft keeps args for long, so that gets no data
	if part.Entries, err = s.load(part.Entries); err != nil {
		return err
	}
	if err := s.prepare(&part, 0); err != nil {
		return err
	}
	args.Entries = args.Entries[:len(part.Entries)] // raft sends the others next
	if err := s.Member.AppendEntries(id, target, &part, resp); err != nil {
		return err
	}
	return holdAnswer(s.awaitSync, &part, resp)
}

// LastOf returns the index of an append's last entry, or of the previous entry if the append is empty.
func LastOf(args *raft.AppendEntriesRequest) uint64 {
	if n := len(args.Entries); n > 0 {
		return args.Entries[n-1].Index
	}
	return args.PrevLogEntry
}

// AppendEntriesPipeline implements raft.Transport.
func (s *sender) AppendEntriesPipeline(id raft.ServerID, target raft.ServerAddress) (raft.AppendPipeline, error) {
	inner, err := s.Member.AppendEntriesPipeline(id, target)
	if err != nil {
		return nil, err
	}
	p := &pipeline{
		AppendPipeline: inner, sender: s, node: string(id), now: make(chan struct{}, 1),
		answers: make(chan raft.AppendFuture), stop: make(chan struct{}),
	}
	s.mu.Lock()
	s.pipelines[p] = struct{}{}
	s.mu.Unlock()
	go p.run()  // ended by Close
	go p.take() // ended by Close
	return p, nil
}

// applied announces that an entry is committed and applied here. Only a leader has pipelines.
func (s *sender) applied(index uint64, awaits func(node string) bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for p := range s.pipelines {
		p.index.Store(index)
		switch {
		case awaits(p.node):
			p.awaited.Store(index)
			wake.Signal(p.now)
		case !p.armed.Swap(true):
			s.clock.AfterFunc(announceAfter, func() {
				p.armed.Store(false)
				wake.Signal(p.now)
			})
		}
	}
}

const (
	// announceAfter is how long the announcement of a commit may wait when it is not urgent.
	announceAfter = 2 * time.Millisecond
	// quietAtMost is the longest time without an append, so that a broken pipeline is noticed.
	quietAtMost = 100 * time.Millisecond
	// After spinningFrom repeats of an append in a row, each further one waits for spinPause.
	spinningFrom = 8
	spinPause    = time.Millisecond
)

// pipeline wraps a pipeline of raft, which sends on one goroutine and reads answers on another.
type pipeline struct {
	raft.AppendPipeline
	sender  *sender
	node    string
	index   atomic.Uint64 // applied here
	awaited atomic.Uint64 // the last entry whose commit the node waits for
	armed   atomic.Bool   // the announceAfter timer is running
	now     chan struct{} // holds one signal: announce index

	answers chan raft.AppendFuture // for raft
	refused atomic.Bool            // raft takes no more answers
	stop    chan struct{}

	mu      sync.Mutex                // guards the rest, and the order of what is sent
	next    raft.AppendEntriesRequest // the empty append that follows the last one sent; Term is 0 before the first
	sent    time.Time                 // the last append
	skipped int                       // appends since then
}

// AppendEntries sends all entries, in as many appends as they need: raft would send the rest only after its next entry
// or CommitTimeout. raft ignores the response and the returned future, and reads Consumer.
func (p *pipeline) AppendEntries(
	args *raft.AppendEntriesRequest, _ *raft.AppendEntriesResponse,
) (raft.AppendFuture, error) {
	if p.isSpinning() {
		clock.Sleep(p.sender.clock, spinPause, p.stop)
	}

	entries, sent := p.sender.withBacklog(args.Entries), 0
	rest := *args
	for {
		part := rest
		part.Entries = entries[sent:]
		future, err := p.send(&part)
		sent += len(part.Entries)
		if err != nil || sent >= len(args.Entries) {
			args.Entries = entries[:sent] // raft goes on after these
			return future, err
		}
		if sent > 0 {
			rest.PrevLogEntry, rest.PrevLogTerm = entries[sent-1].Index, entries[sent-1].Term
		}
	}
}

// isSpinning reports whether raft repeats an append in a loop. In a transfer it does that until it has the member's
// answer, which may be held for as long as a sync takes.
func (p *pipeline) isSpinning() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.skipped >= spinningFrom
}

// send sends as many entries as Config.Load returns, and leaves those in args. It skips an append that repeats the last
// one. That never shows in Consumer, so it does not count as contact.
func (p *pipeline) send(args *raft.AppendEntriesRequest) (_ raft.AppendFuture, err error) {
	if args.Entries, err = p.sender.load(args.Entries); err != nil { // commits are announced during its pause
		return nil, err
	}

	p.mu.Lock()
	defer p.mu.Unlock()
	if p.refused.Load() {
		return nil, raft.ErrPipelineShutdown
	}
	if err := p.sender.prepare(args, p.index.Load()); err != nil {
		return nil, err
	}

	now := p.sender.clock.Now()
	if len(args.Entries) == 0 && args.Term == p.next.Term && args.PrevLogEntry == p.next.PrevLogEntry &&
		args.LeaderCommitIndex <= p.next.LeaderCommitIndex && now.Sub(p.sent) < quietAtMost {
		p.skipped++
		return nil, nil //nolint:nilnil // see above
	}

	p.next, p.sent = *args, now
	p.skipped = 0
	p.next.Entries = nil
	if n := len(args.Entries); n > 0 {
		p.next.PrevLogEntry, p.next.PrevLogTerm = args.Entries[n-1].Index, args.Entries[n-1].Term
	}
	return p.AppendPipeline.AppendEntries(args, new(raft.AppendEntriesResponse))
}

// announce sends the commit index, if the follower waits for it, or all entries that were sent are applied. Otherwise a
// later announcement or append brings it. raft gets the answer as for its own appends.
func (p *pipeline) announce() {
	p.mu.Lock()
	defer p.mu.Unlock()

	args, applied := p.next, p.index.Load()
	isDue := p.awaited.Load() > args.LeaderCommitIndex || args.PrevLogEntry <= applied
	if args.Term == 0 || !isDue {
		return
	}
	if err := p.sender.prepare(&args, applied); err != nil || args.LeaderCommitIndex == p.next.LeaderCommitIndex {
		return
	}

	p.next, p.sent = args, p.sender.clock.Now()
	_, _ = p.AppendPipeline.AppendEntries(&args, new(raft.AppendEntriesResponse)) // raft's next append fails too
}

// Consumer implements raft.AppendPipeline.
func (p *pipeline) Consumer() <-chan raft.AppendFuture { return p.answers }

func (p *pipeline) run() {
	for {
		select {
		case <-p.now:
			p.announce()
		case <-p.stop:
			return
		}
	}
}

// Close implements raft.AppendPipeline.
func (p *pipeline) Close() error {
	p.sender.mu.Lock()
	if _, open := p.sender.pipelines[p]; open {
		delete(p.sender.pipelines, p)
		close(p.stop)
	}
	p.sender.mu.Unlock()
	return p.AppendPipeline.Close()
}
