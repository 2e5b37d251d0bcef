package status

import (
	"context"
	"os"

	"pogod/internal/lists"
	"pogod/raftfsm"
	"pogod/server/admin"
)

// Unserving is the status of a node that does not serve yet. It implements admin.Source.
type Unserving struct {
	Node    func() Identity // a node that looks for its cluster may take a new id
	Mode    string          // [node] mode
	Role    string          // what it does instead, such as "migrating"
	Reason  func() error
	Storage func() admin.Storage // nil: nothing is known of it
}

// Rebuilding returns the Storage of a node that fetches another node's data file.
func Rebuilding(reason error, running func() []raftfsm.Stream) func() admin.Storage {
	return func() admin.Storage {
		return admin.Storage{Damage: reason.Error(), Streams: lists.Map(running(), streamDoc)}
	}
}

// Ready implements admin.Source.
func (u Unserving) Ready() error { return u.Reason() }

// Status implements admin.Source, with the little that is known so far.
func (u Unserving) Status(_ context.Context, o admin.StatusOptions) (*admin.Status, error) {
	if o.Consistent || o.Hash {
		return nil, u.Reason()
	}

	node := u.Node()
	doc := &admin.Status{
		Node: admin.Node{
			ID: node.ID, Role: u.Role, Mode: u.Mode, Version: node.Version,
			StartedAt: node.StartedAt, PID: os.Getpid(), DataDir: node.DataDir,
		},
		Read:  admin.Read{Node: node.ID},
		Raft:  admin.Raft{State: "Shutdown"}, // raft does not run
		Build: admin.ReadBuild(node.Version, node.HasPHP),
	}
	if u.Storage != nil {
		doc.Storage = u.Storage()
	}
	if doc.Storage.Damage == "" && doc.Storage.Failure == "" { // these say it themselves
		doc.Notes = []string{u.Reason().Error()}
	}
	return doc, nil
}
