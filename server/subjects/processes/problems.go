package processes

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"pogod/server/api"
	"pogod/server/subjects"
)

// stalledAfter is how long a worker may do nothing while its script starts again.
const stalledAfter = 10 * time.Second

var (
	reloadFailed = &subjects.Kind{Name: "reload_failed", View: "workers"}
	workerFails  = &subjects.Kind{
		Name: "worker_script", About: "worker {}", View: "workers",
		Over: "worker {} works again",
		One:  "the failures of the script of worker {}", More: "failing scripts of more workers",
	}
	poolFails = &subjects.Kind{
		Name: "pool_script", About: "pool {}", View: "workers", Patience: stalledAfter,
		One: "the failures of the script of pool {}", More: "failing scripts of more pools",
	}
	held        = &subjects.Kind{Name: "host_held", About: "{}", View: "workers", Patience: time.Minute}
	daemonFails = &subjects.Kind{
		Name: "daemon_failing", View: "workers", IsShared: true,
		One: "the failures of daemon {}", More: "failures of more daemons",
	}
)

// whenHeldBy has the advice for a host that does not grow. That workers give way to pages needs none.
var whenHeldBy = map[string]string{
	"memory":   "give the machine more memory, or add a node",
	"failures": `"pogod php status" says why its processes do not start`,
}

func (ps *subject) problems() (all []subjects.Problem) {
	if why := ps.Hosts.ReloadError(); why != "" {
		const text = "the last reload has failed, and the old PHP hosts keep running"
		all = append(all, subjects.Problem{
			Kind: reloadFailed, Text: text, Detail: why, Advice: `fix it, then run "pogod php reload"`,
			Public: text + `: "pogod doctor" says why`,
		})
	}

	isStopping := ps.Stopping() // then the idle processes have ended, while others finish their jobs
	for _, w := range ps.workers() {
		if w.Stalled || !isStopping {
			all = append(all, ofWorker(&w)...)
		}
	}
	for _, p := range ps.pools() {
		if !isStopping {
			all = append(all, ofScript(poolFails, "pool", p.Name, p.Waiting+p.Running, p.Processes, p.LastError)...)
		}
	}

	for _, h := range ps.Hosts.Status() {
		if advice := whenHeldBy[string(h.Held)]; advice != "" {
			text := fmt.Sprintf("work waits, but %s stays at %d of at most %d processes because of %s",
				h.Name, h.Ready, h.Max, h.Held)
			all = append(all, subjects.Problem{Kind: held, Name: h.Name, Text: text, Advice: advice})
		}
	}
	return append(all, ps.ofDaemons()...)
}

func ofWorker(w *api.Worker) []subjects.Problem {
	if !w.Stalled {
		short := ofScript(workerFails, "worker", w.Name, w.Waiting+w.Running, w.Processes, w.LastError)
		for i := range short {
			short[i].Stage = subjects.Early // it may only be starting again
		}
		return short
	}

	p := subjects.Problem{
		Kind: workerFails, Name: w.Name, Detail: w.LastError,
		Text:   fmt.Sprintf("worker %s does nothing: its script does not ask for jobs", w.Name),
		Advice: `"pogod php status" says why; fix it, then run "pogod php reload"`,
	}
	if w.LastError != "" {
		p.Level = api.Broken
	}
	return []subjects.Problem{p}
}

// ofScript finds a script that has failed, and is short of processes.
func ofScript(kind *subjects.Kind, what, name string, working, wanted int, lastError string) []subjects.Problem {
	if lastError == "" || working >= wanted {
		return nil
	}
	return []subjects.Problem{{
		Kind: kind, Name: name, Level: api.Broken, Detail: lastError,
		Text:   fmt.Sprintf("in %s %s, %d of %d processes work", what, name, working, wanted),
		Advice: "fix the script; the node restarts it automatically",
	}}
}

func (ps *subject) ofDaemons() (all []subjects.Problem) {
	nodes, exits := map[string][]string{}, map[string]string{}
	for _, d := range ps.Daemons() {
		if d.Failing {
			nodes[d.Name], exits[d.Name] = []string{ps.Name()}, d.LastExit
		}
	}
	for name, others := range ps.othersDaemons.Get() {
		nodes[name] = append(nodes[name], others...)
	}

	for _, name := range slices.Sorted(maps.Keys(nodes)) {
		all = append(all, subjects.Problem{
			Kind: daemonFails, Name: name, Level: api.Broken, Detail: exits[name],
			Text: fmt.Sprintf("daemon %s keeps failing on node %s", subjects.Quoted(name),
				subjects.Listed(nodes[name])),
			Advice: `there, "pogod status" and the log say why; the node keeps trying`,
		})
	}
	return all
}

// findStalled finds the workers of which no process has worked or waited for stalledAfter.
func (ps *subject) findStalled(_ context.Context, now time.Time) {
	if ps.Stopping() {
		return
	}

	var names []string
	before := ps.idleSince
	ps.idleSince = map[string]time.Time{}
	for _, w := range ps.Runners.Status() {
		if w.Script == "" || w.Waiting+w.Running > 0 { // a worker without a script runs outside pogod
			continue
		}
		ps.idleSince[w.Name] = cmp.Or(before[w.Name], now)
		if now.Sub(ps.idleSince[w.Name]) >= stalledAfter {
			names = append(names, w.Name)
		}
	}
	ps.stalled.Set(names)
}
