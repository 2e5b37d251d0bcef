package faults_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

// A twin is a second node with the id or the name of a member, which is its original. Beside an original that is down
// or cut off, a twin may rightly take its place. So these faults are lonely, a twin starts only in a whole cluster, and
// it is gone before the next fault begins. They excuse nothing: only their pause or kill does, as a fault of its own.

// twinHost is the host of a siege's network on which twins run.
const twinHost = voters + 1

// seenWithin is how long a namesake runs beside its original, unless it notes that sooner. From then on it must never
// take the name. Members answer it, and ping each other, at least once a second.
const seenWithin = 20 * time.Second

// twin is such a node, and what its original was when it started.
type twin struct {
	*harness.Node
	fault    *ongoing
	original *harness.Node
	id       string // of the original
	mark     string // in a job that was accepted before it started, and that is not on its disk
}

// newTwin prepares a node with the file of the one that a fault strikes, and a directory on the same disk.
func (s *siege) newTwin(o *ongoing) *twin {
	original := s.c.Nodes[o.node]
	n := harness.NewNode(s.c.T, original.Bin, filepath.Join(filepath.Dir(original.Dir), "twin"))
	n.Enter(s.c.LAN, twinHost)
	n.Settings, n.Cluster, n.PHP = original.Settings, original.Cluster, original.PHP
	n.FastWay, n.NoScripts = original.FastWay, original.NoScripts
	for _, variable := range original.Env { // it has a ledger and a clock of its own
		n.Env = append(n.Env, strings.ReplaceAll(variable, original.Home, n.Home))
	}
	return &twin{Node: n, fault: o, original: original, mark: fmt.Sprintf("<before twin %d>", o.number)}
}

// startTwin starts it once the original has taken a job, and is connected to all.
func (s *siege) startTwin(t *twin) {
	s.c.Whole()
	mustAccept(t.original, link.Request(nil, link.PushWith).String(harness.QueueBallast).String(t.mark).
		String(harness.ExpiresAtOnce))
	s.c.Whole()
	t.id = t.original.ID()
	t.Start()
}

// clone boots a copy of a member's disk. That must end by itself, or join under a new id if it has a credential.
func (s *siege) clone(ctx context.Context, o *ongoing) error {
	t := s.newTwin(o)
	paused, err := s.note(harness.FaultPause, fmt.Sprint(o.node))
	if err := errors.Join(err, t.original.Freeze()); err != nil {
		return err
	}
	imageDisk(s.c.T, t.original.Dir, t.Dir)
	t.original.GoOn()
	if err := s.heal(paused); err != nil {
		return err
	}

	s.startTwin(t)
	status := awaitFirstReady(ctx, t.Node, harness.ReadyWithin)
	switch {
	case status != nil && hasCredential(t.Node) && status.Node.ID != t.id:
		t.Stop() // so it leaves
	case status != nil:
		s.blame(t, harness.TwinAdmitted, "is ready")
	case !hasEnded(t.Node) && readNodeFile(t.Dir).ID == t.id:
		s.blame(t, harness.TwinAdmitted, "still runs after %s: %s", harness.ReadyWithin, t.LastLine())
	}
	return s.endTwin(t)
}

// namesake starts an empty node with the secret and the name of a voter, and restarts that voter while it waits.
func (s *siege) namesake(ctx context.Context, o *ongoing) error {
	t := s.newTwin(o)
	s.startTwin(t)
	readyOr(ctx, t.Node, seenWithin, func() bool {
		noted, _ := os.ReadFile(filepath.Join(t.Dir, "candidate.json")) // missing until it has something to note
		return strings.Contains(string(noted), t.id)
	})

	killed, err := s.kill(o.node)
	if err != nil {
		return err
	}
	harness.Pause(ctx, o.lasts)
	t.original.Start()
	awaitFirstReady(ctx, t.original, harness.ReadyWithin)

	if _, err := t.Get(ctx, "/readyz"); err == nil || authorities(t.Node) > 0 {
		s.blame(t, harness.TwinAdmitted, "has joined")
	}
	return errors.Join(s.endTwin(t), s.heal(killed))
}

// endTwin looks at what became of the twin and its original, and leaves the cluster whole.
func (s *siege) endTwin(t *twin) error {
	t.Kill()
	for id := range marksIn(s.c.T, t.Dir, []string{t.mark}) {
		if id == t.id || !hasCredential(t.Node) {
			s.blame(t, harness.TwinGotData, "has a job as node %s", id)
		}
	}
	if err := os.RemoveAll(t.Dir); err != nil {
		return err
	}

	status := awaitFirstReady(s.c.T.Context(), t.original, harness.ReadyWithin)
	if status == nil || status.Node.ID != t.id {
		s.blame(t, harness.OriginalDisplaced, "has cost it its place: %s", t.original.LastLine())
		return s.replaceOriginal(t)
	}
	s.c.Whole()
	return nil
}

// replaceOriginal lets an empty node take the lost place, so that the run reaches its report.
func (s *siege) replaceOriginal(t *twin) error {
	killed, err := s.kill(t.fault.node)
	wipeDisk(t.original)
	t.original.Snapshot = 0
	t.original.Start()
	s.c.Whole()
	return errors.Join(err, s.heal(killed))
}

func (s *siege) blame(t *twin, kind harness.Kind, format string, args ...any) {
	text := fmt.Sprintf("fault %d: the %s of node %d ", t.fault.number, t.fault.kind, t.fault.node) +
		fmt.Sprintf(format, args...)
	s.c.T.Logf("%s: %s", kind, text) // a run that ends early has no report
	s.found = append(s.found, harness.Violation{Kind: kind, Text: text})
}

// mustAccept repeats a push until it is accepted, which it may not be during an election.
func mustAccept(n *harness.Node, push link.Builder) {
	n.T.Helper()
	k := n.Caller(link.RolePHP, "")
	defer k.C.Close()

	var answer []byte
	harness.Until(n.T, func() bool {
		code, body := k.Call(push)
		answer = body
		return code == 1
	}, func() string { return fmt.Sprintf("a push is answered %s", answer) })
}

func hasCredential(n *harness.Node) bool {
	return slices.ContainsFunc(n.Env, func(v string) bool { return strings.HasPrefix(v, "POGOD_CLUSTER_CREDENTIAL=") })
}

// hasEnded reports whether the node's last process is gone.
func hasEnded(n *harness.Node) bool {
	select {
	case <-n.Exited:
		return true
	default:
		return false
	}
}

// awaitFirstReady returns the node's status at its first 200, or nil if there is none.
func awaitFirstReady(ctx context.Context, n *harness.Node, patience time.Duration) *harness.StatusDoc {
	end, answered := time.Now().Add(harness.ReadyWithin), false
	var transfers harness.Transfers
	for time.Now().Before(end) && !hasEnded(n) && harness.Pause(ctx, 8*harness.PollPause) {
		if transfers.GoOn(n) {
			end = time.Now().Add(harness.ReadyWithin)
		}
		body, err := n.Get(ctx, "/readyz")
		if body != nil && !answered {
			end, answered = time.Now().Add(patience), true
		}
		if err != nil {
			continue
		}
		if doc, err := n.Document(ctx, ""); err == nil {
			return doc
		}
	}
	return nil
}
