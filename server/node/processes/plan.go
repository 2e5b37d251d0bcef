// Package processes turns a configuration into the processes that it asks for: the front, the PHP hosts, the workers
// and pools that they serve, and the programs of schedules and daemons. It starts nothing: workers/ does.
package processes

import (
	"context"
	"os"
	"time"

	"pogod/cron"
	"pogod/internal/link"
	"pogod/server/config"
	"pogod/workers"
	"pogod/workers/tasks"
)

// Plan holds what a node adds to a configuration to describe its processes. It does not change while the node runs.
type Plan struct {
	NodeID   string
	Alone    bool // the node is in no cluster
	IsWorker bool // it is a worker node, which never votes
	HasPHP   bool
	PHP      [2]string // what runs "pogod php" for schedules
	Launcher string    // the installed php that is connected to the node; "": none

	PogodFunction string // what lets a line for the shell find pogod

	Web, Pages *os.File      // the listeners of the front, and of the PHP hosts of pages
	Hub        *link.HubSpec // how the front reaches the hub; nil: it does not

	BufferBytes int64 // see link.WebSpec

	PostWebhook func(ctx context.Context, payload []byte) error // nil: the hub has no webhooks
	PostNotice  func(ctx context.Context, payload []byte) error

	// A run that stays needs these. See workers.Stay.
	Reloads  func() uint64
	Schedule func(ctx context.Context, id string) (cron.Status, error)
	Paused   func(queue string) bool
	Touch    func(ctx context.Context, queue, delivery string, run time.Duration) error
}

// Workers returns the workers of a configuration, with those of schedules, webhooks and notices.
func (p *Plan) Workers(cfg *config.Config) []workers.Worker {
	var all []workers.Worker
	for _, w := range cfg.Workers {
		all = append(all, workers.Worker{
			Name: w.Name, Script: p.ownScript(w.Host), Queues: w.Queues, MaxJobs: w.MaxJobs,
			WorkAhead: w.WorkAhead == config.On || (w.WorkAhead == config.Auto && p.Alone),
		})
	}
	all = append(all, p.runWorkers(cfg)...)

	if p.PostWebhook != nil {
		post := &workers.Program{Func: p.PostWebhook, Most: webhooksAtOnce}
		all = append(all, workers.Worker{Name: "hub/webhooks", Queues: []string{config.WebhookQueue}, Program: post})
	}
	if cfg.Notices.WebhookURL != "" {
		post := &workers.Program{Func: p.PostNotice, Most: 1}
		all = append(all, workers.Worker{Name: "node/notices", Queues: []string{config.NoticeQueue}, Program: post})
	}
	return all
}

// webhooksAtOnce is how many webhooks one node posts at a time.
const webhooksAtOnce = 4

// TaskPools returns the pools of pogo_dispatch in a configuration.
func (p *Plan) TaskPools(cfg *config.Config) []tasks.TaskPool {
	var all []tasks.TaskPool
	for _, pool := range cfg.Pools {
		all = append(all, tasks.TaskPool{
			Name: pool.Name, Script: p.ownScript(pool.Host), MaxWait: pool.MaxWait, FinishTasks: pool.FinishTasks,
			Size: pool.Processes, Max: pool.MaxProcesses, Timeout: pool.Timeout,
		})
	}
	return all
}

// ownScript is the script of a worker or a pool if this node starts it, and "" otherwise.
func (p *Plan) ownScript(h config.Host) string {
	if p.HasPHP && h.Processes > 0 {
		return h.Script
	}
	return ""
}
