package status

import (
	"context"
	"encoding/hex"
	"os"
	"strings"
	"time"

	"pogod/internal/memory"
	"pogod/server/api"
	"pogod/server/config"
	"pogod/server/config/definitions"
)

// ownWritesWithin is how long a status waits for this node to apply its own callers' writes. A node that lags must
// still show its status.
const ownWritesWithin = time.Second

// mostRemoteWorkers is how many of them a status lists.
const mostRemoteWorkers = 20

const noteLags = "this node lags: the queue statistics do not include its latest changes"

// Document makes the status of a node that serves. It implements handlers.Source.
type Document struct {
	Node     Identity
	Subjects *Subjects
	Notes    *Notes
	Queues   *Queues
	Times    *Times
	Budget   *memory.Budget

	Current     func() *config.Config // the configuration in effect
	RestartFor  func() []string       // the changed keys that take effect at the next start
	Definitions func() *definitions.Comparison
	CatchUp     func(context.Context) error // waits until the node has applied all that any node has answered

	RemoteWorkers func(context.Context) (*api.RemoteWorkerList, error) // all of the cluster
}

// Ready implements handlers.Source.
func (d *Document) Ready() error { return d.Subjects.Readiness.Ready() }

// Status implements handlers.Source.
func (d *Document) Status(ctx context.Context, o api.StatusOptions) (*api.Status, error) {
	if o.Consistent {
		if err := d.CatchUp(ctx); err != nil {
			return nil, err
		}
	}

	// This may wait a moment for other members, so it comes before all that would age meanwhile.
	remote, err := d.RemoteWorkers(ctx)
	if err != nil {
		return nil, err
	}

	n := d.Subjects
	store := n.Store.refresh(ctx) // before the notes, which speak of it
	kept := n.Disk.Group.KeptFiles()
	doc := &api.Status{
		Node: d.node(), Read: d.read(o), Notes: d.Notes.withKept(kept), Raft: n.Members.raftDoc(),
		Clock: n.Time.Clock(), Defined: d.defined(), Build: api.ReadBuild(d.Node.Version, d.Node.HasPHP),
		KV: store, Comparison: n.Comparison(), RemoteWorkers: remote.Page(0, mostRemoteWorkers),
	}

	soon, cancel := context.WithTimeout(ctx, ownWritesWithin)
	defer cancel()
	all, err := d.Queues.Client.Stats(soon, "")
	if err != nil && soon.Err() != nil && ctx.Err() == nil && !o.Consistent {
		all, err = d.Queues.Client.Seen("")
		doc.Notes = append(doc.Notes, noteLags)
	}
	if err != nil {
		return nil, err
	}
	doc.Queues, doc.Unserved = d.Queues.All(all), n.Unserved.List()

	if doc.Schedules, err = Schedules(n.State); err != nil {
		return nil, err
	}
	doc.Workers = n.Processes.workers()
	doc.Times = d.Times.doc()
	doc.Pools = n.Processes.pools()
	doc.Daemons = n.Processes.daemons()
	doc.Hub = n.Hub.doc()
	doc.Backup = n.Backups.Doc()
	doc.Web = n.Processes.web()
	doc.PHP = n.Processes.php()

	doc.Storage, err = n.Disk.storage(kept)
	if err != nil || !o.Hash {
		return doc, err
	}
	sum, at, err := n.State.Hash()
	doc.Storage.StateHash, doc.Storage.StateHashIndex = hex.EncodeToString(sum[:]), at
	return doc, err
}

// ForDoctor returns the part of the status that doctor.Self reads. It waits for nothing, so it may be called often.
func (d *Document) ForDoctor(queues []api.Queue) *api.Status {
	n := d.Subjects
	php := n.Processes.php()
	return &api.Status{
		Node: d.node(), Notes: d.Notes.Notes(), Raft: api.Raft{Members: n.Members.List()}, Queues: queues,
		Workers: n.Processes.workers(), Pools: n.Processes.pools(), Daemons: n.Processes.daemons(),
		PHP:     api.PHP{ReloadError: php.ReloadError, Hosts: php.Hosts},
		Storage: api.Storage{Syncs: syncsDoc(n.Disk.Group.Syncs())},
	}
}

func (d *Document) node() api.Node {
	members, certificates := d.Subjects.Members, d.Subjects.Certificates
	doc := api.Node{
		ID: d.Node.ID, Name: members.Name(), Role: strings.ToLower(members.Raft.State().String()),
		Mode: d.Current().Node.Mode, Version: d.Node.Version,
		StartedAt: d.Node.StartedAt, PID: os.Getpid(), DataDir: d.Node.DataDir, RestartFor: d.RestartFor(),
		Certificates: certificates.all(), Uncertified: certificates.domainsWithoutCertificate(),
		Memory: api.Memory(d.Budget.Stats()),
	}
	if members.Cluster != nil {
		expires, _ := members.Cluster.Certificate()
		doc.CertificateExpiresAt = &expires
	}
	return doc
}

// read says which node's state is shown and how old it may be. Call it before reading the state.
func (d *Document) read(o api.StatusOptions) api.Read {
	r := api.Read{Node: d.Node.ID, Consistent: o.Consistent, AppliedIndex: d.Subjects.State.Applied()}
	if d.Subjects.Members.Cluster == nil || o.Consistent {
		r.AgeMS = new(int64(0))
	} else if age, known := d.Subjects.Readiness.Session.Age(r.AppliedIndex); known {
		r.AgeMS = new(age.Milliseconds())
	}
	return r
}

// defined says whose definitions of the queues are in force.
func (d *Document) defined() api.Definitions {
	c := d.Definitions()
	return api.Definitions{Hash: c.InForce, Own: c.Own, Differ: len(c.Tables) > 0}
}
