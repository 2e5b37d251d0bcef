package processes

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"pogod/internal/command"
	"pogod/internal/lists"
	"pogod/server/api"
	"pogod/server/config/definitions"
	"pogod/workers"
)

// workerReports returns the configured workers, followed by those that exist only while they work or wait.
func (ps *subject) workerReports() []api.WorkerReport {
	byWorker, others := map[string][]api.Activity{}, map[string]bool{}
	for _, a := range ps.Runners.Activities() {
		byWorker[a.Worker] = append(byWorker[a.Worker], activityDoc(a))
		others[a.Worker] = true
	}
	for _, set := range ps.Hosts.Status() {
		worker := strings.TrimPrefix(set.Name, "worker/")
		if worker != set.Name || strings.HasPrefix(worker, command.RunQueues) {
			byWorker[worker] = withHosts(byWorker[worker], lists.Map(set.Hosts, processDoc))
		}
	}

	all := ps.workers()
	for _, w := range all {
		delete(others, w.Name)
	}
	for _, name := range slices.Sorted(maps.Keys(others)) {
		all = append(all, transientWorker(name, byWorker[name]))
	}

	schedules := map[string]string{}
	for _, s := range ps.Current().Schedules {
		schedules[definitions.RunQueue(&s)] = s.Name
	}
	return lists.Map(all, func(w api.Worker) api.WorkerReport {
		list := append([]api.Activity{}, byWorker[w.Name]...)
		slices.SortFunc(list, byProcess)
		w.Queues = append([]string{}, w.Queues...)
		return api.WorkerReport{
			Worker: w, Kind: workerKind(w), Schedule: schedules[w.Name], List: list,
			Sweeper: w.IsSweeper(),
		}
	})
}

func activityDoc(a workers.Activity) api.Activity {
	switch d := a.Delivery; {
	case d != nil:
		return api.Activity{PID: a.PID, State: "running", Job: &api.RunningJob{
			Queue: d.Queue, ID: d.Job.String(), Name: d.Name, Attempt: d.Attempts,
			Since: time.UnixMilli(d.ReservedAt).UTC(),
		}}
	case a.Waiting:
		return api.Activity{PID: a.PID, State: "waiting"}
	}
	return api.Activity{PID: a.PID, State: "starting"} // its script has ended, and runs again
}

// withHosts adds the hosts whose scripts have not asked for a job yet, and marks those that get no more.
func withHosts(list []api.Activity, hosts []api.Process) []api.Activity {
	for _, h := range hosts {
		i := slices.IndexFunc(list, func(a api.Activity) bool { return a.PID == h.PID })
		if i < 0 || h.PID == 0 {
			i = len(list)
			list = append(list, api.Activity{PID: h.PID, State: "starting"})
		}
		if h.State == "draining" {
			list[i].State = h.State
		}
	}
	return list
}

// transientWorker describes the runs of a schedule, or the callers of pogo_queue_reserve.
func transientWorker(name string, list []api.Activity) api.Worker {
	w := api.Worker{Name: name, Queues: workers.ReservedFrom(name)}
	for _, a := range list {
		if a.Job == nil {
			w.Waiting++
			continue
		}
		w.Running++
		if w.Queues == nil {
			w.Queues = []string{a.Job.Queue}
		}
	}
	return w
}

func workerKind(w api.Worker) string {
	switch {
	case strings.HasPrefix(w.Name, command.RunQueues):
		return "schedule"
	case workers.ReservedFrom(w.Name) != nil:
		return "reserve"
	case w.IsBuiltIn():
		return "node"
	}
	return "worker"
}

// byProcess is an order in which rows do not jump.
func byProcess(a, b api.Activity) int {
	if a.PID != b.PID || a.Job == nil || b.Job == nil {
		return cmp.Compare(a.PID, b.PID)
	}
	return strings.Compare(a.Job.ID, b.Job.ID)
}

// takesJobs reports whether w takes the application's jobs.
func takesJobs(w *api.WorkerReport) bool {
	return !w.Sweeper && w.Kind != "schedule" && w.Kind != "node"
}

// countProcesses counts the processes that take jobs. It counts each once, however many jobs it holds.
func countProcesses(all []api.WorkerReport) api.Processes {
	total, running := map[int]bool{}, map[int]bool{}
	for _, w := range all {
		if !takesJobs(&w) {
			continue
		}
		for _, p := range w.List {
			id := cmp.Or(p.PID, -1-len(total)) // a process without a pid gets an id of its own
			total[id] = true
			if p.Job != nil {
				running[id] = true
			}
		}
	}
	return api.Processes{Total: len(total), Running: len(running)}
}
