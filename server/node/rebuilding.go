package node

import (
	"context"
	"os"
	"time"

	"pogod/internal/wake"
	"pogod/raftfsm"
	"pogod/server/admin"
)

// unserving shows a node that does not serve yet to its admin endpoint.
type unserving struct {
	n       *node
	role    string
	reason  func() error
	storage func() admin.Storage
}

// showRebuilding answers at the admin endpoint while another node's data file is fetched.
// The endpoint is opened again when the node serves.
func (n *node) showRebuilding(reason error, running func() []raftfsm.Stream) {
	n.showUnserving(unserving{n, "rebuilding", func() error { return reason }, func() admin.Storage {
		return admin.Storage{Damage: reason.Error(), Streams: mapped(running(), streamDoc)}
	}})
}

func (n *node) showUnserving(u unserving) {
	a, err := n.readAccess()
	if err == nil {
		err = n.serveAdmin(a, u, nil, nil)
	}
	n.warnIf(err, "the admin endpoint cannot show why the node does not serve")
}

// showWaiting tells the admin endpoint, the log and the service manager what a start waits for, until stop is called.
func (n *node) showWaiting(ctx context.Context, role string, state func() error) (stop func()) {
	n.showUnserving(unserving{n, role, state, func() admin.Storage { return admin.Storage{} }})

	shown, end := context.WithCancel(ctx)
	done := make(chan struct{})
	go func() { // ended by stop
		defer close(done)
		last := ""
		for ticks, open := time.Tick(logStepEvery), true; open; open = wake.Wait(shown, ticks) {
			now := state().Error()
			if n.notified(n.manager.Waiting(now, waitFurther)); now != last {
				n.log.Info(now)
			}
			last = now
		}
	}()

	return func() {
		end()
		<-done
		n.rebuilt(context.WithoutCancel(ctx))
	}
}

// rebuilt ends what showRebuilding began.
func (n *node) rebuilt(ctx context.Context) {
	if n.admin == nil {
		return
	}
	if err := n.admin.Shutdown(ctx); err != nil {
		n.log.Debug("the admin endpoint did not close", "error", err)
	}
	n.admin = nil
}

// Ready implements admin.Source.
func (u unserving) Ready() error { return u.reason() }

// Status implements admin.Source, with the little that is known so far.
func (u unserving) Status(_ context.Context, o admin.StatusOptions) (*admin.Status, error) {
	if o.Consistent || o.Hash {
		return nil, u.reason()
	}
	n, id, dir := u.n, "", u.n.cfg.Node.DataDir
	if n.dir != nil {
		id, dir = n.dir.NodeID(), n.dir.Path
	}
	status := &admin.Status{
		Node: admin.Node{
			ID: id, Role: u.role, Mode: n.cfg.Node.Mode, Version: n.build.Version,
			StartedAt: n.started, PID: os.Getpid(), DataDir: dir,
		},
		Read:    admin.Read{Node: id},
		Raft:    admin.Raft{State: "Shutdown"}, // raft does not run
		Storage: u.storage(),
		Build:   admin.ReadBuild(n.build.Version, n.build.hasPHP()),
	}
	if status.Storage.Damage == "" && status.Storage.Failure == "" { // these say it themselves
		status.Notes = []string{u.reason().Error()}
	}
	return status, nil
}

// streamDoc shows a data file that is being transferred.
func streamDoc(s raftfsm.Stream) admin.Stream {
	return admin.Stream{Node: s.Peer, Sending: s.Sending, Bytes: s.Bytes, Total: s.Total, Since: s.Since}
}
