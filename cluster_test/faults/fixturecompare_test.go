package faults_test

import (
	"encoding/json"
	"fmt"

	"pogod/cluster_test/harness"
)

// The comparison of states that the members of the story have stored, and how it is checked.

// lastComparison returns what a node's status says of it; nil: nothing yet.
func lastComparison(n *harness.Node) fields {
	var status struct{ Comparison fields }
	body, err := n.Get(n.T.Context(), "/status")
	if err != nil || json.Unmarshal(body, &status) != nil {
		return nil
	}
	return status.Comparison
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

// hasComparison checks a member that runs alone. With a majority, the cluster would soon compare its states again.
func (o *opening) hasComparison(n *harness.Node) {
	if o.Comparison == nil {
		return
	}
	var differ []string
	harness.Until(o.T, func() bool {
		differ = differences("the comparison", o.Comparison, lastComparison(n))
		return differ == nil
	}, func() string { return fmt.Sprint(differ) })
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
