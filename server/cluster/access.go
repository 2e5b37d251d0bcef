package cluster

import (
	"errors"
	"fmt"
	"slices"

	"pogod/server/cluster/identity"
)

// Access follows from the present list of members. A certificate only says who the other side is: it stays valid after
// a removal, and removals may be forgotten.

var (
	errOutsider = errors.New("it is not on this node's list of members")
	errRevoked  = errors.New("its credential is revoked")
	errRemoved  = errors.New("the node was removed from the cluster")
)

// access decides who may use a connection, from what a node knows at one moment.
type access struct {
	members   memberList
	leader    string
	isRevoked func(credential string) bool
	isRemoved func(node string) bool
}

// access returns the present rules. They are asked when a connection begins, and again whenever the answer may have
// changed.
func (pt *port) access() access {
	return access{
		members: pt.roster.list(), leader: pt.roster.leaderNow(),
		isRevoked: pt.isRevoked, isRemoved: pt.table.isRemoved,
	}
}

func (pt *port) isRevoked(credential string) bool {
	return credential != "" && slices.Contains(pt.disposal().Revoked, credential)
}

// check returns why the other side of a connection may not use it, or nil.
func (a access) check(k *conn) error {
	switch {
	case a.isRevoked(k.credential):
		return fmt.Errorf("%w: %q", errRevoked, k.credential)
	case a.isRemoved(k.node): // the list of a node that lags may still have it
		return errRemoved
	case k.proto == identity.ProtoRaft && !k.dialed && k.credential != "": // only leaders and candidates dial
		return errDisposable
	case a.members.admits(k.node, k.credential), k.node == a.leader:
		return nil
	case k.credential != "":
		return errOutsider
	}

	// These give the other side no data, and a node whose list is old or missing needs them to get a newer one.
	fetches := k.dialed && (k.proto == identity.ProtoState || k.proto == identity.ProtoRenewal)
	findsLeader := k.proto == identity.ProtoRaft && a.leader == ""
	if fetches || findsLeader || k.proto == identity.ProtoMigration {
		return nil
	}
	return errOutsider
}

// grant checks a connection, and has dropOutsiders check it from now on.
func (a access) grant(k *conn) error {
	if err := a.check(k); err != nil {
		return err
	}
	k.granted.Store(true)
	return nil
}

// grantToHolder grants a connection that is no peer connection, if its other side may hold that node's id.
func (pt *port) grantToHolder(k *conn) error {
	if err := pt.checkFloor(k); err != nil {
		return err
	}
	if err := pt.awaitHolder(k, pt.claims.check); err != nil {
		return err
	}
	return pt.access().grant(k)
}

// awaitHolder asks idClaims.check or idClaims.claim about the other side of a connection, until the answer is decided.
func (pt *port) awaitHolder(k *conn, ask func(node string, h nodeProcess) (<-chan struct{}, error)) error {
	for {
		undecided, err := ask(k.node, k.process)
		if undecided == nil || !pt.pause(silence, undecided) {
			return err
		}
	}
}

// dropOutsiders ends the connections that would not be granted any more.
func (pt *port) dropOutsiders() {
	granted := pt.grantedConns()
	rules := pt.access() // afterwards, so that they are no older than any of these grants
	for _, k := range granted {
		_, held := pt.claims.check(k.node, k.process)
		if err := errors.Join(held, rules.check(k)); err != nil {
			pt.log.Debug("a connection is ended", "node", k.node, "protocol", k.proto, "reason", err)
			_ = k.Close()
		}
	}
}

// grantedConns returns the open connections that were granted.
func (pt *port) grantedConns() (all []*conn) {
	pt.mu.Lock()
	defer pt.mu.Unlock()
	for k := range pt.conns {
		if k.granted.Load() {
			all = append(all, k)
		}
	}
	return all
}
