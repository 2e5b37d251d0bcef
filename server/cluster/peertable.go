package cluster

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"pogod/internal/datadir"
	"pogod/internal/wake"
	"pogod/server/cluster/identity"
)

// peerTable holds the address that each node last gave for itself. Nodes send each other the whole table whenever it
// changes, so all tables become equal.
//
// They also send it when they connect. So two nodes that move at the same time find each other through any third.
type peerTable struct {
	self     string
	now      func() time.Time
	changed  chan struct{} // holds one signal: something was learned
	gone     chan struct{} // closed when this node was removed
	older    chan evidence // holds one value: why this node is outdated
	accepted chan struct{} // holds one signal: a peer knows this node's present opening, and no later one

	mu       sync.Mutex // guards the rest
	outdated bool       // a peer knows a later opening of this node, or its original
	peers    map[string]identity.Peer
}

func newPeerTable(own identity.Peer) *peerTable {
	return &peerTable{
		self: own.ID, changed: make(chan struct{}, 1), gone: make(chan struct{}), older: make(chan evidence, 1),
		now: time.Now, accepted: make(chan struct{}, 1), peers: map[string]identity.Peer{own.ID: own},
	}
}

// learn stores the entries that are newer than the known ones. Nobody has a newer entry for this node itself, unless
// its directory was restored from an older copy.
func (t *peerTable) learn(peers ...identity.Peer) {
	t.mu.Lock()
	defer t.mu.Unlock()

	for _, p := range peers {
		known, ok := t.peers[p.ID]
		switch {
		case p.ID == t.self && p.Version == removed:
			// A node can only learn this from others.
			if known.Version == removed {
				continue
			}
			close(t.gone)
		case p.ID == t.self:
			if p.Version > known.Version {
				t.outdateLocked(evidence{opening: p.Version})
			}
			continue
		case t.isPast(p):
			if ok && (known.Version != removed || t.isPast(known)) {
				delete(t.peers, p.ID)
			}
			continue
		case ok && p.Version <= known.Version, !ok && !t.fitsLocked(p):
			continue
		}

		t.peers[p.ID] = p
		wake.Signal(t.changed)
	}
}

// hear is learn for what a peer has sent. A peer that repeats this node's present opening has accepted it.
func (t *peerTable) hear(peers ...identity.Peer) {
	t.learn(peers...)

	t.mu.Lock()
	defer t.mu.Unlock()
	present := func(p identity.Peer) bool { return p.ID == t.self && p.Version == t.peers[t.self].Version }
	if !t.outdated && slices.ContainsFunc(peers, present) {
		wake.Signal(t.accepted)
	}
}

// markClone notes that an older process runs with this node's id.
func (t *peerTable) markClone() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.outdateLocked(evidence{clone: true})
}

func (t *peerTable) outdateLocked(e evidence) {
	if !t.outdated {
		t.outdated = true
		t.older <- e
	}
}

// isOutdated reports whether this node has learned that its data directory is a copy.
func (t *peerTable) isOutdated() bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.outdated
}

// fitsLocked reports whether one more node fits. A full table forgets a removed node to take a member. mu is held.
func (t *peerTable) fitsLocked(p identity.Peer) bool {
	if len(t.peers) < maxPeers {
		return true
	}
	if p.Version == removed {
		return false
	}
	for id, o := range t.peers {
		if o.Version == removed && id != t.self {
			delete(t.peers, id)
			return true
		}
	}
	return false
}

// reopened gives this node's own entry the number of a new opening, which no peer has accepted yet. An old copy
// keeps its number, so that it never announces the one that the peers know.
func (t *peerTable) reopened(number uint64) {
	t.mu.Lock()
	defer t.mu.Unlock()
	select {
	case <-t.accepted:
	default:
	}

	if own := t.peers[t.self]; !t.outdated && own.Version < number { // a removed node has a greater one
		own.Version = number
		t.peers[t.self] = own
		wake.Signal(t.changed)
	}
}

// get returns the entry of a node, or a zero one.
func (t *peerTable) get(id string) identity.Peer {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.peers[id]
}

func (t *peerTable) version(id string) uint64 { return t.get(id).Version }
func (t *peerTable) address(id string) string { return t.get(id).Address }
func (t *peerTable) name(id string) string    { return t.get(id).Name }
func (t *peerTable) isRemoved(id string) bool { return t.get(id).Version == removed }

// isSpent reports whether no empty node may have an id, because a member has run with it, or it was removed. The empty
// node would have forgotten that member's votes.
func (t *peerTable) isSpent(node string) bool { return t.version(node) > 0 }

// remove notes that a node was removed permanently.
func (t *peerTable) remove(id string) {
	t.learn(identity.Peer{ID: id, Address: t.address(id), Version: removed})
}

// Disposable nodes come and go without end, so their removals are forgotten after keepRemoval. The entry's name says
// when.
const (
	keepRemoval = 10 * time.Minute
	untilPrefix = "until@"
)

// removeForNow is remove for a node that may be forgotten.
func (t *peerTable) removeForNow(id string) {
	if address := t.address(id); address != "" {
		until := untilPrefix + strconv.FormatInt(t.now().Add(keepRemoval).Unix(), 10)
		t.learn(identity.Peer{ID: id, Address: address, Version: removed, Name: until})
	}
}

// isPast reports whether an entry is a removal that is to be forgotten by now.
func (t *peerTable) isPast(p identity.Peer) bool {
	text, limited := strings.CutPrefix(p.Name, untilPrefix)
	if !limited || p.Version != removed {
		return false
	}
	until, _ := strconv.ParseInt(text, 10, 64)
	return until < t.now().Unix()
}

// all returns the nodes that are known, sorted by id.
func (t *peerTable) all() []identity.Peer {
	t.mu.Lock()
	defer t.mu.Unlock()
	maps.DeleteFunc(t.peers, func(id string, p identity.Peer) bool { return id != t.self && t.isPast(p) })
	return slices.SortedFunc(maps.Values(t.peers), func(x, y identity.Peer) int { return strings.Compare(x.ID, y.ID) })
}

// present returns the known nodes that were not removed.
func (t *peerTable) present() []identity.Peer {
	return slices.DeleteFunc(t.all(), func(p identity.Peer) bool { return p.Version == removed })
}

// peersFile is where a data directory keeps the peer table.
const peersFile = "cluster/peers.json"

type peersDoc struct {
	Peers []identity.Peer `json:"peers"`
}

// WritePeers stores the members' addresses in a data directory, for the next Open.
func WritePeers(dir *datadir.Dir, peers []identity.Peer) error {
	b, err := json.MarshalIndent(peersDoc{peers}, "", "  ")
	if err == nil {
		err = datadir.WriteFile(dir.File(peersFile), append(b, '\n'))
	}
	if err != nil {
		return fmt.Errorf("write the members' addresses: %w", err)
	}
	return nil
}

// readPeers reads what WritePeers wrote. It returns nil if there is no file.
func readPeers(dir *datadir.Dir) ([]identity.Peer, error) {
	b, err := os.ReadFile(dir.File(peersFile))
	if errors.Is(err, os.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}

	var doc peersDoc
	if err := json.Unmarshal(b, &doc); err != nil {
		return nil, err
	}
	for _, p := range doc.Peers {
		if err := checkPeer(p); err != nil {
			return nil, err
		}
	}
	return doc.Peers, nil
}
