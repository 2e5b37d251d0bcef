package cluster

import (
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

func (c *Cluster) serveCandidate(k *conn) {
	defer func() { _ = k.Close() }()
	defer c.asking.Enter(k.NetConn()).Leave()
	if !c.pause(silence, c.serving) {
		return
	}
	if err := c.cfg.Key.Serve(k.Conn, c.answerCandidate); err != nil {
		c.refused(k, err)
	}
}

func (c *Cluster) answerCandidate(q forming.Question) forming.Answer {
	members := c.Members()
	a := forming.Answer{
		Peer: c.table.get(c.cfg.Identity.Node), Cluster: c.cfg.Identity.Cluster, Removed: c.table.isRemoved(q.Node),
		Outside: c.leads() && !slices.ContainsFunc(members, func(m Member) bool { return m.ID == q.Node }),
	}
	if q.Credential == "" {
		c.noteWiped(q, members)
	}

	if err := c.obstacle(q, members); err != nil {
		a.Obstacle = err.Error()
	} else if q.Join {
		a.Token = c.cfg.Tokens.IssueFor(q.Name, q.Credential)
	}
	return a
}

// obstacle returns why a node cannot be admitted now, or nil.
func (c *Cluster) obstacle(q forming.Question, members []Member) error {
	if err := checkPeer(identity.Peer{ID: q.Node, Name: q.Name, Address: c.cfg.Advertise}); err != nil {
		return err
	}
	if q.Credential == "" && c.awaitsFounder(q.Node) {
		return nil
	}
	if c.leaderNow() == "" {
		return c.leaderless()
	}
	if q.Credential == "" {
		return placeFor(q, members)
	}
	return c.checkCredential(q.Credential)
}

// placeFor returns why there is no place for a voter. If machines returned under new names, and each were added beside
// the voter that it was, the dead would soon be the majority.
func placeFor(q forming.Question, members []Member) (err error) {
	for _, m := range members {
		switch {
		case m.Worker:
		case m.ID == q.Node, m.Name == q.Name && !m.Up:
			return nil
		case m.Name == q.Name:
			return fmt.Errorf("a voter called %s is up at %s: stop it, or set another [node] name", m.Name, m.Address)
		case m.Voter && !m.Up:
			err = fmt.Errorf(`the voter %s is down. To replace it, set [node] name = %[1]q, or run `+
				`"pogod cluster leave %s"`, m.Name, m.ID)
		}
	}
	return err
}

// awaitsFounder reports whether a node is a voter of the first configuration. It needs its certificate before there can
// be a leader.
func (c *Cluster) awaitsFounder(node string) bool {
	return slices.Contains(c.cfg.Identity.Founders, node) && !c.table.isRemoved(node) &&
		slices.ContainsFunc(c.Members(), func(m Member) bool { return m.ID == node && m.Voter })
}

func (c *Cluster) noteWiped(q forming.Question, members []Member) {
	now := c.cfg.Clock.Now()
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, m := range members {
		if p := c.peers[m.ID]; p != nil && m.Name == q.Name && m.ID != q.Node {
			p.wiped = now
		}
	}
}

// MajorityLost returns an error that says what to do if so many voters are wiped that there can be no leader.
func (c *Cluster) MajorityLost() error {
	members, now := c.Members(), c.cfg.Clock.Now()

	var wiped, left, ahead []string
	c.mu.Lock()
	for _, m := range members {
		switch p := c.peers[m.ID]; {
		case m.Voter && p != nil && !m.Up && now.Sub(p.wiped) < wipedFor:
			wiped = append(wiped, m.Name)
		case m.Voter:
			left = append(left, m.Name)
		case m.Up && m.Applied > c.services.Applied():
			ahead = append(ahead, m.Name)
		}
	}
	c.mu.Unlock()
	if len(wiped) == 0 || len(left) > len(wiped) {
		return nil
	}

	lost := "the data of " + strings.Join(wiped, " and ") + " is gone, so the cluster has no majority"
	if left = append(left, ahead...); len(left) != 1 {
		return fmt.Errorf(`%s. Any of %s may have the newest jobs: keep their data, stop them, compare `+
			`"pogod cluster recover --dry-run" on each, and recover the one that is furthest`, lost, strings.Join(left, ", "))
	}
	return fmt.Errorf(`%s. Stop %s, run "pogod cluster recover" there, and start it again: the others then join by `+
		`themselves`, lost, left[0])
}

func (c *Cluster) leaderless() error {
	if err := c.MajorityLost(); err != nil {
		return err
	}
	return fmt.Errorf("cluster %s has no leader", c.cfg.Identity.Cluster)
}
