package cluster

import (
	"crypto/tls"
	"encoding/binary"
	"errors"
	"sync"
	"time"

	"pogod/internal/command"
)

// An id has one running holder. The clone of a disk has the id, the certificate and the opening of its original, so
// only the process tells them apart. A clone of the memory too is not told apart.

var (
	errHeld  = errors.New("another process is connected with that node's id")
	errClone = errors.New("it is a clone: an older process is running with its id")
)

// nodeProcess is a process that runs with a node's id. It is zero for an older release, which staples nothing.
type nodeProcess struct {
	nonce    uint64        // random, and never 0
	since    time.Duration // when it opened its port, by this node's Mono; never too early
	opening  uint64        // of its data directory
	hasFloor bool          // it has stapled a feature level of at least command.Floor
}

// stapleSize is the length of an encoded nodeProcess: nonce, age in nanoseconds and opening, 8 bytes each. The feature
// level that its pogod knows may follow, in one byte.
const stapleSize = 24

// staple encodes the process for its certificate. TLS carries opaque bytes there in both directions, in the place of an
// OCSP response, and releases ignore them.
func (p nodeProcess) staple(now time.Duration) []byte {
	b := binary.LittleEndian.AppendUint64(nil, p.nonce)
	b = binary.LittleEndian.AppendUint64(b, uint64(now-p.since))
	b = binary.LittleEndian.AppendUint64(b, p.opening)
	return append(b, byte(command.MaxLevel()))
}

// processOf reads what the other side has stapled.
func processOf(s tls.ConnectionState, now time.Duration) nodeProcess {
	b := s.OCSPResponse
	if len(b) < stapleSize {
		return nodeProcess{}
	}
	return nodeProcess{
		nonce:    binary.LittleEndian.Uint64(b),
		since:    now - time.Duration(binary.LittleEndian.Uint64(b[8:])),
		opening:  binary.LittleEndian.Uint64(b[16:]),
		hasFloor: len(b) > stapleSize && b[stapleSize] >= command.Floor,
	}
}

// isCloneOf compares two running processes with one id. The younger is the clone, unless the older runs on an old copy.
func (p nodeProcess) isCloneOf(other nodeProcess) bool {
	return other.nonce != 0 && other.nonce != p.nonce && other.since < p.since && other.opening >= p.opening
}

// idClaims knows which process holds the id of each connected node.
type idClaims struct {
	mu     sync.Mutex
	byNode map[string]*idClaim
}

// idClaim lasts while its process has a peer connection to this node.
type idClaim struct {
	nodeProcess
	conns    int
	answered time.Duration // when the last ping that it has answered was sent, by Mono
	changed  chan struct{} // closed at its next answer, or when the claim ends
}

// check returns why a process cannot hold a node's id, or nil. A node that has lost power may be back before its old
// connections time out. So the newcomer is a clone only once the holder has answered a ping that was sent after the
// newcomer's start. Until then, check also returns a channel that is closed when it is worth asking again.
func (cs *idClaims) check(node string, p nodeProcess) (undecided <-chan struct{}, err error) {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	return cs.checkLocked(node, p)
}

func (cs *idClaims) checkLocked(node string, p nodeProcess) (undecided <-chan struct{}, err error) {
	first := cs.byNode[node]
	switch {
	case first == nil, p.nonce == 0, first.nonce == p.nonce:
		return nil, nil
	case first.answered <= p.since:
		return first.changed, errHeld
	case p.since < first.since: // it was away, and its clone has taken its place
		return nil, errHeld
	}
	return nil, errClone
}

// claim is check for a peer connection. If it succeeds, the process holds the id until release.
func (cs *idClaims) claim(node string, p nodeProcess) (undecided <-chan struct{}, err error) {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	if undecided, err := cs.checkLocked(node, p); err != nil || p.nonce == 0 {
		return undecided, err
	}

	if cs.byNode[node] == nil {
		cs.byNode[node] = &idClaim{nodeProcess: p, answered: p.since, changed: make(chan struct{})}
	}
	cs.byNode[node].conns++
	return nil, nil
}

// release undoes one claim.
func (cs *idClaims) release(node string, p nodeProcess) {
	cs.change(node, p, func(own *idClaim) { own.conns-- })
}

// answered notes that a process has answered the ping that was sent at that time.
func (cs *idClaims) answered(node string, p nodeProcess, sent time.Duration) {
	cs.change(node, p, func(own *idClaim) { own.answered = max(own.answered, sent) })
}

func (cs *idClaims) change(node string, p nodeProcess, apply func(own *idClaim)) {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	own := cs.byNode[node]
	if own == nil || own.nonce != p.nonce {
		return
	}

	apply(own)
	close(own.changed)
	own.changed = make(chan struct{})
	if own.conns == 0 {
		delete(cs.byNode, node)
	}
}
