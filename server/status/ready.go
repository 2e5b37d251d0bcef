package status

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"pogod/server/api"
	"pogod/server/cluster"
	"pogod/server/survey"
)

// Readiness decides whether the node serves.
type Readiness struct {
	Members  *survey.Members
	Session  func() uint64 // 0: the node has none
	NotReady func() error  // what its PHP lacks
	Leaving  func() bool   // the node has begun to stop
	Failure  func() error  // why the node cannot continue, or nil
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
		return whyLeaderless(r.Members)
	case r.Session() == 0:
		return errors.New("the node has no session yet")
	}

	if err := r.SettledIn(); err != nil {
		return err
	}
	if !alone && r.HasCertificates != nil && !r.HasCertificates() {
		return errors.New("the node has not copied the certificates of its cluster yet")
	}
	return r.NotReady()
}

// SettledIn says what a member still lacks, however it has joined. A rolling restart waits for it.
func (r *Readiness) SettledIn() error {
	if !r.IsCurrent() {
		return errors.New("the node has not heard from the leader recently, or has not caught up with its cluster yet")
	}
	hasItsPlace := func(m cluster.Member) bool { return m.Self && (m.Voter || m.Worker) }
	if r.Members.Cluster != nil && !slices.ContainsFunc(r.Members.Cluster.Members(), hasItsPlace) {
		return errors.New("the node has no vote yet")
	}
	return nil
}

func whyLeaderless(ms *survey.Members) error {
	return cmp.Or(ms.Cluster.MajorityLost(), errors.New(leaderless(ms.List())))
}

// leaderless says why no leader is known, and what to do.
func leaderless(members []api.Member) string {
	up := 0
	var gone []string
	for _, m := range members {
		if m.Voter && m.Up {
			up++
		} else if m.Voter {
			gone = append(gone, m.Title()+" at "+m.Address)
		}
	}

	voters := up + len(gone)
	if up > voters/2 {
		return "no leader is known: an election is running"
	}
	return fmt.Sprintf(`no leader is known: %d of %d voters can be reached, but %d are needed. `+
		`Start %s, or check the network between them. `+
		`If they have other addresses now, name one in [cluster] join; `+
		`if they are permanently lost, run "pogod cluster recover"`,
		up, voters, voters/2+1, strings.Join(gone, " and "))
}
