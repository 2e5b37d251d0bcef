package processes

import (
	"cmp"
	"slices"

	"pogod/internal/lists"
	"pogod/server/api"
	"pogod/server/config/definitions"
	"pogod/server/history"
	"pogod/workers"
	"pogod/workers/daemons"
	"pogod/workers/hosts"
	"pogod/workers/tasks"
)

func (ps *subject) workers() []api.Worker {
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

	stalled := ps.stalled.Get()
	return lists.Map(ps.Runners.Status(), func(w workers.WorkerStatus) api.Worker {
		return api.Worker{
			Name: w.Name, Script: w.Script, Queues: w.Queues, Processes: counts[w.Name],
			Waiting: w.Waiting, Running: w.Running, Restarts: int64(w.Restarts), ReloadRestarts: int64(w.Reloads),
			LastError: w.LastError, LastErrorAt: api.TimeOrNil(w.LastErrorAt),
			Stalled: slices.Contains(stalled, w.Name),

			MaxProcesses: most[w.Name], CurrentProcesses: w.Waiting + w.Running, HeldBy: string(held["worker/"+w.Name]),
		}
	})
}

func (ps *subject) pools() []api.Pool { return lists.Map(ps.Tasks(), poolDoc) }

func (ps *subject) php() api.PHP {
	doc := api.PHP{ReloadError: ps.Hosts.ReloadError()}
	for _, h := range ps.Hosts.Status() {
		doc.Version = cmp.Or(doc.Version, h.Version)
		doc.Hosts = append(doc.Hosts, hostDoc(h))
	}
	return doc
}

// Usage returns the processes of the pages, the pools and the workers, under the names of their hosts.
func (ps *Config) Usage() (all []history.Usage) {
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
		WaitMS: api.Milliseconds(p.Wait), RunMS: api.Milliseconds(p.Run),
		Restarts: int64(p.Restarts), LastError: p.LastError, LastErrorAt: api.TimeOrNil(p.LastErrorAt),
		ReloadRestarts: int64(p.Reloads),
		MaxProcesses:   max(p.Max, p.Size), CurrentProcesses: p.Waiting + p.Running,
	}
}

func hostDoc(h hosts.HostStatus) api.Host {
	return api.Host{
		Name: h.Name, Processes: h.Size, Ready: h.Ready, Running: lists.Map(h.Hosts, processDoc),
		StartedAt: api.TimeOrNil(h.StartedAt), Restarts: int64(h.Restarts), LastExit: h.LastExit,
		MaxProcesses: h.Max, Wanted: h.Wanted, HeldBy: string(h.Held),
	}
}

func processDoc(h hosts.HostLife) api.Process { return api.Process(h) }

func (ps *subject) daemons() []api.Daemon { return lists.Map(ps.Daemons(), daemonDoc) }

func daemonDoc(d daemons.Status) api.Daemon {
	return api.Daemon{
		Name: d.Name, State: string(d.State), PID: d.PID, StartedAt: api.TimeOrNil(d.StartedAt), Failing: d.Failing,
		Restarts: d.Restarts, LastExit: d.LastExit, LastExitAt: api.TimeOrNil(d.LastExitAt), LastOutput: d.LastOutput,
		DroppedLines: d.DroppedLines,
	}
}
