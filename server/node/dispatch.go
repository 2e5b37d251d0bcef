package node

import (
	"context"
	"time"

	"pogod/internal/link"
	"pogod/server/admin"
	"pogod/server/config"
	"pogod/workers/tasks"
)

// taskPoolsOf returns the pools of pogo_dispatch in a configuration.
func (n *node) taskPoolsOf(cfg *config.Config) []tasks.TaskPool {
	return mapped(cfg.Pools, func(p config.Pool) tasks.TaskPool {
		return tasks.TaskPool{
			Name: p.Name, Script: n.ownScript(p.Host), MaxWait: p.MaxWait, Size: p.Processes, Max: p.MaxProcesses,
		}
	})
}

// drainTasks waits for the tasks of the pools until ctx ends. First everything that may dispatch must end,
// except the tasks themselves. Jobs have ended already, so it waits for the hosts that serve no pool.
func (n *node) drainTasks(ctx context.Context) {
	n.hosts.WaitStopped(ctx, func(spec *link.HostSpec) bool {
		return spec.Job == nil || !spec.Job.Dispatch
	})
	if !n.tasks.Drain(ctx) {
		n.tasks.CancelAll()
	}
}

// poolDoc is a pool in /status.
func poolDoc(p tasks.TaskPoolStatus) admin.Pool {
	return admin.Pool{
		Name: p.Name, Script: p.Script, Processes: p.Size, Waiting: p.Waiting, Running: p.Running, Queued: p.Queued,
		Done: p.Done, Failed: p.Failed, TimedOut: p.TimedOut, Cancelled: p.Cancelled,
		WaitMS: milliseconds(p.Wait), RunMS: milliseconds(p.Run),
		Restarts: int64(p.Restarts), LastError: p.LastError, LastErrorAt: timeOrNil(p.LastErrorAt),
		ReloadRestarts: int64(p.Reloads),
		MaxProcesses:   max(p.Max, p.Size), CurrentProcesses: p.Waiting + p.Running,
	}
}

func milliseconds(d time.Duration) float64 { return float64(d.Microseconds()) / 1000 }
