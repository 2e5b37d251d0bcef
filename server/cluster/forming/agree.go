package forming

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"pogod/internal/lists"
	"pogod/server/cluster/identity"
)

// agreementFile, in the data directory, has the nodes with which this one has agreed to found a cluster.
const agreementFile = "founding.json"

type agreementDoc struct {
	Voters []identity.Peer `json:"voters"` // sorted by id
}

func (c *Candidate) loadAgreement() error {
	var doc agreementDoc
	if err := readDoc(c.Dir.File(agreementFile), &doc); err != nil {
		return err
	}
	c.agreed.Store(&doc.Voters)
	return nil
}

// agree takes the answers of all other nodes, which are empty. It returns the list if this node is to found their
// cluster now.
func (c *Candidate) agree(others []Answer) ([]identity.Peer, error) {
	list, err := c.listOf(others)
	if err != nil {
		return nil, err
	}
	if time.Since(c.began) < listenFor {
		return nil, errListening
	}

	if old := *c.agreed.Load(); !sameNodes(old, list) {
		if len(old) > 0 && !slices.ContainsFunc(list, func(p identity.Peer) bool {
			return p.ID == old[0].ID || p.Name == old[0].Name
		}) {
			return nil, fmt.Errorf("node %s may have founded a cluster with this node, and is not found. If it is lost "+
				"for ever, delete %s and start this node again", old[0].Name, c.Dir.File(agreementFile))
		}

		if err := writeDoc(c.Dir.File(agreementFile), agreementDoc{list}); err != nil {
			return nil, err
		}
		c.agreed.Store(&list)
	}

	if list[0].ID != c.Dir.NodeID() {
		return nil, fmt.Errorf("node %s is to found the cluster", list[0].Name)
	}
	for _, a := range others {
		if !sameNodes(a.Agreed, list) {
			return nil, fmt.Errorf("node %s has not agreed to found the cluster yet", a.Name)
		}
	}
	return list, nil
}

// listOf returns this node and the others, sorted by id, if they can found a cluster.
func (c *Candidate) listOf(others []Answer) ([]identity.Peer, error) {
	list := []identity.Peer{c.self()}
	for _, a := range others {
		for _, p := range list {
			switch {
			case p.ID == a.ID:
				return nil, fmt.Errorf("the nodes at %s and %s have the same id, %s, because their data directories are "+
					"copies, as from one image: start each with an empty one", p.Address, a.Address, p.ID)
			case p.Name == a.Name:
				return nil, fmt.Errorf("two nodes are called %q: give each its own host name, or [node] name", p.Name)
			case p.Address == a.Address:
				return nil, fmt.Errorf("two nodes say that they are at %s: correct [cluster] advertise", p.Address)
			}
		}
		if a.Expect != c.Expect {
			return nil, fmt.Errorf("bootstrap_expect is %d here, but %d on node %s", c.Expect, a.Expect, a.Name)
		}
		list = append(list, a.Peer)
	}

	if len(list) != c.Expect {
		return nil, fmt.Errorf("a cluster is founded by exactly %d nodes (bootstrap_expect), and [cluster] join "+
			"leads to %d with this one", c.Expect, len(list))
	}
	slices.SortFunc(list, func(a, b identity.Peer) int { return strings.Compare(a.ID, b.ID) })
	return list, nil
}

func sameNodes(a, b []identity.Peer) bool { return slices.Equal(idsOf(a), idsOf(b)) }

func idsOf(list []identity.Peer) []string {
	return lists.Map(list, func(p identity.Peer) string { return p.ID })
}
