package forming

import (
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/internal/datadir"
	"pogod/server/cluster/identity"
)

// The founder may be the last to start, so the others may agree some seconds before it founds.
func TestACallAfterTheAgreementStopsTheFounding(t *testing.T) {
	t.Parallel()
	all := candidates(t, "a", "b", "c")
	slices.SortFunc(all, func(a, b empty) int { return strings.Compare(a.Dir.NodeID(), b.Dir.NodeID()) })
	founder, called := all[0], all[1]
	for _, c := range all[1:] {
		_, _ = c.round(t.Context(), c.ln) // it agrees
	}

	caller := identity.Peer{ID: datadir.NewID(), Name: "d", Address: "127.0.0.1:1"}
	if err := (&Candidate{Key: ours}).Call(t.Context(), called.Address, caller); err != nil {
		t.Fatal(err)
	}
	if _, err := called.round(t.Context(), called.ln); !strings.Contains(err.Error(), "has called on this node") {
		t.Fatal(err)
	}
	if _, err := founder.round(t.Context(), founder.ln); err == nil {
		t.Error("a second cluster is founded with a node that knows of the first")
	}
}

func TestAWorkerNodeStopsTheFoundingWhileItCalls(t *testing.T) {
	t.Parallel()
	all := candidates(t, "a", "b", "c")
	slices.SortFunc(all, func(a, b empty) int { return strings.Compare(a.Dir.NodeID(), b.Dir.NodeID()) })
	founder, called := all[0], all[1]
	for _, c := range all[1:] {
		_, _ = c.round(t.Context(), c.ln) // it agrees
	}

	worker := &Candidate{Credential: must(ParseCredential(ours.Credential("pool")))}
	if err := worker.Call(t.Context(), called.Address, identity.Peer{Name: "w", Address: "w:1"}); err != nil {
		t.Fatal(err)
	}
	if _, err := called.round(t.Context(), called.ln); !strings.Contains(err.Error(), "volumes are mounted") {
		t.Error(err)
	}
	if _, err := founder.round(t.Context(), founder.ln); err == nil {
		t.Fatal("a second cluster is founded")
	}

	called.lastWorkerCall.Store(&workerCall{"w", time.Now().Add(-2 * workerCallLasts)})
	if _, err := founder.round(t.Context(), founder.ln); err != nil {
		t.Error("after the worker node has stopped:", err)
	}
}
