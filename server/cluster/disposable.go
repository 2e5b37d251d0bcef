package cluster

import (
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/hashicorp/raft"

	"pogod/server/cluster/identity"
)

// A disposable node is a worker node that has joined with a credential. Its certificate and its address in raft's
// configuration name that credential. It is trusted with the jobs, but not with the cluster.

// Disposal is what a reload may change about disposable nodes.
type Disposal struct {
	After   time.Duration // a node that is down for so long is removed
	Revoked []string      // names of credentials
}

var errDisposable = errors.New("a worker node that has joined with a credential may not do this")

// credentialAt returns the name of the credential in a raft address, or "".
func credentialAt(a raft.ServerAddress) string {
	_, name, _ := strings.Cut(strings.TrimPrefix(string(a), workerPrefix), ":")
	return name
}

// mayAsk reports whether a member may make a request. Of the changes of membership, a disposable node may only leave.
func mayAsk(k *conn, f frame) bool {
	switch f.op {
	case opAdmit, opAdmitWorker, opAdmitDisposable, opTransfer:
		return k.credential == ""
	case opCompare:
		_, trusted := (&fields{b: f.body}).comparison()
		return k.credential == "" || trusted == ""
	case opRemove:
		return k.credential == "" || (&fields{b: f.body}).removal().Node == k.node
	}
	return true
}

// hearFrom takes a peer's table. A disposable node speaks only for itself, or it could remove a voter by its word.
func (t *peerTable) hearFrom(k *conn, peers []identity.Peer) {
	if k.credential != "" {
		peers = slices.DeleteFunc(peers, func(p identity.Peer) bool { return p.ID != k.node || p.Version == removed })
	}
	t.hear(peers...)
}
