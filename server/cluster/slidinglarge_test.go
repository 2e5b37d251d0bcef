//go:build !race

package cluster

import "testing"

// raft's decoder grows an entry by 256 KiB at a time, and so copies 450 MiB. Under the race detector on a busy machine,
// it is still at work raftTimeout after the last byte has crossed the line.
func TestALargeEntryOverASlowLine(t *testing.T) {
	t.Parallel()
	appendOverASlowLine(t, largeAppend(largestEntry))
}
