package node

import (
	"fmt"
	"strings"

	"pogod/queue"
	"pogod/server/admin"
	"pogod/server/config"
)

// comparison is how the definitions in force relate to this node's file. It holds until one of its first three fields
// changes.
type comparison struct {
	cfg     *config.Config
	level   uint64
	inForce string // their hash

	own       string   // the hash of the file's
	differing []string // the tables
}

// compare returns the comparison of the moment.
func (n *node) compare() *comparison {
	c := &comparison{cfg: n.current.Load(), level: n.group.FSM.Level(), inForce: n.group.FSM.DefinitionsHash()}
	if last := n.compared.Load(); last != nil && last.cfg == c.cfg && last.level == c.level &&
		last.inForce == c.inForce {
		return last
	}

	file := n.definitions(c.cfg)
	own := n.replicated(file)
	if _, c.own = own.Encode(); c.inForce != "" && c.inForce != c.own {
		var now queue.Definitions
		now, c.inForce = n.group.FSM.Definitions()
		file = withBenchQueues(file, now.Queues)
		c.differing = differingTables(now.Against(file), file)
	}
	n.compared.Store(c)
	return c
}

// definitionsDoc says whose definitions of the queues are in force.
func (n *node) definitionsDoc() admin.Definitions {
	c := n.compare()
	return admin.Definitions{Hash: c.inForce, Own: c.own, Differ: len(c.differing) > 0}
}

// maxNamed is how many queues and schedules a note names.
const maxNamed = 5

// noteDiffers names the queues and schedules that differ from this node's file. It returns "" if none do.
func (n *node) noteDiffers() string {
	if !n.leader.Differs() {
		return ""
	}
	names := n.compare().differing
	if len(names) == 0 {
		return ""
	}

	more := ""
	if len(names) > maxNamed {
		names, more = names[:maxNamed], fmt.Sprintf(" and %d more", len(names)-maxNamed)
	}
	return fmt.Sprintf(`%s%s of the cluster differ from this node's configuration: another node's file has changed. `+
		`Give this node the newer file and reload it. Or, to undo that change, `+
		`"pogod config reload --queues" resets all queues and schedules to this node's file`,
		strings.Join(names, ", "), more)
}

// differingTables names the queues and schedules that differ, as a file does.
func differingTables(a, b queue.Definitions) []string {
	names := a.Differences(b)
	for i, name := range names {
		if names[i] = config.TableHeader("[queue." + name + "]"); name == "" {
			names[i] = "[queue]"
		}
	}
	for _, name := range a.ScheduleDifferences(b) {
		names = append(names, fmt.Sprintf("[[schedule]] %q", name))
	}
	return names
}

func definitions(cfg *config.Config) queue.Definitions {
	d := queue.Definitions{
		Default: definition(cfg.Queue.Defaults), AutoCreate: cfg.Queue.AutoCreate,
		Queues: map[string]queue.Definition{}, Schedules: schedules(cfg),
	}
	for _, q := range cfg.Queue.Declared {
		def := definition(q)
		def.Origin = queue.FromNeed
		d.Queues[q.Name] = def
	}
	for _, name := range cfg.Queue.Order {
		def := d.Queues[name]
		def.Origin = queue.FromTable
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
		Limits: limits,
	}
}
