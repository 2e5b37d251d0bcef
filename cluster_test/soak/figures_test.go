//go:build php && soak

package soak_test

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"

	"pogod/cluster_test/harness"
	"pogod/cluster_test/soak"
)

const (
	samples = 180 // of a run, unless they would be less than leastInterval apart

	leastInterval = 3 * time.Second
	mib           = 1 << 20
)

// figures are the curves of a run.
type figures struct {
	mu     sync.Mutex
	pushes []float64 // the milliseconds of each since the last sample

	memory, heap, data, goroutines, descriptors, files, written, push, sync, start soak.Curve
}

func newFigures(p plan) *figures {
	// A short run's latency follows whatever else the machine does, and its data file has not yet settled.
	isShort, fileLimit := p.lasts < 30*time.Minute, 0.05
	if isShort {
		fileLimit = 0.2
	}
	return &figures{
		memory:      soak.Curve{Name: "memory", Unit: "MiB", Limit: 0.05},
		heap:        soak.Curve{Name: "Go's live heap", Unit: "MiB", Limit: 0.15, Slack: 2},
		data:        soak.Curve{Name: "data file", Unit: "MiB", Limit: fileLimit, Ratchet: true},
		goroutines:  soak.Curve{Name: "goroutines", Limit: 0.1},
		descriptors: soak.Curve{Name: "descriptors", Limit: 0.1},
		files:       soak.Curve{Name: "files", Slack: 4},
		written:     soak.Curve{Name: "written for a push", Unit: "KiB", Limit: 0.2},
		push:        soak.Curve{Name: "p99 of a push", Unit: "ms", Limit: 0.25, Unjudged: isShort},
		sync:        soak.Curve{Name: "a sync of the disk", Unit: "ms", Unjudged: true},
		start:       soak.Curve{Name: "a start", Unit: "ms", Limit: 0.5, Slack: 1000, Sparse: p.nodes == 1},
	}
}

// all may be used only while nothing is added.
func (f *figures) all() []*soak.Curve {
	return []*soak.Curve{
		&f.memory, &f.data, &f.push, &f.start, &f.heap, &f.written, &f.goroutines, &f.descriptors, &f.files, &f.sync,
	}
}

func milliseconds(d time.Duration) float64 { return d.Seconds() * 1000 }

func (f *figures) notePush(took time.Duration) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.pushes = append(f.pushes, milliseconds(took))
}

func (f *figures) noteStart(node string, at, took time.Duration) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.start.Add(node, soak.Point{At: at, Value: milliseconds(took)})
}

// reading is what a node has at one moment.
type reading struct {
	pid                           int
	memory, data, files, written  float64
	heap, goroutines, descriptors float64
}

// measure takes the samples, and keeps the drawing up to date for whoever watches.
func (r *run) measure(ctx context.Context) {
	f, last := r.figures, map[*node]reading{}
	for harness.Pause(ctx, max(r.lasts/samples, leastInterval)) {
		at, now := time.Since(r.began), map[*node]reading{}
		for _, n := range r.nodes {
			if is, err := n.read(ctx); !n.isAway.Load() && r.calls.count(ctx, "samples", err) {
				now[n] = is
			}
		}
		synced, err := probeDisk(r.nodes[0].Home)
		r.calls.count(ctx, "probes of the disk", err)

		f.mu.Lock()
		add := func(c *soak.Curve, line string, value float64) { c.Add(line, soak.Point{At: at, Value: value}) }
		for _, n := range r.nodes {
			is, isRead := now[n]
			if !isRead {
				continue
			}
			add(&f.memory, n.name, is.memory/mib)
			add(&f.data, n.name, is.data/mib)
			add(&f.files, n.name, is.files)
			add(&f.heap, n.name, is.heap/mib)
			add(&f.goroutines, n.name, is.goroutines)
			add(&f.descriptors, n.name, is.descriptors)
			if was := last[n]; was.pid == is.pid && is.written >= was.written && len(f.pushes) > 0 {
				add(&f.written, n.name, (is.written-was.written)/1024/float64(len(f.pushes)))
			}
		}
		if len(f.pushes) > 0 {
			add(&f.push, "all", soak.Quantile(f.pushes, 0.99))
		}
		add(&f.sync, "all", synced)
		f.pushes, last = f.pushes[:0], now
		r.draw()
		f.mu.Unlock()
	}
}

func (n *node) read(ctx context.Context) (is reading, err error) {
	status, err := n.Document(ctx, "")
	if err != nil {
		return is, err
	}
	metrics, err := n.Get(ctx, "/metrics")
	io, err2 := os.ReadFile(fmt.Sprintf("/proc/%d/io", status.Node.PID))
	err = errors.Join(err, err2)
	figure := func(text []byte, name string) float64 {
		_, rest, _ := strings.Cut(string(text), "\n"+name+" ")
		digits, _, _ := strings.Cut(rest, "\n")
		value, wrong := strconv.ParseFloat(digits, 64)
		err = errors.Join(err, wrong)
		return value
	}

	// wchar includes sockets. But write_bytes counts a whole folio of the page cache, up to 2 MiB, for a small write.
	is = reading{
		pid: status.Node.PID, memory: float64(n.Cgroup.Used()), written: figure(io, "wchar:"),
		heap: figure(metrics, "go_gc_heap_live_bytes"), goroutines: figure(metrics, "go_goroutines"),
		descriptors: figure(metrics, "process_open_fds"),
	}
	_ = filepath.WalkDir(n.Dir, func(string, fs.DirEntry, error) error { is.files++; return nil }) // it returns no error

	// The file's length rises in steps of 16 MiB, which take room only once they are written.
	var file syscall.Stat_t
	err = errors.Join(err, syscall.Stat(filepath.Join(n.Dir, "state.db"), &file))
	is.data = float64(file.Blocks * 512)
	return is, err
}

// probeDisk returns the milliseconds of the slowest of some syncs. If pushes slow down with it, the cause is outside.
func probeDisk(dir string) (slowest float64, err error) {
	f, err := os.Create(filepath.Join(dir, "probe"))
	if err != nil {
		return 0, err
	}
	defer f.Close()

	for range 10 {
		began := time.Now()
		_, err := f.Write(make([]byte, 4096))
		if err = errors.Join(err, f.Sync()); err != nil {
			return 0, err
		}
		slowest = max(slowest, milliseconds(time.Since(began)))
	}
	return slowest, nil
}
