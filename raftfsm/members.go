package raftfsm

import "github.com/hashicorp/raft"

// Voters returns the ids of the members that vote.
func Voters(members []raft.Server) (ids []string) {
	for _, m := range members {
		if m.Suffrage == raft.Voter {
			ids = append(ids, string(m.ID))
		}
	}
	return ids
}

// Voters returns the ids of the voters in the latest configuration, without waiting.
func (g *Group) Voters() []string { return Voters(membersOf(g.Raft)) }

// membersOf returns raft's latest configuration, without waiting. It is empty while raft has not started.
func membersOf(r *raft.Raft) []raft.Server {
	if r == nil {
		return nil
	}
	return r.GetConfiguration().Configuration().Servers
}
