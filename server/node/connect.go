package node

import (
	"context"
	"slices"
	"time"

	"pogod/internal/clock"
	"pogod/raftfsm/proposer"
	"pogod/server/api"
	"pogod/server/call"
	"pogod/server/cluster"
	"pogod/server/config/definitions"
	"pogod/server/doctor"
	"pogod/server/history"
	"pogod/server/node/processes"
	"pogod/server/node/reload"
	"pogod/server/notices"
	"pogod/server/status"
	"pogod/server/subjects"
	"pogod/server/subjects/queues"
	"pogod/server/subjects/supervisors"
	"pogod/server/survey"
	"pogod/workers"
)

// services do the work of a node that serves. The node only makes them, gives each what it needs, and runs them.
type services struct {
	differences *definitions.Differences
	proposals   *definitions.Submitter
	reloader    *reload.Reloader
	supervisors *supervisors.Registry // of remote workers
	inquiries   survey.Inquiries
	unserved    *queues.Unserved
	usage       func() []history.Usage // of the processes

	ready     *status.Readiness
	status    *status.Document
	routes    *status.Routes
	incidents *notices.Watcher
	posted    notices.Kinds
}

// connect makes the services. All parts that they read exist by now, and no caller can reach the node yet.
func (n *node) connect(plan *processes.Plan, times *jobTimes, demand *workers.Demand) {
	n.differences = &definitions.Differences{Editor: n.editor, Current: n.current.Config, Suspect: n.leader.Differs}
	n.proposals = definitions.NewSubmitter(definitions.Config{
		Editor: n.editor, Differences: n.differences, Current: n.current.Config, SetOwn: n.leader.SetOwn,
		Disposable: n.isDisposable, AgreedLevel: agreedLevel(n.cfg), Dir: n.dir, Log: n.log,
	})
	n.inquiries = n.newInquiries()
	n.connectReloads(plan)

	n.ready = &status.Readiness{
		Members: n.members, Session: n.proposer.Session, NotReady: n.hosts.NotReady,
		IsCurrent: n.isCurrent, Leaving: n.leaving.Load, Failure: n.failure,
	}
	if keeper := n.web.keeper; keeper != nil {
		n.ready.HasCertificates = keeper.CaughtUp
	}

	views := &call.Views{}
	n.connectStatus(n.subjects(views, times, demand), views)
}

// connectStatus makes what joins the subjects.
func (n *node) connectStatus(all []subjects.Subject, views *call.Views) {
	problems := &status.Problems{Subjects: all, Ready: n.ready.Ready, Leaving: n.leaving.Load, Now: time.Now}
	for _, s := range all {
		n.posted = append(n.posted, s.Posted...)
	}
	n.incidents = notices.NewWatcher(notices.Config{
		Queues: n.queue, Kinds: n.posted, Survey: problems.Survey, Leading: n.leader.Leading, Log: n.log,
	})
	problems.IsOpen = n.incidents.IsOpen
	problems.Title = func() string { return (&api.Member{ID: n.members.ID, Name: n.members.Name()}).Title() }

	n.status = &status.Document{
		Node: n.identity(), Name: n.members.Name, Problems: problems, Budget: n.budget, Current: n.current.Config,
		CatchUp: n.catchUp, Applied: n.group.FSM.Applied, Hash: n.group.FSM.Hash,
	}
	if n.cluster != nil {
		n.status.Age = n.proposer.Age
		problems.Others = n.inquiries.OthersProblems
	}

	n.routes = &status.Routes{
		Source: n.status, Problems: problems, Views: views,
		Node: n.status.Brief, ReloadedAt: n.history.History.LastReload, Machine: n.checkMachine,
		Notices: func() api.NoticeList {
			return api.NoticeList{Configured: n.current.Config().Notices.WebhookURL != "", Open: n.incidents.List()}
		},
	}
}

func (n *node) checkMachine() []api.Finding { return doctor.Self(n.current.Config()) }

func (n *node) clusterTime() survey.Time {
	return survey.Time{Report: n.clocks.Report, LastEntry: func() int64 {
		_, last := n.group.FSM.NextTick()
		return last
	}}
}

// viewWaitsFor is how long a view waits for this node to apply its own callers' writes. A node that lags must still
// show what it has.
const viewWaitsFor = 250 * time.Millisecond

// awaitOwnWrites waits a moment at most, and not at all without a leader.
func (n *node) awaitOwnWrites(ctx context.Context) {
	if n.members.KnowsLeader() {
		soon, cancel := context.WithTimeout(ctx, viewWaitsFor)
		defer cancel()
		_ = n.group.FSM.WaitApplied(soon, n.proposer.LastIndex())
	}
}

func (n *node) isMember(id string) bool {
	return id == n.members.ID || slices.ContainsFunc(n.members.List(), func(m api.Member) bool { return m.ID == id })
}

// newSupervisors comes before the parts that it calls, because they call it too.
func (n *node) newSupervisors() *supervisors.Registry {
	return supervisors.New(supervisors.Config{
		State: n.group.FSM, InTouch: n.inTouch, Leading: n.leader.Leading, Term: n.group.Raft.CurrentTerm, CatchUp: n.catchUp,
		Pollers: func() []workers.Poller { return n.remote.Pollers() },
		Backlog: func(queues []string) uint64 { return n.remote.Backlog(queues) },
		Tell: func(ctx context.Context, news []byte) ([]string, bool) {
			return n.inquiries.TellOfSupervisors(ctx, news)
		},
		Free: n.queue.Remote.FreeSilent, Touch: n.queue.Remote.Touch, Clock: clock.System(), Log: n.log,
	})
}

// identity is what the status says of this node, also before the data directory is open.
func (n *node) identity() status.Identity {
	id := status.Identity{
		Version: n.build.Version, HasPHP: n.build.hasPHP(), DataDir: n.cfg.Node.DataDir, StartedAt: n.started,
	}
	if n.dir != nil {
		id.ID, id.DataDir = n.dir.NodeID(), n.dir.Path
	}
	return id
}

// isCurrent reports whether the node has applied what its cluster had committed when it connected, and keeps up.
func (n *node) isCurrent() bool { return n.proposer.IsCurrent(n.group.FSM.Applied()) }

// isCutOff reports whether no leader has confirmed the node's session for its whole time to live. A node that has
// just started gets that time to open one, and a single node is its own majority.
func (n *node) isCutOff() bool {
	if n.cluster == nil || time.Since(n.started) < sessionTTL {
		return false
	}
	return n.proposer.Freshness(n.proposer.Session(), n.group.FSM.Applied()) == proposer.Overdue
}

// inTouch reports whether the node is current, and does not shut down.
func (n *node) inTouch() bool { return !n.leaving.Load() && n.isCurrent() }

// catchUp waits until this node has applied every command that any node has answered.
func (n *node) catchUp(ctx context.Context) error {
	return cluster.CatchUp(ctx, n.group.FSM, n.toLeader)
}

// catchUpWithin bounds catchUpSoon.
const catchUpWithin = 10 * time.Second

// catchUpSoon is catchUp for a caller that sets no time limit.
func (n *node) catchUpSoon(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, catchUpWithin)
	defer cancel()
	return n.catchUp(ctx)
}
