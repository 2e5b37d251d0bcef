package node

import (
	"pogod/internal/proctree"
	"pogod/server/node/processes"
	"pogod/workers/daemons"
)

// makeDaemons makes the daemons, and starts none.
func (n *node) makeDaemons(plan *processes.Plan) error {
	owner, err := proctree.OwnerOf(n.dir.Path)
	if err != nil {
		return err
	}

	n.daemons = daemons.New(daemons.Config{
		Owner: owner, Log: n.log,
		Specs:  func() []daemons.Spec { return plan.Daemons(n.current.Config()) },
		Serves: func() bool { return n.proposer.Session() != 0 && n.inTouch() },
	})
	return nil
}
