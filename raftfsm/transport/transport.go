// Package transport stands between raft and the connections to the other members. It corrects what raft sends and
// receives, where hashicorp/raft alone would be unsafe or stuck. It holds answers until their entries are synced, and
// tells followers of a commit without delay.
//
// sender wraps what is sent, and receiver what is received. ../WORKAROUNDS.md lists the reasons.
package transport

import (
	"github.com/hashicorp/raft"

	"pogod/internal/clock"
)

// Member is what raft needs from a transport between members. Every wrapper embeds it, because raft silently skips
// pre-votes if its transport lacks them.
type Member interface {
	raft.Transport
	raft.WithPreVote
	raft.WithClose
}

// Config is what a Transport knows of its node. No function may wait for raft's main goroutine.
type Config struct {
	Clock   clock.Clock
	Term    func() uint64          // this node's current term
	Leads   func(term uint64) bool // whether this node is the leader of that term
	Members func() []raft.Server   // this node's latest configuration

	// Load returns as many of the first entries as fit into one append, with the data that raft's log has left out.
	// While the disk stalls it may return none, after a pause.
	Load func(entries []*raft.Log) ([]*raft.Log, error)
	// Synced returns a channel that is closed when this node's disk has the entries up to index. Until then, an
	// answer that counts them is held, whether it comes or goes.
	Synced func(index uint64) <-chan struct{}
	// AwaitSync waits for that, and fails if it will never happen.
	AwaitSync func(index uint64) error
	// Stub returns an entry as raft would read it, or nil if raft has none at that index. It may be nil.
	Stub func(index uint64) *raft.Log
	// AfterSnapshot returns an append without the part that only this node's snapshot holds.
	AfterSnapshot func(*raft.AppendEntriesRequest) *raft.AppendEntriesRequest
	// Screen sees each request but a heartbeat before raft does. It may refuse any with an error, and an append also
	// with the index of an earlier entry, from which the leader then sends its log again. It may be nil.
	Screen func(request any) (again uint64, err error)
}

// Transport is the Member that raft gets.
type Transport struct {
	*sender
	receiver *receiver
}

// Wrap wraps inner. The caller must call Close, as raft does when it shuts down, or Stop.
func Wrap(inner Member, cfg Config) *Transport {
	receiver := newReceiver(inner, cfg)
	return &Transport{newSender(receiver, cfg), receiver}
}

// Applied announces that an entry is committed and applied here. awaits reports whether a node waits for it.
func (t *Transport) Applied(index uint64, awaits func(node string) bool) { t.applied(index, awaits) }

// Stop ends the goroutine of Wrap, and leaves the wrapped transport open.
func (t *Transport) Stop() { t.receiver.stop() }
