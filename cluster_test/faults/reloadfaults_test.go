package faults_test

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
	"pogod/server/api"
)

// outageFile is the file of the first node that exists during an outage.
func outageFile(n *harness.Node) string { return filepath.Join(n.Home, "outage") }

// fileOf is the part of a node's file that reloads change. Files with different picks differ, but all
// agree on what a ReloadState shows.
func fileOf(node, pick int) string {
	text := "\n[queue." + harness.QueueGuarded + "]\nmax_failed = 100\n" +
		harness.Schedule(harness.KeptPaused, harness.ByHand+"command = 'true'")
	if node != harness.NeedyNode {
		return text + fmt.Sprintf("\n[queue.%s]\nmax_payload_bytes = 777\nmax_messages = %d\n", harness.QueueDeclared,
			1+pick)
	}
	return text + []string{
		"",
		fmt.Sprintf("\n[[worker]]\nname = 'needs'\nprocesses = 0\nqueues = [%q]\n", harness.QueueDeclared),
		harness.Schedule("needs", fmt.Sprintf("%squeue = %q", harness.ByHand, harness.QueueDeclared)),
	}[pick%3]
}

// refusedFile is a file whose hosts do not start; see package controls. It would trim failed jobs, or
// remove a schedule, or both.
func refusedFile(text string, pick int) string {
	if pick%3 != 0 {
		text = strings.Replace(text, "max_failed = 100", "max_failed = 1", 1)
	}
	if pick%3 != 1 {
		text = strings.Replace(text, fmt.Sprintf("name = %q", harness.KeptPaused), "name = 'other'", 1)
	}
	return text + fmt.Sprintf("\n[[worker]]\nname = 'fails-to-start'\nprocesses = 0\nqueues = [%q]\n", harness.QueueNow)
}

func reloadState(ctx context.Context, n *harness.Node) (is harness.ReloadState, err error) {
	doc, err := n.Document(ctx, "?consistent=1")
	if err != nil {
		return is, err
	}
	if !doc.Read.Consistent || !doc.Queue(harness.QueueGuarded).Ready {
		return is, errors.New("the node is not ready, so none of its queues is")
	}
	is.Failed = doc.Queue(harness.QueueGuarded).Failed
	is.Paused = slices.ContainsFunc(doc.Schedules, func(s harness.ScheduleDoc) bool {
		return s.Name == harness.KeptPaused && s.Paused
	})
	if q := doc.Queue(harness.QueueDeclared); q.Ready {
		is.Declared = q.MaxPayloadBytes
	}
	return is, nil
}

// reloads changes the files of a cluster, and watches what that must not change.
type reloads struct {
	c     *harness.Cluster
	picks []int // of each node's file
	was   harness.ReloadState
	found []harness.Violation

	taken, refused, unknown int
}

// startReloads gives a cluster of newBesieged something that a reload could destroy.
func startReloads(c *harness.Cluster) *reloads {
	r := &reloads{
		c: c, picks: make([]int, len(c.Nodes)), was: harness.ReloadState{
			Failed: harness.GuardedJobs, Paused: true, Declared: 777,
		},
	}
	n := c.Nodes[0]
	n.Run("cron", "pause", harness.KeptPaused)
	k := n.Caller(link.RolePHP, "")
	for range harness.GuardedJobs {
		k.Call(link.Request(nil, link.PushWith).String(harness.QueueGuarded).String("").String(harness.ExpiresAtOnce))
	}
	harness.Eventually(c.T, "the jobs have expired", func() bool {
		is, err := reloadState(c.T.Context(), n)
		return err == nil && is == r.was
	})
	return r
}

// look judges the state of a node, and reports whether it could: that needs a quorum.
func (r *reloads) look(ctx context.Context, n *harness.Node) bool {
	is, err := reloadState(ctx, n)
	if err == nil {
		r.found, r.was = append(r.found, is.Since(r.was)...), is
	}
	return err == nil
}

// reloadFor is how long reloads are waited for while other faults last, which may leave no quorum. One that takes
// longer goes on, with an unknown outcome.
const reloadFor = 3 * time.Second

// reload strikes a node, and then NeedyNode too if no other fault lasts.
func (s *siege) reload(ctx context.Context, o *ongoing) error {
	within := harness.ReadyWithin
	if len(s.ongoing) > 0 {
		within = reloadFor
	}
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()

	before := s.reloads.taken
	s.reloads.strike(ctx, o.node, o.pick)
	if o.node != harness.NeedyNode && len(s.ongoing) == 0 {
		s.reloads.strike(ctx, harness.NeedyNode, o.pick)
	}
	if s.reloads.taken > before {
		s.tally.add(o.kind)
	}
	return nil
}

// strike reloads a node with a file that must be refused, and then with a new one that is right.
func (r *reloads) strike(ctx context.Context, node, pick int) {
	n := r.c.Nodes[node]
	if !r.look(ctx, n) { // one that lags may restart itself, and would start with the wrong file
		return
	}

	old := fileOf(node, r.picks[node])
	r.picks[node] += 1 + pick%2
	next := fileOf(node, r.picks[node])
	n.PHP = strings.TrimSuffix(n.PHP, old) + next
	head := strings.TrimSuffix(string(harness.ReadFile(n.T, n.Config())), old)

	replaceFile(n, n.Config(), head+refusedFile(old, pick/2))
	switch change(ctx, n, api.ReloadConfig.Path) {
	case http.StatusOK:
		r.found = append(r.found, harness.Violation{
			Kind: harness.Protocol, Text: "a file was taken whose hosts do not start",
		})
	case http.StatusUnprocessableEntity:
		r.refused++
	default:
		r.unknown++
	}

	replaceFile(n, n.Config(), head+next)
	r.look(ctx, n)
	if change(ctx, n, api.ReloadConfig.Path) == http.StatusOK {
		r.taken++
	} else {
		r.unknown++ // without a quorum the change may be committed, and yet be answered with an error
	}
	r.look(ctx, n)
}

// finish looks once more when the faults are over.
func (r *reloads) finish() []harness.Violation {
	t := r.c.T
	harness.Eventually(t, "the state is shown", func() bool { return r.look(t.Context(), r.c.Nodes[0]) })
	t.Logf("reloads: %d taken, %d refused, %d with an unknown outcome", r.taken, r.refused, r.unknown)
	if r.taken < r.refused/3 {
		harness.Errorf(t, "too few of the right files were taken")
	}
	return r.found
}
