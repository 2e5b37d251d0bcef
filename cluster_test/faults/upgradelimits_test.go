//go:build upgrade

package faults_test

import (
	"fmt"
	"strings"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

// limitSections declares the queues of limitLoad with the keys that the release accepts, though it may ignore them.
func (r oldRelease) limitSections() (text string) {
	if r.level >= limitsLevel {
		return limitSections()
	}
	for _, q := range limitQueues {
		known := harness.Limits{Concurrency: q.limits.Concurrency, Rate: q.limits.Rate}
		text += fmt.Sprintf(limitSection, q.name, known)
	}
	return text
}

// declareLimitsFor changes a node's file for the version that it is about to start.
func (u *upgrade) declareLimitsFor(n *harness.Node, bin string) {
	from, to := u.from.limitSections(), limitSections()
	if bin == u.release {
		from, to = to, from
	}
	n.PHP = strings.Replace(n.PHP, from, to, 1)
}

// ignoresGroups checks a node of this version before the level has risen. A push may name a group, which is dropped,
// so two jobs of an ordered group run at once. Neither can be postponed. A third job stays for limitLoad.
func ignoresGroups(n *harness.Node) {
	t, client := n.T, n.Caller(link.RolePHP, "")
	t.Helper()
	defer client.C.Close()
	k := &optionClient{Client: client.C}
	for _, name := range []string{harness.QueueOrdered, harness.QueueOrdered, harness.QueueCapped} {
		push := link.Request(nil, link.PushWith).String(name).String("{}").String(`{"group":"a"}`)
		if code, body := client.Call(push); code != 1 {
			t.Fatalf("a push with a group was answered %d %s", code, body)
		}
	}

	var held []string
	harness.Eventually(t, "two jobs of a group run at once", func() bool {
		var got struct{ ID, Group string }
		k.ask(link.Request(nil, link.Reserve).String(harness.QueueOrdered).Int(1000), &got)
		if got.Group != "" {
			t.Errorf("before the level has risen, job %s has a group", got.ID)
		}
		if got.ID != "" {
			held = append(held, got.ID)
		}
		return len(held) == 2
	})
	for _, id := range held {
		if k.ask(link.Request(nil, link.Postpone).String(harness.QueueOrdered).String(id).Int(0).String(""), nil) {
			t.Errorf("before the level has risen, job %s was postponed", id)
		}
		k.ask(link.Request(nil, link.Ack).String(harness.QueueOrdered).String(id), nil)
	}
}
