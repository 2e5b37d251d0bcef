package hosts

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"
)

// deployed is an application behind the link "current", with one host. Hosts wait at the gate before they are ready.
type deployed struct {
	*hostBench
	gate    *gate
	dir     string
	pid     int // of the host that serves
	signals int
	signal  atomic.Value
}

// newDeployed serves release 1, whose script has reported that there was no restart yet.
func newDeployed(t *testing.T) *deployed {
	t.Helper()
	d := startDeployed(t)
	d.sees("", true)
	return d
}

func startDeployed(t *testing.T) *deployed {
	t.Helper()
	d := &deployed{gate: newGate(t), dir: t.TempDir()}
	d.signal.Store("")
	d.link("1")
	d.hostBench = newHostBench(t, "", d.gate.hold, func(c *Config) {
		c.Sets[0].Spec.App = filepath.Join(d.dir, "current")
		c.RestartSignal = func() string { return d.signal.Load().(string) }
	})
	d.gate.arrived()()
	d.pid = d.ready(0)
	return d
}

func (d *deployed) link(release string) {
	next := filepath.Join(d.dir, "next")
	err := errors.Join(os.MkdirAll(filepath.Join(d.dir, release), 0o700), os.Symlink(release, next),
		os.Rename(next, filepath.Join(d.dir, "current")))
	if err != nil {
		d.gate.t.Fatal(err)
	}
}

func (d *deployed) storeSignal(revision string) {
	d.signals++
	d.signal.Store(fmt.Sprint(d.signals, " ", revision))
}

func (d *deployed) restart(revision string) {
	d.storeSignal(revision)
	d.hosts.ReadRestartSignal()
}

func (d *deployed) sees(revision string, current bool) {
	d.t.Helper()
	if d.hosts.Revision(d.pid, revision) != current {
		d.t.Fatalf("a script that sees %q must get %t", revision, current)
	}
}

func (d *deployed) outdated(want bool) {
	d.t.Helper()
	if d.hosts.Outdated() != want {
		d.t.Fatalf("Outdated must be %t", want)
	}
}

// signalled takes the signal of Revised, as the node does.
func (d *deployed) signalled() {
	d.t.Helper()
	select {
	case <-d.hosts.Revised():
	default:
		d.t.Fatal("Revised has no signal")
	}
}

func (d *deployed) renew() <-chan error {
	answer := make(chan error, 1)
	go func() { answer <- d.hosts.Renew(d.t.Context()) }() // ended by its answer
	return answer
}

// takesOver lets a reload succeed. meanwhile runs while the new host boots.
func (d *deployed) takesOver(answer <-chan error, meanwhile func()) {
	d.t.Helper()
	pass := d.gate.arrived()
	meanwhile()
	pass()
	if err := getError(d.t, answer); err != nil {
		d.t.Fatal(err)
	}
	d.pid = d.ready(d.pid)
}

// givenUp expects that meanwhile ends a reload whose host hangs in its boot.
func (d *deployed) givenUp(meanwhile func()) {
	d.t.Helper()
	answer := d.renew()
	d.gate.arrived()
	meanwhile()
	if err := getError(d.t, answer); !errors.Is(err, ErrSuperseded) || d.hosts.ReloadError() != "" {
		d.t.Fatal(err, d.hosts.ReloadError())
	}
}

// failsToBoot runs a reload whose host is not ready in time.
func (d *deployed) failsToBoot() {
	d.t.Helper()
	ctx, cancel := context.WithCancel(d.t.Context())
	answer := d.reload(ctx)
	d.gate.arrived()
	cancel()
	if err := getError(d.t, answer); !errors.Is(err, ErrReload) {
		d.t.Fatal(err)
	}
}

func (d *deployed) hasReloadError(want bool) {
	d.t.Helper()
	if got := d.hosts.ReloadError(); (got != "") != want {
		d.t.Fatalf("ReloadError is %q", got)
	}
}

func (d *deployed) serves(release string) {
	d.t.Helper()
	d.outdated(false)
	d.hosts.mu.Lock()
	defer d.hosts.mu.Unlock()
	if app := d.hosts.current.sets[0].Spec.App; filepath.Base(app) != release {
		d.t.Fatalf("%s serves, not release %s", app, release)
	}
}

func TestRestarts(t *testing.T) {
	t.Parallel()
	nothing := func() {}
	for name, story := range map[string]func(d *deployed){
		"a link alone changes nothing": func(d *deployed) {
			d.restart("a")
			d.link("2")
			d.hosts.ReadRestartSignal()
			d.serves("1")
		},
		"a signal alone changes nothing": func(d *deployed) {
			d.restart("a")
			d.sees("", true)
			d.serves("1")
		},
		"a signal needs no script": func(d *deployed) {
			d.link("2")
			d.restart("a")
			d.outdated(true)
			d.takesOver(d.renew(), nothing)
			d.serves("2")
		},
		"a signal and then a script cause one reload": func(d *deployed) {
			d.link("2")
			d.restart("a")
			d.takesOver(d.renew(), func() { d.sees("a", false) })
			d.sees("a", true)
			d.serves("2")
		},
		"a script and then a signal cause one reload": func(d *deployed) {
			d.link("2")
			d.sees("a", false)
			d.takesOver(d.renew(), func() { d.restart("a") })
			d.sees("a", true)
			d.serves("2")
		},
		"a reload answers the restart just before it": func(d *deployed) {
			d.takesOver(d.reload(d.t.Context()), nothing)
			d.storeSignal("a")
			d.takesOver(d.reload(d.t.Context()), d.hosts.ReadRestartSignal)
			d.sees("a", true)
		},
		"a roll-back in the same second ends the reload": func(d *deployed) {
			d.link("2")
			d.restart("a")
			d.givenUp(func() {
				d.link("1")
				d.restart("a")
			})
			d.serves("1")
		},
		"a roll-back ends the error of the reload": func(d *deployed) {
			d.link("2")
			d.restart("a")
			d.failsToBoot()
			d.restart("b")
			d.hasReloadError(true)
			d.link("1")
			d.restart("c")
			d.serves("1")
			d.hasReloadError(false)
		},
		"a signal alone ends no error": func(d *deployed) {
			d.failsToBoot()
			d.restart("a")
			d.hasReloadError(true)
		},
		"a fix in place ends the reload": func(d *deployed) {
			d.sees("a", false)
			d.givenUp(func() { d.sees("b", false) })
			d.takesOver(d.renew(), nothing)
			d.sees("b", true)
		},
		"a roll-back follows a reload that somebody waits for": func(d *deployed) {
			d.link("2")
			d.takesOver(d.reload(d.t.Context()), func() {
				d.link("1")
				d.restart("a")
				d.signalled()
				d.outdated(false)
			})
			d.signalled()
			d.outdated(true)
			d.sees("a", false)
			d.takesOver(d.renew(), nothing)
			d.sees("a", true)
			d.serves("1")
		},
		"a restart in place during a boot counts": func(d *deployed) {
			d.takesOver(d.reload(d.t.Context()), func() { d.restart("a") })
			d.sees("a", false)
			d.takesOver(d.renew(), nothing)
			d.sees("a", true)
		},
		"a restart that only the new script sees counts once": func(d *deployed) {
			d.sees("a", false)
			d.takesOver(d.renew(), nothing)
			d.sees("b", false)
			d.takesOver(d.renew(), nothing)
			d.sees("c", true)
		},
		"a roll-back that only the new script sees counts": func(d *deployed) {
			d.link("2")
			d.takesOver(d.reload(d.t.Context()), func() { d.link("1") })
			d.sees("a", false)
		},
		"the signal of a node with another cache ends no reload": func(d *deployed) {
			d.sees("a", false)
			d.takesOver(d.renew(), func() { d.restart("b") })
			d.sees("a", true)
		},
		"a new release may report anything": func(d *deployed) {
			d.link("2")
			d.takesOver(d.reload(d.t.Context()), nothing)
			d.sees("commit 2", true)
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			story(newDeployed(t))
		})
	}
}

func TestOldRestartSignalReloadsNoNodeThatStarts(t *testing.T) {
	t.Parallel()
	d := startDeployed(t)
	d.restart("a")
	d.sees("a", true)
	d.serves("1")
}

func TestOnlyTheLastRevisionsAreKept(t *testing.T) {
	t.Parallel()
	var r restarts
	for i := range 2 * keptRevisions {
		r.note(fmt.Sprint(i), 1)
	}
	oldest := heardRevision{fmt.Sprint(keptRevisions), 1}
	if len(r.heard) != keptRevisions || slices.Index(r.heard, oldest) != 0 {
		t.Error(r.heard)
	}
}
