package status

import (
	"errors"
	"slices"

	"pogod/server/cluster"
)

// Readiness decides whether the node serves.
type Readiness struct {
	Members *Members
	State   State
	Session Session
	Hosts   Hosts
	Leaving func() bool  // the node has begun to stop
	Failure func() error // why the node cannot continue, or nil
	// HasCertificates reports whether the node has copied those of [web] domains. It is nil without domains.
	HasCertificates func() bool
}

// Ready says why the node does not serve, nil when it does.
func (r *Readiness) Ready() error {
	alone := r.Members.Cluster == nil
	switch {
	case r.Leaving():
		return errors.New("the node is shutting down")
	case r.Failure() != nil:
		return r.Failure()
	case alone && !r.Members.Leading():
		return errors.New("the node is not the leader of its group")
	case !alone && !r.Members.KnowsLeader():
		return r.Members.whyLeaderless()
	case r.Session.Session() == 0:
		return errors.New("the node has no session yet")
	}

	if err := r.settledIn(); err != nil {
		return err
	}
	if !alone && r.HasCertificates != nil && !r.HasCertificates() {
		return errors.New("the node has not copied the certificates of its cluster yet")
	}
	return r.Hosts.NotReady()
}

// isCurrent reports whether the node has applied what its cluster had committed when it connected, and keeps up.
func (r *Readiness) isCurrent() bool { return r.Session.IsCurrent(r.State.Applied()) }

// settledIn says what a member still lacks, however it has joined. A rolling restart waits for it.
func (r *Readiness) settledIn() error {
	if !r.isCurrent() {
		return errors.New("the node has not heard from the leader recently, or has not caught up with its cluster yet")
	}
	hasItsPlace := func(m cluster.Member) bool { return m.Self && (m.Voter || m.Worker) }
	if r.Members.Cluster != nil && !slices.ContainsFunc(r.Members.Cluster.Members(), hasItsPlace) {
		return errors.New("the node has no vote yet")
	}
	return nil
}

// inTouch reports whether the node sees what happens in its cluster, and does not shut down.
func (r *Readiness) inTouch() bool { return !r.Leaving() && r.isCurrent() }
