// Package copies looks after the copies of the data that a worker node has from its earlier memberships.
//
// A worker node with a credential joins as a new node after each stop, and moves its old data to left-ID. Such a copy
// is deleted on proof that nothing is lost with it; raftfsm.Proof says what a proof is. Of the copies for which no
// proof is possible, and against which nothing speaks, the newest is kept. Any other copy is kept until an operator
// moves or deletes it, and so is one whose state differed from another member's. All that are kept are reported. A node
// with more than MaxKept copies does not join.
package copies

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"pogod/internal/datadir"
	"pogod/internal/wake"
	"pogod/raftfsm"
	"pogod/server/cluster/compare"
	"pogod/server/cluster/identity"
)

// MaxKept is how many copies a running node may have beside its own data.
const MaxKept = 3

// deletingFile is the name that a copy takes before it is deleted. So a crash never leaves half a copy.
const deletingFile = "deleting"

// unprovedFile marks the folder of a kept copy that the next unproved one replaces.
const unprovedFile = "unproved"

// lookEvery is how often a Keeper looks whether its node has caught up.
const lookEvery = 20 * time.Millisecond

// Node is a running member of a cluster.
type Node struct {
	Applied  func() uint64
	CaughtUp func() bool
	Judge    func(context.Context, *raftfsm.Copy) (raftfsm.Verdict, error) // see raftfsm.Proof
}

// Keeper looks after the copies in a data directory.
type Keeper struct {
	dir    *datadir.Dir
	log    *slog.Logger
	judged chan struct{} // closed when Run has ended
}

// New returns a Keeper.
func New(dir *datadir.Dir, log *slog.Logger) *Keeper {
	return &Keeper{dir: dir, log: log, judged: make(chan struct{})}
}

// CheckRoom returns why the node must not fetch one more copy of the data, or nil.
func (k *Keeper) CheckRoom() error {
	paths := identity.Copies(k.dir)
	if len(paths) <= MaxKept {
		return nil
	}
	return fmt.Errorf("this worker node keeps at most %d copies of data that its cluster may lack, and waits until "+
		"you move or delete one of %s; %s", MaxKept, strings.Join(paths, ", "), wayOn)
}

// MakeRoom deletes copies that are empty, or that are part of another copy, if there are too many. A node leaves such
// copies if it is stopped again and again before it has caught up.
func (k *Keeper) MakeRoom() {
	if k.CheckRoom() == nil {
		return
	}
	all := k.readAll()
	for _, c := range slices.Clone(all) {
		if c.IsEmpty() || c.isIn(all, raftfsm.Proved) {
			k.delete(c.path, proved)
			all = without(all, c)
		}
	}

	// The oldest goes last: the node has run with it, and only begun with the others.
	for _, c := range slices.Backward(slices.Clone(all)) {
		if k.CheckRoom() != nil && c.isIn(all, raftfsm.Unproved) {
			k.delete(c.path, superseded)
			all = without(all, c)
		}
	}
}

// Run deletes the copies that the cluster is proved to have, and all unproved ones but the newest. Note has the others.
// It returns when it has judged all, or when ctx ends. Call it once.
func (k *Keeper) Run(ctx context.Context, node Node) {
	defer close(k.judged)
	if err := os.RemoveAll(k.dir.File(deletingFile)); err != nil {
		k.log.Warn("an old copy of the data was not deleted", "error", err)
	}

	for _, c := range k.readAll() {
		verdict, err := node.judge(ctx, c.Copy)
		switch {
		case err != nil:
			return // the next start judges it
		case verdict == raftfsm.Proved:
			k.delete(c.path, proved)
		case verdict == raftfsm.Unproved && identity.SameCluster(c.path, k.dir.Path):
			k.keepInstead(c.path)
		default:
			k.keep(c.path)
		}
	}
}

// judge waits until the node can tell whether the cluster has a copy. It fails when ctx ends.
func (n Node) judge(ctx context.Context, c *raftfsm.Copy) (raftfsm.Verdict, error) {
	ticks := time.Tick(lookEvery)
	for !n.CaughtUp() && n.Applied() < c.Index() {
		if !wake.Wait(ctx, ticks) {
			return raftfsm.Contradicted, ctx.Err()
		}
	}
	return n.Judge(ctx, c)
}

// Judged returns a channel that is closed when Run has ended.
func (k *Keeper) Judged() <-chan struct{} { return k.judged }

// Note tells of the copies that are kept. It returns "" if there is none.
func (k *Keeper) Note() (text, advice string) {
	paths := identity.Copies(k.dir)
	if !wake.Closed(k.judged) {
		paths = slices.DeleteFunc(paths, func(path string) bool { return !isKept(path) })
	}
	if len(paths) == 0 {
		return "", ""
	}
	return "this worker node has data that its cluster may lack, in " + strings.Join(paths, " and "),
		fmt.Sprintf("%s. With %d such folders, the node does not join again after its next stop", wayOn, MaxKept)
}

const wayOn = `if jobs are missing, "pogod cluster recover --data FOLDER" makes a node of a copy, to read them from. ` +
	`Otherwise delete the folder`

// folder is a copy and its place.
type folder struct {
	*raftfsm.Copy
	path string
}

// isIn reports whether another of the copies has that verdict on c.
func (c folder) isIn(all []folder, verdict raftfsm.Verdict) bool {
	return slices.ContainsFunc(without(all, c), func(other folder) bool {
		return other.Judge(c.Copy) == verdict && identity.SameCluster(c.path, other.path)
	})
}

func without(all []folder, c folder) []folder {
	return slices.DeleteFunc(slices.Clone(all), func(other folder) bool { return other == c })
}

// readAll returns the copies that may still be proved, the oldest first.
func (k *Keeper) readAll() (all []folder) {
	for _, path := range identity.Copies(k.dir) {
		if isKept(path) {
			continue
		}
		c, node := folder{path: path}, ""
		err := within(path, func(dir *datadir.Dir) (err error) {
			node = dir.NodeID()
			c.Copy, err = raftfsm.ReadCopy(dir)
			return err
		})
		if err != nil {
			k.log.Warn("an old copy of the data cannot be read, and is kept", "copy", path, "error", err)
			continue
		}
		if compare.Find(c.Comparison(), node).Disputed { // a proof is about its entries, and not about its state
			k.keep(path)
			continue
		}
		all = append(all, c)
	}
	slices.SortStableFunc(all, func(a, b folder) int { return cmp.Compare(a.Index(), b.Index()) })
	return all
}

// keep marks a copy, so that it is not judged again, and so that a recovery knows that the cluster runs on.
func (k *Keeper) keep(path string) {
	if err := within(path, (*datadir.Dir).RefuseOvertaken); err != nil {
		k.log.Warn("an old copy of the data was not marked as kept", "copy", path, "error", err)
	}
}

// keepInstead keeps an unproved copy in the place of the earlier one.
func (k *Keeper) keepInstead(path string) {
	for _, earlier := range identity.Copies(k.dir) {
		_, err := os.Stat(filepath.Join(earlier, unprovedFile))
		if err == nil && isKept(earlier) && identity.SameCluster(earlier, path) {
			k.delete(earlier, superseded)
		}
	}
	if err := datadir.WriteFile(filepath.Join(path, unprovedFile), nil); err != nil {
		k.log.Warn("an old copy of the data was not marked as unproved", "copy", path, "error", err)
	}
	k.keep(path)
}

func isKept(path string) bool { return errors.Is(datadir.Refused(path), datadir.ErrOvertaken) }

// Why a copy is deleted.
const (
	proved     = "nothing is only there"
	superseded = "no proof is possible, nothing speaks against it, and a newer one is kept"
)

func (k *Keeper) delete(path, why string) {
	deleting := k.dir.File(deletingFile)
	err := os.RemoveAll(deleting)
	if err == nil {
		err = os.Rename(path, deleting)
	}
	if err == nil {
		err = datadir.SyncDir(k.dir.Path)
	}
	if err == nil {
		err = os.RemoveAll(deleting)
	}
	if err != nil {
		k.log.Warn("an old copy of the data was not deleted", "copy", path, "error", err)
		return
	}
	k.log.Info("an old copy of the data was deleted, because "+why, "copy", path)
}

// within locks a copy while use runs.
func within(path string, use func(*datadir.Dir) error) error {
	dir, err := datadir.Open(path)
	if err != nil {
		return err
	}
	return errors.Join(use(dir), dir.Close())
}
