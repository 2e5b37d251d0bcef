package status

import (
	"context"
	"os"

	"pogod/raftfsm"
	"pogod/server/admin"
)

// Unserving is the status of a node that does not serve yet. It implements admin.Source.
type Unserving struct {
	Node    Identity
	Mode    string // [node] mode
	Role    string // what it does instead, such as "migrating"
	Reason  func() error
	Storage func() admin.Storage // nil: nothing is known of it
}

// Rebuilding returns the Storage of a node that fetches another node's data file.
func Rebuilding(reason error, running func() []raftfsm.Stream) func() admin.Storage {
	return func() admin.Storage {
		return admin.Storage{Damage: reason.Error(), Streams: mapped(running(), streamDoc)}
	}
}

// Ready implements admin.Source.
func (u Unserving) Ready() error { return u.Reason() }

// Status implements admin.Source, with the little that is known so far.
func (u Unserving) Status(_ context.Context, o admin.StatusOptions) (*admin.Status, error) {
	if o.Consistent || o.Hash {
		return nil, u.Reason()
	}

	doc := &admin.Status{
		Node: admin.Node{
			ID: u.Node.ID, Role: u.Role, Mode: u.Mode, Version: u.Node.Version,
			StartedAt: u.Node.StartedAt, PID: os.Getpid(), DataDir: u.Node.DataDir,
		},
		Read:  admin.Read{Node: u.Node.ID},
		Raft:  admin.Raft{State: "Shutdown"}, // raft does not run
		Build: admin.ReadBuild(u.Node.Version, u.Node.HasPHP),
	}
	if u.Storage != nil {
		doc.Storage = u.Storage()
	}
	if doc.Storage.Damage == "" && doc.Storage.Failure == "" { // these say it themselves
		doc.Notes = []string{u.Reason().Error()}
	}
	return doc, nil
}
