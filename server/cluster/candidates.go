package cluster

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"pogod/server/cluster/forming"
	"pogod/server/cluster/identity"
)

// How a member answers the nodes that find the cluster by themselves.

// wipedFor is how long a voter counts as wiped after an empty node of its name has asked.
const wipedFor = 15 * time.Second

func (ad *admission) serveCandidate(k *conn) {
	defer func() { _ = k.Close() }()
	defer ad.asking.Enter(k.NetConn()).Leave()
	if !ad.pause(silence, ad.serving) {
		return
	}
	if err := ad.key.Serve(k.Conn, ad.answerCandidate); err != nil {
		ad.port.refused(k, err)
	}
}

func (ad *admission) answerCandidate(q forming.Question) forming.Answer {
	s, p := ad.roster.succession(), identity.Peer{ID: q.Node, Name: q.Name, Credential: q.Credential}
	a := forming.Answer{
		Peer: ad.table.get(ad.self), Cluster: ad.identity.Cluster, Removed: ad.table.isSpent(q.Node),
		Outside: ad.roster.leads() && !slices.ContainsFunc(s.members, func(m Member) bool { return m.ID == q.Node }),
	}
	if q.Credential == "" && q.Caller == "" {
		a.Rival = s.rivalOf(p, q.Running)
		ad.roster.noteWiped(s.namesakes(p), q.Rivals)
	}

	if err := ad.obstacle(s, p, q.Rivals); err != nil {
		a.Obstacle = err.Error()
	} else if q.Join {
		a.Token = ad.tokens.IssueFor(q.Name, q.Credential)
	}
	return a
}

// obstacle returns why a node cannot be admitted now, or nil.
func (ad *admission) obstacle(s succession, p identity.Peer, rivals []string) error {
	if err := checkPeer(identity.Peer{ID: p.ID, Name: p.Name, Address: ad.advertise}); err != nil {
		return err
	}
	if p.Credential == "" && ad.awaitsFounder(p.ID) {
		return nil
	}
	if ad.roster.leaderNow() == "" {
		return ad.leaderless()
	}
	if p.Credential != "" {
		return ad.checkCredential(p.Credential)
	}
	if p.Name == "" { // its token would be one for joining by hand
		return errors.New("this node has no host name: set [node] name")
	}

	_, err := s.replacedBy(p, rivals)
	return err
}

// awaitsFounder reports whether a node is a voter of the first configuration that has not started yet. It needs its
// certificate before there can be a leader.
func (ad *admission) awaitsFounder(node string) bool {
	return slices.Contains(ad.identity.Founders, node) && !ad.table.isSpent(node) &&
		slices.ContainsFunc(ad.roster.Members(), func(m Member) bool { return m.ID == node && m.Voter })
}

// noteWiped notes that an empty node has the name of these voters. Its rivals are other machines, and not wiped.
func (r *Roster) noteWiped(namesakes []Member, rivals []string) {
	now := r.clock.Now()
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, m := range namesakes {
		if p := r.peers[m.ID]; p != nil && !slices.Contains(rivals, m.ID) {
			p.wiped = now
		}
	}
}

// MajorityLost returns an error that says what to do if so many voters are wiped that there can be no leader.
func (r *Roster) MajorityLost() error {
	members, now := r.Members(), r.clock.Now()

	var wiped, left, ahead []string
	r.mu.Lock()
	for _, m := range members {
		switch p := r.peers[m.ID]; {
		case m.Voter && p != nil && !m.Up && now.Sub(p.wiped) < wipedFor:
			wiped = append(wiped, m.Name)
		case m.Voter:
			left = append(left, m.Name)
		case m.Self, m.Up && m.Applied > r.services.Applied():
			ahead = append(ahead, m.Name)
		}
	}
	r.mu.Unlock()
	if len(wiped) == 0 || len(left) > len(wiped) {
		return nil
	}

	lost := "the data of " + strings.Join(wiped, " and ") + " is gone, so the cluster has no majority. First check " +
		"there that the volume is mounted and data_dir is right: a restart on the old data loses nothing. Only if that " +
		"data is lost for ever"
	left = append(left, ahead...)
	if len(left) != 1 {
		return fmt.Errorf(`%s: any of %s may have the newest jobs, so keep their data, stop them, compare `+
			`"pogod cluster recover --dry-run" on each, and recover the one that is furthest`, lost, strings.Join(left, ", "))
	}
	return fmt.Errorf(`%s: stop %s, run "pogod cluster recover" there, and start it again: the others then join by `+
		`themselves`, lost, left[0])
}

func (ad *admission) leaderless() error {
	if err := ad.roster.MajorityLost(); err != nil {
		return err
	}
	return fmt.Errorf("cluster %s has no leader", ad.identity.Cluster)
}
