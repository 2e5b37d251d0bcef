package identity

import (
	"errors"
	"os"

	"pogod/internal/datadir"
)

// Refound replaces the node's cluster with a new one, in which this node is the first member. The
// old folder is kept as cluster.replaced. This node and the old members can no longer reach each
// other. undo restores the old cluster. It fails with ErrNone.
func Refound(dir *datadir.Dir) (i *Identity, undo func() error, err error) {
	if !Exists(dir) {
		return nil, nil, ErrNone
	}
	now, old := dir.File(folder), dir.File(folder+".replaced")
	undo = func() error { return errors.Join(os.RemoveAll(now), os.Rename(old, now), datadir.SyncDir(dir.Path)) }
	if err := errors.Join(os.RemoveAll(old), os.Rename(now, old)); err != nil {
		return nil, nil, err
	}
	if i, err = Init(dir); err != nil {
		return nil, nil, errors.Join(err, undo())
	}
	return i, undo, nil
}
