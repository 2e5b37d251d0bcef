package node

import (
	"pogod/server/survey"
	"pogod/workers"
	"pogod/workers/hosts"
	"pogod/workers/takers"
	"pogod/workers/tasks"
)

// What shows the work of this node's PHP. These have no state of their own, and need makeWorkers.

func (n *node) inspector() workers.Inspector {
	return workers.Inspector{Runners: n.runners, Hosts: hosts.Asker{Hosts: n.hosts}, Printed: n.queue.OutputSoFar}
}

func (n *node) takers() takers.Local {
	return takers.Local{
		Jobs: n.inspector(), Tasks: tasks.Inspector{Tasks: n.tasks}, Hosts: hosts.Asker{Hosts: n.hosts},
		Machine: takers.ThisMachine(),
	}
}

func (n *node) newInquiries() survey.Inquiries {
	in := survey.Inquiries{
		Members: n.members, Attempts: n.inspector(), Judge: n.takers().Judge, Pollers: n.remote.Pollers,
		Daemons: n.daemons.Status, HearOfSupervisors: n.supervisors.Hear, Leaving: n.leaving.Load,
		Coverage: n.remote.Coverage, Problems: n.forPeers.problems,
	}
	if n.cluster != nil {
		in.Inquire = n.questions.Inquire
	}
	return in
}
