package status

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"pogod/cron"
	"pogod/internal/command"
	"pogod/internal/lists"
)

// Notes gathers the problems of a node that still serves. The node shows them in its status, and Watch logs them.
type Notes struct {
	*Subjects

	AgreedLevel uint64 // up to which this node lets the feature level rise
	Misfit      string // what [cluster] asks for that this node is not; "": nothing

	Definitions    func() string   // how those in force differ from the file; "": they do not
	Copies         func() string   // which old copies of the data are kept; "": none
	Restored       func() string   // how to end the pause after a restore; "": there is none
	Replaced       func() []string // the programs on the disk that are not those that run
	Uncomputable   func() []cron.Uncomputable
	FailingWorkers func() map[string][]string // by a command's name: the supervisors under which it keeps crashing
}

// Notes returns all notes.
func (n *Notes) Notes() []string { return n.withKept(n.Disk.Group.KeptFiles()) }

// withKept is Notes for a caller that has listed the kept data files.
func (n *Notes) withKept(kept []string) []string {
	locks, values := n.Store.notes()
	all := []string{n.Disk.lowNote(), n.Disk.slowNote(), locks, values}
	all = append(all, n.Processes.notes()...)
	all = append(all, failingWorkerNotes(n.FailingWorkers())...)
	all = append(all, noteUnserved(n.Unserved.List()), noteOutboxes(n.Outboxes.Last()))
	for _, c := range n.Certificates.fromFiles() {
		all = append(all, noteEnds(c, time.Now()))
	}

	all = append(all, n.Restored(), n.Definitions(), n.Hub.note(), n.noteLevel(), n.Copies(), n.noteReplaced())
	all = append(all, comparisonNotes(n.Comparison(), n.Members.ID, kept)...)
	all = append(all, noteUncomputable(n.Uncomputable()), n.Misfit)
	all = append(all, n.Members.notes()...)

	clock := n.Time.Clock()
	all = slices.Concat(all, n.Certificates.domainNotes(), []string{aheadNote(clock)}, clockNotes(clock))
	return slices.DeleteFunc(all, func(note string) bool { return note == "" })
}

func failingWorkerNotes(failing map[string][]string) (notes []string) {
	for _, name := range slices.Sorted(maps.Keys(failing)) {
		notes = append(notes, fmt.Sprintf("the remote worker %q keeps crashing under %s: the supervisor's output says why",
			name, lists.Abridge(failing[name])))
	}
	return notes
}

// noteLevel says why newer features are off. It returns "" if none are.
func (n *Notes) noteLevel() string {
	// A node that has not settled in may see an old level, and is not ready yet.
	level := n.State.Level()
	if level == command.MaxLevel() || n.Readiness.settledIn() != nil {
		return ""
	}

	until := "all members are up, know it, and have no lower [node] feature_level"
	if level >= n.AgreedLevel {
		until = "this node is restarted without [node] feature_level"
	}
	return fmt.Sprintf("this node's pogod knows feature level %d, but the cluster stays at %d until %s: "+
		"newer features stay off", command.MaxLevel(), level, until)
}

// noteReplaced says that the programs on the disk are not those that run. Otherwise it returns "".
func (n *Notes) noteReplaced() string {
	paths := n.Replaced()
	if len(paths) == 0 {
		return ""
	}
	return fmt.Sprintf("programs were replaced or removed on the disk (%s): "+
		"the node keeps those that it started with. Restart it to use the new version", strings.Join(paths, ", "))
}
