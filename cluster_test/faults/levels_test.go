package faults_test

import (
	"fmt"

	"pogod/cluster_test/harness"
)

const (
	firstLevel  = 1
	limitsLevel = 2 // it adds groups and limits, and locks and values
	stepsLevel  = 3 // it adds steps, trails and outboxes
	remoteLevel = 4 // it adds remote workers, scheduled tasks and the last backup

	childrenLevel = 5 // it adds children, progress and results

	supervisorsLevel = 6
	renewalsLevel    = 7
	asideLevel       = 7 // it adds pauses by name, and on_duplicate
	sparingLevel     = 6 // a failed child stays while its parent may need it
)

// oldRelease is a release since the second format.
type oldRelease struct {
	commit string
	level  int // the highest that it knows
}

var oldReleases = []oldRelease{
	{harness.SeventhRelease, supervisorsLevel},
	{harness.SixthRelease, childrenLevel},
	{harness.FifthRelease, remoteLevel},
	{harness.FourthRelease, stepsLevel},
	{harness.ThirdRelease, limitsLevel},
	{harness.SecondRelease, firstLevel},
}

// previous is the release that can be replaced one node at a time.
var previous = oldReleases[0]

// reaches waits until a node has that feature level, and not a higher one.
func reaches(n *harness.Node, level int) {
	n.T.Helper()
	hasAtLeast(n, level)
	if got := levelOf(n); got != level {
		n.T.Fatalf("the level has risen to %d, and should stay at %d", got, level)
	}
}

// hasAtLeast waits until a node has that feature level, or a higher one.
func hasAtLeast(n *harness.Node, level int) {
	n.T.Helper()
	harness.Eventually(n.T, fmt.Sprint("the level rises to ", level), func() bool { return levelOf(n) >= level })
}
