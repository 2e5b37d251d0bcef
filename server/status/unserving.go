package status

import (
	"context"
	"os"

	"pogod/internal/lists"
	"pogod/raftfsm"
	"pogod/server/api"
)

// Unserving is the status of a node that does not serve yet. It implements handlers.Source.
type Unserving struct {
	Node    func() Identity // a node that looks for its cluster may take a new id
	Mode    string          // [node] mode
	Role    string          // what it does instead, such as "migrating"
	Reason  func() error
	Storage func() api.Storage // nil: nothing is known of it
}

// Rebuilding returns the Storage of a node that fetches another node's data file.
func Rebuilding(reason error, running func() []raftfsm.Stream) func() api.Storage {
	return func() api.Storage {
		return api.Storage{Damage: reason.Error(), Streams: lists.Map(running(), streamDoc)}
	}
}

// Receiving returns the Storage of a member that catches up, perhaps with the leader's data file.
func Receiving(g *raftfsm.Group) func() api.Storage {
	return func() api.Storage {
		running, _, _ := g.Streams()
		return api.Storage{Streams: lists.Map(running, streamDoc)}
	}
}

// Ready implements handlers.Source.
func (u Unserving) Ready() error { return u.Reason() }

// Status implements handlers.Source, with the little that is known so far.
func (u Unserving) Status(_ context.Context, o api.StatusOptions) (*api.Status, error) {
	if o.Consistent || o.Hash {
		return nil, u.Reason()
	}

	node := u.Node()
	doc := &api.Status{
		Node: api.Node{
			ID: node.ID, Role: u.Role, Mode: u.Mode, Version: node.Version,
			StartedAt: node.StartedAt, PID: os.Getpid(), DataDir: node.DataDir,
		},
		Read:  api.Read{Node: node.ID},
		Raft:  api.Raft{State: "Shutdown"}, // raft does not run
		Build: api.ReadBuild(node.Version, node.HasPHP),
	}
	if u.Storage != nil {
		doc.Storage = u.Storage()
	}
	if doc.Storage.Damage == "" && doc.Storage.Failure == "" { // these say it themselves
		doc.Notes = []string{u.Reason().Error()}
	}
	return doc, nil
}
