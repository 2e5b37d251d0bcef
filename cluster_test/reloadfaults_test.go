package cluster_test

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"pogod/internal/link"
	"pogod/server/admin"
)

// The queues and schedules that outages, streams and reloads work with.
const (
	queueBallast  = "ballast"  // its jobs only make the log grow
	queueGuarded  = "guarded"  // has failed jobs, which a refused file would trim
	queueDeclared = "declared" // in all files but that of needyNode
	keptPaused    = "kept"     // a paused schedule, which a refused file would remove
	runsOften     = "often"    // has a run most of the time
	runsInOutage  = "outlasts" // its runs last until an outage is over

	needyNode     = 2 // its file needs queueDeclared at times, and never declares it
	guardedJobs   = 5
	expiresAtOnce = `{"expires":0.001}`
)

// outageFile is the file of the first node that exists during an outage.
func (n *node) outageFile() string { return filepath.Join(n.home, "outage") }

// fileOf is the part of a node's file that reloads change. Files with different picks differ, but all
// agree on what a reloadState shows.
func fileOf(node, pick int) string {
	text := "\n[queue." + queueGuarded + "]\nmax_failed = 100\n" + schedule(keptPaused, byHand+"command = 'true'")
	if node != needyNode {
		return text + fmt.Sprintf("\n[queue.%s]\nmax_payload_bytes = 777\nmax_messages = %d\n", queueDeclared, 1+pick)
	}
	return text + []string{
		"",
		fmt.Sprintf("\n[[worker]]\nname = 'needs'\nqueues = [%q]\n", queueDeclared),
		schedule("needs", fmt.Sprintf("%squeue = %q", byHand, queueDeclared)),
	}[pick%3]
}

// refusedFile is a file whose hosts do not start; see package controls. It would trim failed jobs, or
// remove a schedule, or both.
func refusedFile(text string, pick int) string {
	if pick%3 != 0 {
		text = strings.Replace(text, "max_failed = 100", "max_failed = 1", 1)
	}
	if pick%3 != 1 {
		text = strings.Replace(text, fmt.Sprintf("name = %q", keptPaused), "name = 'other'", 1)
	}
	return text + fmt.Sprintf("\n[[worker]]\nname = 'fails-to-start'\nqueues = [%q]\n", queueNow)
}

// reloadState is what no reload of these files may change.
type reloadState struct {
	failed   int  // jobs of queueGuarded
	paused   bool // keptPaused exists, and is paused
	declared int  // max_payload_bytes of queueDeclared; 0: it takes no jobs
}

// since judges what has changed. Only refused files touch the first two, and only needs the last.
func (is reloadState) since(was reloadState) (found []violation) {
	if is.failed != was.failed || is.paused != was.paused {
		found = append(found, violation{refusedChanged, fmt.Sprintf("%+v became %+v", was, is)})
	}
	if is.declared != was.declared {
		found = append(found, violation{needChanged, fmt.Sprintf("%+v became %+v", was, is)})
	}
	return found
}

func (n *node) reloadState(ctx context.Context) (is reloadState, err error) {
	doc, err := n.document(ctx, "?consistent=1")
	if err != nil {
		return is, err
	}
	if !doc.Read.Consistent || !doc.queue(queueGuarded).Ready {
		return is, errors.New("the node is not ready, so none of its queues is")
	}
	is.failed = doc.queue(queueGuarded).Failed
	is.paused = slices.ContainsFunc(doc.Schedules, func(s scheduleDoc) bool { return s.Name == keptPaused && s.Paused })
	if q := doc.queue(queueDeclared); q.Ready {
		is.declared = q.MaxPayloadBytes
	}
	return is, nil
}

// reloads changes the files of a cluster, and watches what that must not change.
type reloads struct {
	c     *cluster
	picks []int // of each node's file
	was   reloadState
	found []violation

	taken, refused, unknown int
}

// startReloads gives a cluster of newBesieged something that a reload could destroy.
func (c *cluster) startReloads() *reloads {
	r := &reloads{c: c, picks: make([]int, len(c.nodes)), was: reloadState{guardedJobs, true, 777}}
	n := c.nodes[0]
	n.run("cron", "pause", keptPaused)
	k := n.caller(link.RolePHP, "")
	for range guardedJobs {
		k.call(link.Request(nil, link.PushWith).String(queueGuarded).String("").String(expiresAtOnce))
	}
	eventually(c.t, "the jobs have expired", func() bool {
		is, err := n.reloadState(c.t.Context())
		return err == nil && is == r.was
	})
	return r
}

// look judges the state of a node, and reports whether it could: that needs a quorum.
func (r *reloads) look(ctx context.Context, n *node) bool {
	is, err := n.reloadState(ctx)
	if err == nil {
		r.found, r.was = append(r.found, is.since(r.was)...), is
	}
	return err == nil
}

// reloadFor is how long reloads are waited for while other faults last, which may leave no quorum. One that takes
// longer goes on, with an unknown outcome.
const reloadFor = 3 * time.Second

// reload strikes a node, and then needyNode too if no other fault lasts.
func (s *siege) reload(ctx context.Context, o *ongoing) error {
	within := readyWithin
	if len(s.ongoing) > 0 {
		within = reloadFor
	}
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()

	s.reloads.strike(ctx, o.node, o.pick)
	if o.node != needyNode && len(s.ongoing) == 0 {
		s.reloads.strike(ctx, needyNode, o.pick)
	}
	return nil
}

// strike reloads a node with a file that must be refused, and then with a new one that is right.
func (r *reloads) strike(ctx context.Context, node, pick int) {
	n := r.c.nodes[node]
	if !r.look(ctx, n) { // one that lags may restart itself, and would start with the wrong file
		return
	}

	old := fileOf(node, r.picks[node])
	r.picks[node] += 1 + pick%2
	next := fileOf(node, r.picks[node])
	n.php = strings.TrimSuffix(n.php, old) + next
	head := strings.TrimSuffix(string(readFile(n.t, n.config())), old)

	n.replaceFile(n.config(), head+refusedFile(old, pick/2))
	switch n.change(ctx, admin.ConfigReloadPath) {
	case http.StatusOK:
		r.found = append(r.found, violation{protocol, "a file was taken whose hosts do not start"})
	case http.StatusUnprocessableEntity:
		r.refused++
	default:
		r.unknown++
	}

	n.replaceFile(n.config(), head+next)
	r.look(ctx, n)
	if n.change(ctx, admin.ConfigReloadPath) == http.StatusOK {
		r.taken++
	} else {
		r.unknown++ // without a quorum the change may be committed, and yet be answered with an error
	}
	r.look(ctx, n)
}

// finish looks once more when the faults are over.
func (r *reloads) finish() []violation {
	t := r.c.t
	eventually(t, "the state is shown", func() bool { return r.look(t.Context(), r.c.nodes[0]) })
	t.Logf("reloads: %d taken, %d refused, %d with an unknown outcome", r.taken, r.refused, r.unknown)
	return r.found
}
