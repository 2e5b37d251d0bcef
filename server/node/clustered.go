package node

import (
	"context"
	"fmt"
	"sync/atomic"
	"time"

	"pogod/internal/clock"
	"pogod/raftfsm"
	"pogod/server/api"
	"pogod/server/cluster"
	"pogod/server/cluster/compare"
	"pogod/server/cluster/identity"
	"pogod/server/status"
)

// sessionTTL is how long a silent node keeps its jobs. It is much longer than an election.
const sessionTTL = 6 * time.Second

// member has the parts that only a member of a cluster has.
type member struct {
	cluster   *cluster.Cluster
	questions *cluster.Questions // that of cluster; nil on a single node
	clusterID string
	isWorker  bool // it has joined as a worker node
	tokens    *identity.Tokens
	comparer  *compare.Comparer
	forPeers  forPeers
}

// clusterStatus implements survey.Cluster.
type clusterStatus struct {
	*cluster.Roster
	*cluster.Seeds
	*cluster.Renewal
	*cluster.Questions
}

// openCluster opens the cluster port, over which the group talks.
func (n *node) openCluster(group *raftfsm.Config) error {
	if err := n.dir.Refused(); err != nil {
		return err
	}
	id, err := identity.Load(n.dir)
	if err != nil {
		return err
	}
	ln, err := bind(n.cfg.Cluster.Listen, "[cluster] listen")
	if err != nil {
		return err
	}

	n.clusterID = id.Cluster
	n.isWorker = id.Worker
	n.tokens = identity.NewTokens(id, time.Now)
	n.cluster, err = cluster.Open(cluster.Config{
		Identity: id, Tokens: n.tokens, Listener: ln, Advertise: n.candidate.Address, Name: nodeName(n.cfg),
		Seeds: n.cfg.Cluster.Join, Dir: n.dir, LogEnd: n.migration.encoded, HoldLevel: agreedLevel(n.cfg),
		Key: n.candidate.Key, Call: n.candidate.Call, Disposal: n.disposal, Clock: clock.System(), Log: n.log,
	})
	if err != nil {
		return err
	}

	n.questions = n.cluster.Questions
	group.Transport = n.cluster.Transport()
	group.Peers = n.cluster.DataFiles
	group.Find = func(result []byte) raftfsm.Finding { return compare.Find(result, n.dir.NodeID()) }
	group.HeadStart = n.cluster.Disposable()
	group.Joins = id.Joined && id.Founders == nil
	group.Founders = id.Founders
	group.Worker = id.Worker
	return nil
}

// disposal is cluster.Config.Disposal.
func (n *node) disposal() cluster.Disposal {
	return cluster.Disposal{After: n.current.Config().Cluster.WorkerTimeout, Revoked: n.admin.gate.Revoked()}
}

// serveCluster lets the node forward calls to the leader, and accept forwarded calls.
func (n *node) serveCluster() {
	n.comparer = n.newComparer()
	n.forPeers.hasPHP = n.build.hasPHP()
	n.cluster.Reads.InDoubt = n.proposer.InDoubt
	n.cluster.Serve(cluster.Services{
		Raft: n.group.Raft, Group: n.group, Leader: n.leader, Applied: n.group.FSM.Applied,
		WaitApplied: n.group.FSM.WaitApplied, Standing: n.standing, Level: n.group.FSM.Level, Raise: n.leader.Raise,
		LeaderChanged: n.proposer.Nudge, SendState: n.group.SendState, Reaches: n.group.Reaches,
		Measured: n.clocks.Measured, LowSpace: n.space.LowSpace, Reload: n.forPeers.reload,
		Unwanted: n.forPeers.unwanted, Report: n.forPeers.report, Pages: n.history.History.Pages.AnswerPeer,
		Inquire: n.forPeers.inquire,
		Compare: n.comparer.Request, Digest: n.comparer.Progress,
		Differs: func(node string) bool { return n.comparer.Last().HasOddState(node) },
	})
}

func (n *node) standing() cluster.Standing {
	s := cluster.Standing{Term: n.group.Raft.CurrentTerm()}
	if n.leader.HasLed(s.Term) {
		s.Committed = n.group.Raft.CommitIndex()
	}
	return s
}

// catchesUp is kv.Config.CatchUp and client.Replica.CatchesUp, which only a member calls.
func (n *node) catchesUp(ctx context.Context) bool { return n.cluster.Reads.CatchUp(ctx) }

// newComparer connects package compare to a member of a cluster.
func (n *node) newComparer() *compare.Comparer {
	peers := struct {
		*cluster.Forwarder
		*cluster.Questions
	}{n.cluster.Forwarder, n.questions}
	return compare.New(compare.Config{
		Node: n.dir.NodeID(), Version: n.build.Version, State: n.group.FSM, Leader: n.leader, Peers: peers,
		Soundness: n.group.Soundness, KeptFiles: n.group.KeptFiles, Log: n.log,
		Every: func() time.Duration { return n.current.Config().Cluster.CompareEvery },
		Members: func() (all []compare.Peer) {
			for _, m := range n.cluster.Roster.Members() {
				all = append(all, compare.Peer{ID: m.ID, Name: m.Name, Voter: m.Voter, Up: m.Up})
			}
			return all
		},
	})
}

// forPeers answers other members. They may ask as soon as raft runs, which is before the services exist.
type forPeers struct {
	hasPHP     bool
	services   atomic.Pointer[services] // nil until the PHP hosts are started
	hasStarted atomic.Bool              // all parts have
}

func (p *forPeers) reload(ctx context.Context) error {
	if o := p.services.Load(); o != nil {
		return o.reloader.ReloadUnattended(ctx)
	}
	if !p.hasPHP {
		return api.ErrNoPHP
	}
	return fmt.Errorf("%w: %w", cluster.ErrDeclined, status.ErrStarting) // nothing was changed
}

func (p *forPeers) unwanted(queues []string) (_ []string, known bool) {
	if o := p.services.Load(); o != nil {
		return o.unserved.Unwanted(queues)
	}
	return nil, false
}

func (p *forPeers) inquire(ctx context.Context, question []byte) ([]byte, error) {
	if o := p.services.Load(); o != nil {
		return o.inquiries.AnswerInquiry(ctx, question)
	}
	return nil, status.ErrStarting
}

// problems has none while the node starts, because a subject may need a part that is not there yet.
func (p *forPeers) problems() []api.HealthProblem {
	if o := p.services.Load(); o != nil && p.hasStarted.Load() {
		return o.status.Problems.Own()
	}
	return nil
}

func (p *forPeers) report() ([]byte, error) {
	if o := p.services.Load(); o != nil && p.hasStarted.Load() {
		return o.status.EncodedReport()
	}
	return nil, status.ErrStarting
}
