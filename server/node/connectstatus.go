package node

import (
	"pogod/cron"
	"pogod/server/api"
	"pogod/server/node/restorepause"
	"pogod/server/status"
	"pogod/server/status/survey"
	"pogod/workers"
)

// connectStatus makes the status, and gives it the parts that it describes.
func (n *node) connectStatus(times *status.Times, demand *workers.Demand) {
	state, current := n.group.FSM, n.current.Config
	ready := &status.Readiness{
		Members: n.members, Session: n.proposer, Hosts: n.hosts,
		IsCurrent: n.isCurrent, Leaving: n.leaving.Load, Failure: n.failure,
	}
	certificates := &status.Certificates{Current: current}
	if keeper := n.web.keeper; keeper != nil {
		ready.HasCertificates = keeper.CaughtUp
		certificates.Domains = keeper.Statuses
	}
	queues := &status.Queues{
		Client: n.queue, Readiness: ready, Current: current,
		Unknown: func(name string) error { return n.queue.Replica.Queues().Unknown(name) },
	}

	subjects := &status.Subjects{
		Readiness: ready, Members: n.members, Certificates: certificates, Hub: n.sockets.shown(), Outboxes: n.outboxes,
		Time:  status.Time{State: state, Report: n.clocks.Report},
		Store: &status.Store{Stats: n.kv.Stats},
		Disk: &status.Disk{
			Path: n.dir.Path, Group: n.group, State: state, Space: n.space,
			Leading: n.leader.Leading, Failure: n.failure,
		},
		Processes: &status.Processes{
			HasPHP: n.build.hasPHP(), Current: current, Hosts: n.hosts, Runners: n.runners, Tasks: n.tasks.Status,
			Daemons: n.daemons.Status,
		},
		Unserved: &status.Unserved{
			Demand: demand, Cluster: n.members.Cluster, State: state, Queues: queues, InTouch: n.inTouch,
			StartedAt: n.started, Log: n.log,
		},
		Backups: &status.Backups{Last: state.LastBackup, ClusterTime: state.Now, Current: current},

		State: state, Comparison: func() *api.Comparison { return status.LastComparison(n.comparer) },
	}
	notes := &status.Notes{
		Subjects: subjects, AgreedLevel: agreedLevel(n.cfg), Misfit: n.misfit, Definitions: n.differences.Note,
		Copies: n.copies.Note, Replaced: n.build.Programs.Replaced, Uncomputable: n.cron.Uncomputable,
		Restored: restorepause.Open(n.dir, state.Paused, n.isSchedulePaused).Note, FailingWorkers: n.supervisors.Failing,
	}

	n.remoteWorkers = &survey.RemoteWorkers{Members: n.inquiries, Deliveries: state.Remote, Beats: n.supervisors.Beats}
	n.status = &status.Document{
		Node: n.identity(), Subjects: subjects, Notes: notes, Queues: queues, Times: times,
		Current: current, RestartFor: n.current.RestartFor, Definitions: n.differences.Compare, CatchUp: n.catchUp,
		RemoteWorkers: n.remoteWorkers.List, Budget: n.budget,
	}
	n.reports = &status.Reports{Node: n.identity(), Subjects: subjects, Notes: notes}
}

func (n *node) isSchedulePaused(name string) bool {
	paused := true // until the state can say
	_ = n.group.FSM.Schedules(func(s *cron.State, _ int64) {
		id, _ := s.IDOfName(name)
		_, paused, _ = s.Describe(id)
	})
	return paused
}
