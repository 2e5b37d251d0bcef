package definitions

import (
	"fmt"
	"sync/atomic"

	"pogod/internal/lists"
	"pogod/queue"
	"pogod/server/config"
	"pogod/server/config/definitions/merge"
)

// Differences finds where the definitions in force differ from this node's file. It is safe for concurrent use.
type Differences struct {
	Editor  *Editor
	Current func() *config.Config // the configuration in effect
	Suspect func() bool           // false if nothing can differ; see leader.Leader.Differs

	last atomic.Pointer[Comparison] // nil: none yet
}

// Comparison is how the definitions in force relate to this node's file. It holds until the configuration, the feature
// level or InForce changes.
type Comparison struct {
	InForce string   // the hash of the definitions in force
	Own     string   // the hash of the file's
	Tables  []string // those that differ

	cfg   *config.Config
	level uint64
}

// Compare returns the comparison of the moment. The caller must not change it.
func (d *Differences) Compare() *Comparison {
	state := d.Editor.State
	c := &Comparison{cfg: d.Current(), level: state.Level(), InForce: state.DefinitionsHash()}
	if last := d.last.Load(); last != nil && last.cfg == c.cfg && last.level == c.level && last.InForce == c.InForce {
		return last
	}

	file := d.Editor.File(c.cfg)
	own := d.Editor.Replicated(file)
	_, c.Own = own.Encode()
	if c.InForce != "" && c.InForce != c.Own {
		var now queue.Definitions
		now, c.InForce = state.Definitions()
		file = withBenchQueues(file, now.Queues)
		c.Tables = differingTables(merge.Against(now, file), file)
	}

	d.last.Store(c)
	return c
}

// Note names the queues and schedules that differ from this node's file. It returns "" if none do.
func (d *Differences) Note() string {
	text, advice := d.Problem()
	if text == "" {
		return ""
	}
	return text + ": " + advice
}

// Problem is Note in two parts.
func (d *Differences) Problem() (text, advice string) {
	if !d.Suspect() {
		return "", ""
	}
	names := d.Compare().Tables
	if len(names) == 0 {
		return "", ""
	}

	return lists.Abridge(names) +
			" of the cluster differ from this node's configuration: another node's file has changed",
		`give this node the newer file and reload it. Or, to undo that change, ` +
			`"pogod config reload --queues" resets all queues and schedules to this node's file`
}

// differingTables names the queues and schedules that differ, as a file does.
func differingTables(a, b queue.Definitions) []string {
	names := a.Differences(b)
	for i, name := range names {
		names[i] = config.TableHeader("[queue." + name + "]")
		if name == "" {
			names[i] = "[queue]"
		}
	}
	for _, name := range a.ScheduleDifferences(b) {
		names = append(names, fmt.Sprintf("[[schedule]] %q", name))
	}
	return names
}
