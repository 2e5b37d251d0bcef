package status

import (
	"errors"
	"slices"

	"pogod/server/cluster"
)

// Readiness decides whether the node serves.
type Readiness struct {
	Members *Members
	Session Session
	Hosts   Hosts
	Leaving func() bool  // the node has begun to stop
	Failure func() error // why the node cannot continue, or nil
	// IsCurrent reports whether the node has caught up with its cluster, and keeps up.
	IsCurrent func() bool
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

// settledIn says what a member still lacks, however it has joined. A rolling restart waits for it.
func (r *Readiness) settledIn() error {
	if !r.IsCurrent() {
		return errors.New("the node has not heard from the leader recently, or has not caught up with its cluster yet")
	}
	hasItsPlace := func(m cluster.Member) bool { return m.Self && (m.Voter || m.Worker) }
	if r.Members.Cluster != nil && !slices.ContainsFunc(r.Members.Cluster.Members(), hasItsPlace) {
		return errors.New("the node has no vote yet")
	}
	return nil
}
