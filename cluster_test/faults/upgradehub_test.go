//go:build upgrade

package faults_test

import (
	"fmt"
	"slices"
	"strings"

	"pogod/cluster_test/harness"
)

// hasClientOn reports whether a client has subscribed on that node, and is still there.
func (l *hubLoad) hasClientOn(node int) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.ContainsFunc(l.clients, func(c *hubClient) bool {
		return c.socket.node == node && c.socket.open && c.members != nil
	})
}

// reachesAll waits until every client has got an event from every node that was published
// after this call.
func (l *hubLoad) reachesAll() {
	l.c.T.Helper()
	var before [3]int
	l.locked(func() {
		for _, e := range slices.Concat(l.taken[:]...) {
			before[e.hubEvent[0]] = max(before[e.hubEvent[0]], e.hubEvent[1])
		}
	})

	harness.Eventually(l.c.T, "the events of all nodes reach all clients", func() bool {
		l.mu.Lock()
		defer l.mu.Unlock()
		return !slices.ContainsFunc(l.clients, func(c *hubClient) bool {
			return c.last[0] <= before[0] || c.last[1] <= before[1] || c.last[2] <= before[2]
		})
	})
}

// judge ends a load under which nodes left well. No event may have been refused, and each must
// reach each client of its channel, once and in order.
func (l *hubLoad) judge() {
	t := l.c.T
	t.Helper()
	l.silent.Store(true)
	var sum hubTally
	harness.Until(t, func() bool { sum = l.tally(); return sum.Told+sum.Untold == 0 },
		func() string { return fmt.Sprintf("clients have missed events: %+v", sum) })
	l.stop()

	t.Logf("clients got %d events; %d returns recovered, %d did not", sum.Got, l.recovered, l.notRecovered)
	if len(l.refused) > 0 {
		t.Errorf("events were refused with the codes %v", l.refused)
	}
	l.checkEpochs()
	if n := len(l.wrong); n > 0 || l.recovered == 0 {
		t.Errorf("%d violations:\n%s", n, strings.Join(l.wrong[:min(n, 40)], "\n"))
	}
}
