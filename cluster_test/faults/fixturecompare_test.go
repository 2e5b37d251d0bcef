package faults_test

import (
	"encoding/json"
	"path/filepath"

	"pogod/cluster_test/harness"
	"pogod/internal/clock"
	"pogod/raftfsm"
	"pogod/server/api"
	states "pogod/server/cluster/compare"
	"pogod/storage"
)

// The comparison of states that the members of the story have stored, and how it is checked.

// lastComparison returns what a node's status says of it; nil: nothing yet.
func lastComparison(n *harness.Node) fields {
	var doc struct{ Comparison fields }
	body, err := n.Get(n.T.Context(), "/status")
	if err != nil || json.Unmarshal(body, &doc) != nil {
		return nil
	}
	return doc.Comparison
}

// compared has the members compare their states, and waits until the result is in the data file of one.
func (s *story) compared(member *harness.Node) {
	entry := requireAllAgree(s.Node).Entry
	harness.Eventually(s.T, "the member has the result", func() bool {
		s.Comparison = lastComparison(member)
		return s.Comparison.number("entry") >= float64(entry)
	})
	listed(member, jobsPath("mail", "ready")) // commits the data file
}

// hasComparison checks the files of a member. Once it serves, the cluster soon compares its states again.
func (o *opening) hasComparison(files fixtureFiles) {
	if o.Comparison == nil {
		return
	}
	dir := o.T.TempDir()
	files.write(o.T, dir)
	store, err := storage.Open(filepath.Join(dir, dataFile))
	if err != nil {
		o.T.Fatal(err)
	}
	defer store.Close()
	state, err := raftfsm.OpenFSM(store, clock.System())
	if err != nil {
		o.T.Fatal(err)
	}
	comparer := states.New(states.Config{State: state})

	var stored fields
	if err := json.Unmarshal([]byte(asJSON(api.NewComparison(comparer.Last()))), &stored); err != nil {
		o.T.Fatal(err)
	}
	if differ := differences("the comparison", o.Comparison, stored); differ != nil {
		o.T.Error(differ)
	}
}

// comparesAgain checks that a new result follows the release's.
func (o *opening) comparesAgain(n *harness.Node) {
	if o.Comparison == nil {
		return
	}
	if found := requireAllAgree(n); float64(found.Entry) <= o.Comparison.number("entry") || found.Differences > 0 {
		o.T.Errorf("after %v, the members have found %+v", o.Comparison, found)
	}
}
