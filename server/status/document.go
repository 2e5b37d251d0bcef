package status

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"os"
	"slices"
	"time"

	"pogod/internal/memory"
	"pogod/server/api"
	"pogod/server/config"
	"pogod/server/subjects"
)

// Identity is what does not change about a node once it serves.
type Identity struct {
	ID        string
	Version   string // of pogod
	HasPHP    bool
	DataDir   string
	StartedAt time.Time
}

// Document makes the status of a node that serves. It implements Source.
type Document struct {
	Node     Identity
	Name     func() string // what people call it
	Problems *Problems
	Budget   *memory.Budget
	Current  func() *config.Config // the configuration in effect

	CatchUp func(context.Context) error // waits until the node has applied all that any node has answered
	Applied func() uint64
	Age     func(applied uint64) (age time.Duration, known bool) // of that state; nil on a single node
	Hash    func() (sum [sha256.Size]byte, applied uint64, err error)
}

// Ready implements Source.
func (d *Document) Ready() error { return d.Problems.Ready() }

// Status implements Source.
func (d *Document) Status(ctx context.Context, o api.StatusOptions) (*api.Status, error) {
	if o.Consistent {
		if err := d.CatchUp(ctx); err != nil {
			return nil, err
		}
	}

	doc := d.Node.status(d.Current().Node.Mode)
	doc.Node.Name, doc.Node.Memory = d.Name(), api.Memory(d.Budget.Stats())
	doc.Read.Consistent, doc.Read.AppliedIndex = o.Consistent, d.Applied()
	for _, s := range d.Problems.Subjects {
		if s.Status == nil {
			continue
		}
		if err := s.Status(ctx, doc); err != nil {
			return nil, err
		}
	}

	doc.Read.AgeMS = d.ageOf(&doc.Read) // last, because a subject may have waited
	problems := slices.DeleteFunc(d.Problems.List(), isHint)
	show(doc, problems, o)
	if !o.Hash {
		return doc, nil
	}

	sum, at, err := d.Hash()
	doc.Storage.StateHash, doc.Storage.StateHashIndex = hex.EncodeToString(sum[:]), at
	return doc, err
}

func show(doc *api.Status, problems []subjects.Problem, o api.StatusOptions) {
	doc.Notes, doc.Problems = notesOf(problems), docsOf(problems, o.IsPublic)
}

// status returns what every node knows of itself.
func (id Identity) status(mode string) *api.Status {
	return &api.Status{
		Node: api.Node{
			ID: id.ID, Mode: mode, Version: id.Version, StartedAt: id.StartedAt, PID: os.Getpid(), DataDir: id.DataDir,
		},
		Read:  api.Read{Node: id.ID},
		Build: api.ReadBuild(id.Version, id.HasPHP),
	}
}

// ageOf says in milliseconds how old a state may be, or nil if that is not known.
func (d *Document) ageOf(r *api.Read) *int64 {
	if d.Age == nil || r.Consistent {
		return new(int64(0))
	}
	if age, known := d.Age(r.AppliedIndex); known {
		return new(age.Milliseconds())
	}
	return nil
}

// Brief returns the node as the overview names it.
func (d *Document) Brief() api.OverviewNode {
	return api.OverviewNode{ID: d.Node.ID, Name: d.Name(), Mode: d.Current().Node.Mode, Version: d.Node.Version}
}
