package faults_test

import (
	"context"
	"math/rand/v2"
	"strings"
	"time"

	"pogod/cluster_test/harness"
)

// transferKind has no share of a plan, because transfers come with the other faults.
var transferKind = strikeKind{kind: harness.FaultTransfer}

// transferBeside returns a transfer for every second slow disk, and for every sixth of the other faults.
func transferBeside(p strike) []strike {
	r, every := rand.New(rand.NewPCG(uint64(p.pick), 0)), 6
	if p.kind == harness.FaultSlow || p.kind == harness.FaultThrottle {
		every = 2
	}
	if r.IntN(every) > 0 {
		return nil
	}
	return []strike{transferKind.draw(r, p.at+min(p.lasts/2, 2*time.Second))}
}

// transfer asks a voter for another leader. Beside other faults that may be declined or take too long, which is no
// violation. So it counts only if it succeeds.
func (s *siege) transfer(_ context.Context, o *ongoing) error {
	said, err := s.c.Nodes[o.node].Try("cluster", "transfer")
	if said = strings.TrimSpace(said); err == nil {
		s.tally.add(o.kind)
		said = "node " + said + " leads"
	}
	s.c.T.Logf("fault %d: %s", o.number, said)
	return nil
}
