package status

import (
	"cmp"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"pogod/internal/lists"
	"pogod/server/api"
	"pogod/server/config"
	"pogod/server/config/definitions"
	"pogod/server/watch/history"
	"pogod/workers"
	"pogod/workers/daemons"
	"pogod/workers/hosts"
	"pogod/workers/tasks"
)

// stalledAfter is how long a worker may do nothing while its script starts again.
const stalledAfter = 10 * time.Second

// Processes shows the PHP hosts, and the pages, workers and pools that they serve. It also shows the daemons.
type Processes struct {
	HasPHP  bool
	Current func() *config.Config // the configuration in effect
	Hosts   Hosts
	Runners Runners
	Tasks   func() []tasks.TaskPoolStatus
	Daemons func() []daemons.Status

	stalled atomic.Pointer[[]string] // the workers that do nothing; nil before the first check of a Watch
}

func (ps *Processes) web() api.Web {
	if !ps.HasPHP || !ps.Current().Web.Enabled {
		return api.Web{}
	}
	p, w := ps.Hosts.Pages(), ps.Current().Web
	mode := "classic"
	if w.Worker != "" {
		mode = "worker"
	}
	return api.Web{
		Mode: mode, Script: w.Worker, Processes: w.Processes, Ready: p.Ready, Busy: p.Busy, Waiting: p.Waiting,
		Requests: p.Requests, Restarts: p.Restarts, Crashes: p.Crashes, FailedStarts: p.Failed,
		LastError: p.LastError, LastErrorAt: timeOrNil(p.LastErrorAt),
		MaxProcesses: w.Most(), CurrentProcesses: p.Ready, Failures: &p.Failures,
	}
}

func (ps *Processes) workers() []api.Worker {
	cfg := ps.Current()
	counts, most := map[string]int{}, map[string]int{}
	for _, w := range cfg.Workers {
		counts[w.Name], most[w.Name] = w.Processes, w.Most()
	}
	for _, s := range cfg.Schedules {
		if s.Worker != "" {
			counts[definitions.RunQueue(&s)] = s.Processes
			most[definitions.RunQueue(&s)] = s.Most()
		}
	}

	held := map[string]hosts.Hold{}
	for _, h := range ps.Hosts.Status() {
		held[h.Name] = h.Held
	}

	stalled := ps.stalled.Load()
	return lists.Map(ps.Runners.Status(), func(w workers.WorkerStatus) api.Worker {
		return api.Worker{
			Name: w.Name, Script: w.Script, Queues: w.Queues, Processes: counts[w.Name],
			Waiting: w.Waiting, Running: w.Running, Restarts: int64(w.Restarts), ReloadRestarts: int64(w.Reloads),
			LastError: w.LastError, LastErrorAt: timeOrNil(w.LastErrorAt),
			Stalled: stalled != nil && slices.Contains(*stalled, w.Name),

			MaxProcesses: most[w.Name], CurrentProcesses: w.Waiting + w.Running, HeldBy: string(held["worker/"+w.Name]),
		}
	})
}

func (ps *Processes) pools() []api.Pool { return lists.Map(ps.Tasks(), poolDoc) }

func (ps *Processes) php() api.PHP {
	doc := api.PHP{ReloadError: ps.Hosts.ReloadError()}
	for _, h := range ps.Hosts.Status() {
		doc.Version = cmp.Or(doc.Version, h.Version)
		doc.Hosts = append(doc.Hosts, hostDoc(h))
	}
	return doc
}

// notes are those on a reload that has failed, on workers that do nothing, and on failing daemons.
func (ps *Processes) notes() (all []string) {
	if ps.Hosts.ReloadError() != "" {
		all = append(all, api.NoteReload)
	}
	if stalled := ps.stalled.Load(); stalled != nil {
		all = append(all, lists.Map(*stalled, noteStalled)...)
	}
	return append(all, ps.daemonNotes()...)
}

func noteStalled(worker string) string {
	return fmt.Sprintf(`worker %s does nothing: its script does not ask for jobs. `+
		`"pogod php status" says why; fix it, then run "pogod php reload"`, worker)
}

// Usage returns the processes of the pages, the pools and the workers, under the names of their hosts.
func (ps *Processes) Usage() (all []history.Usage) {
	busy := map[string]int{}
	if ps.HasPHP {
		busy["pages"] = ps.Hosts.Pages().Busy
	}
	for _, p := range ps.Tasks() {
		busy["pool/"+p.Name] = p.Running
	}
	for _, w := range ps.Runners.Status() {
		busy["worker/"+w.Name] = w.Running
	}

	for _, h := range ps.Hosts.Status() {
		if working, is := busy[h.Name]; is { // a draining process is not ready, but may still work
			all = append(all, history.Usage{Host: h.Name, Processes: max(h.Ready, working), Busy: working})
		}
	}
	return all
}

// poolDoc is a pool in /status.
func poolDoc(p tasks.TaskPoolStatus) api.Pool {
	return api.Pool{
		Name: p.Name, Script: p.Script, Processes: p.Size, Waiting: p.Waiting, Running: p.Running, Queued: p.Queued,
		Done: p.Done, Failed: p.Failed, TimedOut: p.TimedOut, Cancelled: p.Cancelled,
		WaitMS: milliseconds(p.Wait), RunMS: milliseconds(p.Run),
		Restarts: int64(p.Restarts), LastError: p.LastError, LastErrorAt: timeOrNil(p.LastErrorAt),
		ReloadRestarts: int64(p.Reloads),
		MaxProcesses:   max(p.Max, p.Size), CurrentProcesses: p.Waiting + p.Running,
	}
}

func hostDoc(h hosts.HostStatus) api.Host {
	return api.Host{
		Name: h.Name, Processes: h.Size, Ready: h.Ready, Running: lists.Map(h.Hosts, processDoc),
		StartedAt: timeOrNil(h.StartedAt), Restarts: int64(h.Restarts), LastExit: h.LastExit,
		MaxProcesses: h.Max, Wanted: h.Wanted, HeldBy: string(h.Held),
	}
}

func processDoc(h hosts.HostLife) api.Process { return api.Process(h) }
