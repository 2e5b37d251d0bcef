package cluster

import (
	"strings"
	"testing"
)

func TestEachSeedInAnotherClusterIsNamed(t *testing.T) {
	t.Parallel()
	n := newNode(t)
	n.seeds = []string{found(t).way.address(), found(t).way.address()}
	n.found()
	for _, seed := range n.seeds {
		n.journal.await(t, 1, "the node at "+seed+" of [cluster] join is in another cluster")
	}
}

func TestAnAddressThatHasLeftANameIsForgotten(t *testing.T) {
	t.Parallel()
	n, other := found(t), found(t).way.address()
	if _, err := n.Seeds.dialUnknown(other); err == nil {
		t.Fatal("another cluster has accepted it")
	}

	n.Seeds.forgetForeignExcept([]string{other})
	if err := n.Seeds.Split(); err == nil || !strings.Contains(err.Error(), other) {
		t.Errorf("while the name has the address: %v", err)
	}
	n.Seeds.forgetForeignExcept(nil)
	if err := n.Seeds.Split(); err != nil {
		t.Error(err)
	}
}
