// Package restorepause remembers what a restore has paused, so that the node's status says how to go on until all of
// it is resumed.
package restorepause

import (
	"encoding/json"
	"os"
	"slices"
	"strings"
	"sync"

	"pogod/internal/datadir"
	"pogod/queue"
)

const pauseFile = "restore-paused.json"

// Names are the queues and schedules that a restore has paused, and that were not paused in its backup.
type Names struct {
	Queues    []string `json:"queues"`
	Schedules []string `json:"schedules"`
}

// Save keeps the names in a data directory.
func (n Names) Save(dir *datadir.Dir) error {
	text, _ := json.Marshal(n) // it has only strings
	return datadir.WriteFile(dir.File(pauseFile), text)
}

// Pause is the pause of a running node.
type Pause struct {
	path                        string
	queuePaused, schedulePaused func(name string) bool

	mu   sync.Mutex // guards left
	left Names
}

// Open reads the names of a data directory. The functions report whether a queue or a schedule is paused now.
func Open(dir *datadir.Dir, queuePaused, schedulePaused func(name string) bool) *Pause {
	p := &Pause{path: dir.File(pauseFile), queuePaused: queuePaused, schedulePaused: schedulePaused}
	text, _ := os.ReadFile(p.path)    // most nodes have none
	_ = json.Unmarshal(text, &p.left) // without the names, only the note is missing
	return p
}

// Advice says how to end the pause. It returns "" once all of it has been resumed.
func (p *Pause) Advice() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(p.left.Queues)+len(p.left.Schedules) == 0 {
		return ""
	}

	p.left.Queues = slices.DeleteFunc(p.left.Queues, func(name string) bool { return !p.queuePaused(name) })
	p.left.Schedules = slices.DeleteFunc(p.left.Schedules, func(name string) bool { return !p.schedulePaused(name) })

	var commands []string
	if slices.ContainsFunc(p.left.Queues, func(name string) bool { return !queue.HoldsRuns(name) }) {
		commands = append(commands, `"pogod queue resume --all"`)
	}
	if len(p.left.Schedules) > 0 || slices.ContainsFunc(p.left.Queues, queue.HoldsRuns) {
		commands = append(commands, `"pogod cron resume --all"`)
	}
	if len(commands) == 0 {
		_ = os.Remove(p.path) // otherwise the next start tries again
		return ""
	}
	return "delete the jobs that must not run twice, and then run " + strings.Join(commands, " and ")
}
