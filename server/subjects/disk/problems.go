package disk

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"pogod/server/api"
	"pogod/server/subjects"
)

var (
	low = &subjects.Kind{
		Name: "disk_low", About: "disk", View: "cluster", Over: "there is space for pushes again",
		One: "the lack of space on a disk",
	}
	slow = &subjects.Kind{
		Name: "disk_slow", About: "disk", View: "cluster", Over: "the disk of node {} is no longer slow",
		IsShared: true,
		One:      "the slow disk of node {}", More: "slow disks on more nodes",
	}
	keptFile = &subjects.Kind{Name: "data_file_kept", IsShared: true} // the others have it from the comparison
	keptCopy = &subjects.Kind{Name: "copies_kept"}
)

// listKept looks for what the data directory has beside the data in use, and returns the data files among that.
func (d *subject) listKept() []string {
	text, advice := d.Copies()
	d.copies.Set(subjects.Problem{Kind: keptCopy, Text: text, Advice: advice})

	kept := d.Group.KeptFiles()
	d.kept.Set(kept)
	return kept
}

func (d *subject) problems() (all []subjects.Problem) {
	if err := d.Space.CheckSpace(); err != nil {
		effect := "if this node were the leader, pushes would be refused"
		if d.Leading() {
			effect = "pushes are refused as failed (5) until there is more space"
		}
		all = append(all, subjects.Problem{Kind: low, Level: api.Broken, Text: err.Error() + ": " + effect})
	}

	syncs := d.SlowDisks()
	for _, node := range slices.Sorted(maps.Keys(syncs)) {
		all = append(all, subjects.Problem{
			Kind: slow, Name: node, IsQuiet: !d.Current().Notices.SlowDisks,
			Text: fmt.Sprintf("the disk of node %s is slow: a sync takes %s",
				subjects.Quoted(node), syncs[node].Round(time.Millisecond)),
			Advice: "check whether it is throttled or busy",
		})
	}

	if kept := d.kept.Get(); len(kept) > 0 {
		all = append(all, subjects.Problem{
			Kind:   keptFile,
			Text:   "this node keeps a data file that differed: it may have accepted jobs that the cluster lacks",
			Advice: `see "pogod cluster compare --help", and then delete ` + strings.Join(kept, " and "),
		})
	}
	if p := d.copies.Get(); p.Text != "" {
		all = append(all, p)
	}
	return all
}
