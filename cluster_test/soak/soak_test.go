//go:build php && soak

package soak_test

import (
	"context"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/cluster_test/soak"
)

func TestMain(m *testing.M) { harness.Main(m) }

// TestSoak reads POGOD_SOAK_MINUTES, POGOD_SOAK_NODES, and POGOD_SOAK_RATE in pushes a second.
func TestSoak(t *testing.T) {
	r := newRun(t, harness.PHPBuild(t), planOf(t))
	for _, fault := range r.soak() {
		harness.Errorf(t, "%s", fault)
	}
}

func TestALeakFailsASoak(t *testing.T) {
	p := planOf(t)
	p.bug = "answered-push-kept"
	faults := newRun(t, harness.SeededWithPHP(t), p).soak()

	t.Logf("%q", faults)
	if !slices.ContainsFunc(faults, func(f string) bool { return strings.HasPrefix(f, "memory of n0 has not") }) {
		t.Error("the leak was not found")
	}
}

// plan is the size of a run.
type plan struct {
	lasts       time.Duration
	nodes, rate int
	bug         string
}

func planOf(t *testing.T) plan {
	p := plan{
		lasts: time.Duration(harness.EnvInt(t, "POGOD_SOAK_MINUTES", 6)) * time.Minute,
		nodes: harness.EnvInt(t, "POGOD_SOAK_NODES", 1),
		rate:  harness.EnvInt(t, "POGOD_SOAK_RATE", 200),
	}
	if p.nodes != 1 && p.nodes != 3 {
		t.Fatalf("a soak has one node or three, not %d", p.nodes)
	}
	return p
}

// run is one soak.
type run struct {
	plan
	t       *testing.T
	cluster *harness.Cluster
	nodes   []*node
	began   time.Time

	jobs    ledger
	figures *figures
	calls   tally
}

// soak returns what went wrong.
func (r *run) soak() (faults []string) {
	r.began = time.Now()
	loading, stopLoads := context.WithTimeout(r.t.Context(), r.lasts)
	working, stopWork := context.WithCancel(r.t.Context())
	var loads, workers sync.WaitGroup
	defer func() { stopLoads(); stopWork(); loads.Wait(); workers.Wait() }()

	loads.Go(func() { r.measure(loading) })
	loads.Go(func() { r.push(loading) })
	loads.Go(func() { r.administer(loading) })
	for _, n := range r.nodes {
		workers.Go(func() { r.workRemotely(working, n) })
		loads.Go(func() { r.browse(loading, n) })
		for range socketsOfNode {
			loads.Go(func() { r.listen(loading, n) })
		}
	}
	r.maintain(loading)
	loads.Wait()
	r.restartAtTheEnd()

	faults = slices.Concat(r.checkJobs(), r.checkNodes(), r.calls.faults())
	for _, c := range r.figures.all() {
		faults = append(faults, c.Faults(r.lasts)...)
	}
	r.report()
	return faults
}

func (r *run) checkNodes() (faults []string) {
	if err := r.cluster.Exited(); err != nil {
		return []string{err.Error()}
	}
	for _, n := range r.nodes {
		if kills := n.Cgroup.Kills(); kills > 0 {
			faults = append(faults, fmt.Sprintf("%d processes of %s were killed for their memory", kills, n.name))
		}
	}
	_, differences := r.cluster.SameState()
	for _, d := range differences {
		faults = append(faults, d.Text)
	}
	return faults
}

// report logs the trends, and keeps the drawing.
func (r *run) report() {
	var b strings.Builder
	for _, c := range r.figures.all() {
		fmt.Fprintf(&b, "\n%-28s", c.Name)
		for _, l := range c.Lines {
			if trend, ok := c.Trend(l, r.lasts); ok {
				fmt.Fprintf(&b, "%10.4g %-4s%8s", trend.Level, c.Unit, trend)
			}
		}
	}
	r.t.Logf("the second half of %s, for each node:%s\n\n%s", r.lasts, b.String(), &r.calls)
	r.t.Log("the curves are in", r.draw())
}

// draw returns the path of the drawing, which it writes anew.
func (r *run) draw() string {
	path := filepath.Join(r.t.ArtifactDir(), "soak.svg")
	if err := os.WriteFile(path, soak.Draw(r.figures.all(), r.lasts), 0o600); err != nil {
		r.t.Error(err)
	}
	return path
}

// tally counts the calls of each kind. A feature that only refuses would take no memory, and pass.
type tally struct {
	mu    sync.Mutex
	kinds map[string]*outcomes
}

type outcomes struct {
	good, bad int
	last      error
}

// count reports whether the call went well. One that the end of the run has cut off does not count.
func (t *tally) count(ctx context.Context, kind string, err error) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.kinds[kind] == nil {
		t.kinds[kind] = &outcomes{}
	}

	if o := t.kinds[kind]; err == nil {
		o.good++
	} else if ctx.Err() == nil {
		o.bad, o.last = o.bad+1, err
	}
	return err == nil
}

// faults allows for the calls that a restart cuts off.
func (t *tally) faults() (faults []string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for kind, o := range t.kinds {
		if o.good == 0 || o.bad > 1+o.good/20 {
			faults = append(faults, fmt.Sprintf("%s: %d of %d calls failed: %v", kind, o.bad, o.bad+o.good, o.last))
		}
	}
	return faults
}

func (t *tally) String() string {
	t.mu.Lock()
	defer t.mu.Unlock()
	var b strings.Builder
	for _, kind := range slices.Sorted(maps.Keys(t.kinds)) {
		o := t.kinds[kind]
		fmt.Fprintf(&b, "%-28s%10d", kind, o.good)
		if o.bad > 0 {
			fmt.Fprintf(&b, ", and %d failed, the last with: %.200v", o.bad, o.last)
		}
		b.WriteByte('\n')
	}
	return b.String()
}
