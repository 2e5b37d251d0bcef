package cluster

import (
	"fmt"
	"slices"
	"time"

	"pogod/server/cluster/identity"
)

// This file decides which member a joining node replaces. The member that gives the token asks, and so does the leader.
//
// A rival of a joining node is a voter that has the same name, and was running at the same time. So it is another
// machine, and the node must not replace it.

// goneFor is how long a voter must be silent before an empty node takes its name. A plain restart is far shorter.
const goneFor = 15 * time.Second

// signsOfLife is what this process has seen of another node, by Mono. Each member has its own, so a new leader knows as
// much as the old one, and a member that restarts only waits longer.
type signsOfLife struct {
	watched  time.Duration // since when this process knows of the node
	answered time.Duration // when the last ping that it has answered was sent; 0: none
}

// succession is the members at one moment.
type succession struct {
	members []Member
	signs   map[string]signsOfLife // by id
	now     time.Duration
}

func (r *Roster) succession() succession {
	s := succession{members: r.Members(), signs: map[string]signsOfLife{}, now: r.clock.Mono()}

	r.mu.Lock()
	defer r.mu.Unlock()
	for id, p := range r.peers {
		s.signs[id] = p.signs
	}
	return s
}

// replacedBy returns the ids of the members whose place a node takes, or why it cannot join now.
// rivals has the ids of its rivals.
func (s succession) replacedBy(p identity.Peer, rivals []string) ([]string, error) {
	sameAddress, err := s.atAddressOf(p)
	switch {
	case err != nil, p.Credential != "":
		return nil, err
	case p.Name == "": // a person has decided that it joins, so it does not wait
		return sameAddress, nil
	}

	var old []string
	for _, m := range s.namesakes(p) {
		if err := s.checkGone(m, rivals); err != nil {
			return nil, err
		}
		old = append(old, m.ID)
	}
	if len(old) > 0 || slices.ContainsFunc(s.members, func(m Member) bool { return m.ID == p.ID }) {
		return old, nil
	}
	return nil, s.checkVotersUp()
}

// rivalOf returns the id of a rival of a node, or "". running is the time since that node started. Only an answered
// ping proves that a voter ran in that time: a connection outlasts a machine that loses its power.
func (s succession) rivalOf(p identity.Peer, running time.Duration) string {
	for _, m := range s.namesakes(p) {
		if m.Self || s.signs[m.ID].answered > max(s.now-running, 0) {
			return m.ID
		}
	}
	return ""
}

// namesakes returns the other members with the name of a node. Worker nodes may share any name.
func (s succession) namesakes(p identity.Peer) []Member {
	return slices.DeleteFunc(slices.Clone(s.members), func(m Member) bool {
		return m.Worker || m.Name != p.Name || m.ID == p.ID
	})
}

// checkGone returns why the name of a voter cannot be taken over now.
func (s succession) checkGone(m Member, rivals []string) error {
	signs, known := s.signs[m.ID]
	switch {
	case m.Up:
		return fmt.Errorf(`a voter called %s is up at %s: give this node another [node] name. To replace that voter, `+
			`run "pogod cluster leave" on it`, m.Name, m.Address)
	case slices.Contains(rivals, m.ID):
		return fmt.Errorf(`the voter %s is down, but has run at the same time as this node, so two machines have one `+
			`name: give this node another [node] name. To replace that voter, run "pogod cluster leave %s" on a member`,
			m.Name, m.ID)
	case !known || s.now-max(signs.watched, signs.answered) < goneFor:
		return fmt.Errorf(`the voter %s may only be restarting. This node replaces it once it has been gone for %s. `+
			`To go on at once, run "pogod cluster leave %s" on a member`, m.Name, goneFor, m.ID)
	}
	return nil
}

// checkVotersUp returns why there is no place for a new name. If machines returned under new names, and each were added
// while its old voter stayed, the dead would soon be the majority.
func (s succession) checkVotersUp() error {
	for _, m := range s.members {
		if m.Voter && !m.Up {
			return fmt.Errorf(`the voter %s is down. To replace it, set [node] name = %[1]q, or run `+
				`"pogod cluster leave %s"`, m.Name, m.ID)
		}
	}
	return nil
}

// atAddressOf returns the other members with the address of a node. It fails if one is up: nobody could reach the node.
func (s succession) atAddressOf(p identity.Peer) (old []string, err error) {
	for _, m := range s.members {
		if m.ID == p.ID || m.Address != p.Address || p.Address == "" {
			continue
		}
		if m.Up {
			return nil, fmt.Errorf("node %s is up at %s; stop it, or give this node another [cluster] advertise",
				m.ID, m.Address)
		}
		old = append(old, m.ID)
	}
	return old, nil
}
