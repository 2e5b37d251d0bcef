package definitions

import (
	"maps"

	"pogod/queue"
	"pogod/server/config"
)

// Of returns all that a configuration defines at the newest feature level.
func Of(cfg *config.Config) queue.Definitions { return withRetention(cfg, retention) }

func withRetention(cfg *config.Config, retained func(config.Queue) config.Queue) queue.Definitions {
	d := queue.Definitions{
		Default: definition(retained(cfg.Queue.Defaults)), AutoCreate: cfg.Queue.AutoCreate,
		Queues: map[string]queue.Definition{}, Schedules: Schedules(cfg),
	}
	for _, q := range cfg.Queue.Declared {
		def := definition(retained(q))
		def.Source = queue.FromNeed
		d.Queues[q.Name] = def
	}
	for _, name := range cfg.Queue.Order {
		def := d.Queues[name]
		def.Source = queue.FromTable
		d.Queues[name] = def
	}
	return d
}

func definition(q config.Queue) queue.Definition {
	limits := queue.Limits{Concurrency: uint64(q.Concurrency), GroupConcurrency: uint64(q.GroupConcurrency)}
	limits.Rate, _ = queue.ParseRate(q.Rate) // the configuration has checked both
	limits.GroupRate, _ = queue.ParseRate(q.GroupRate)

	return queue.Definition{
		MaxMessages: uint64(q.MaxMessages), MaxBytes: uint64(q.MaxBytes), MaxPayloadBytes: uint64(q.MaxPayloadBytes),
		MaxAttempts: uint64(q.MaxAttempts), VisibilityTimeout: q.VisibilityTimeout, Backoff: q.Backoff,
		MaxCrashes: uint64(q.MaxCrashes), MaxFailed: uint64(q.MaxFailed), RetainFailed: q.RetainFailed,
		FailedTo: q.FailedTo, MaxCompleted: uint64(q.MaxCompleted), MaxIdempotencyKeys: uint64(q.MaxIdempotencyKeys),
		MaxCompletedBytes: uint64(q.MaxCompletedBytes), RetainCompleted: q.RetainCompleted, Limits: limits,
	}
}

// withBenchQueues returns d with those of the queues that belong to "pogod bench".
func withBenchQueues(d queue.Definitions, queues map[string]queue.Definition) queue.Definitions {
	all := map[string]queue.Definition{}
	maps.Copy(all, d.Queues)
	for name, q := range queues {
		if queue.IsBench(name) {
			all[name] = q
		}
	}
	d.Queues = all
	return d
}
