package migrate

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"

	"pogod/internal/datadir"
	"pogod/raftfsm"
)

// The folders of a data directory.
const (
	// Kept holds the old files after a migration.
	Kept = "format-1"

	building = "migrating"       // the new files, while they are made
	verified = "migrating.ready" // the new files, until they are in place
	leaving  = "migrating.old"   // the old files, until all of them are there
	logName  = "log"
)

func exists(path string) bool {
	_, err := os.Lstat(path)
	return !errors.Is(err, fs.ErrNotExist)
}

// move renames durably.
func move(from, to string) error {
	if err := os.Rename(from, to); err != nil {
		return err
	}
	return errors.Join(datadir.SyncDir(filepath.Dir(to)), datadir.SyncDir(filepath.Dir(from)))
}

// ownedByThisUser keeps root from making files that the node's user cannot open.
func ownedByThisUser(path string) error {
	var st syscall.Stat_t
	if syscall.Stat(path, &st) == nil && os.Geteuid() == 0 && st.Uid != 0 {
		return fmt.Errorf("nothing was changed: %s belongs to user %d, who could not open what root makes; "+
			"run this as the node's user", path, st.Uid)
	}
	return nil
}

// replace lets build make new files in a folder, and then puts them in the place of the old ones.
func (m *Migration) replace(build func(work string) error) error {
	dir, work := m.dir, m.dir.File(building)
	if err := ownedByThisUser(raftfsm.DataFile(dir.Path)); err != nil {
		return err
	}

	err := os.Mkdir(work, 0o700)
	if err == nil {
		err = build(work)
	}
	if err == nil {
		err = errors.Join(m.Close(), datadir.SyncDir(work),
			os.MkdirAll(dir.File(logName), 0o700), // a node that was restored and never started has none
			os.Mkdir(dir.File(leaving), 0o700), datadir.SyncDir(dir.Path))
	}
	if err == nil {
		err = move(dir.File(logName), filepath.Join(dir.File(leaving), logName)) // this decides
	}
	return errors.Join(err, resume(dir))
}

// Unfinished reports whether a migration was interrupted after its decisive step, so that Open would move files.
func Unfinished(path string) bool {
	return exists(filepath.Join(path, leaving, logName)) || exists(filepath.Join(path, verified))
}

// resume finishes a migration that is past its decisive step, and drops one that is not. It may be killed too.
func resume(dir *datadir.Dir) error {
	if exists(dir.File(building)) {
		if !exists(filepath.Join(dir.File(leaving), logName)) {
			return errors.Join(os.RemoveAll(dir.File(leaving)), os.RemoveAll(dir.File(building)))
		}
		if err := moveOldOut(dir); err != nil {
			return err
		}
	}

	if !exists(dir.File(verified)) {
		return nil
	}
	return moveNewIn(dir)
}

func moveOldOut(dir *datadir.Dir) error {
	for _, name := range append(raftfsm.Files(dir.Path), choiceFile) {
		from, to := dir.File(name), filepath.Join(dir.File(leaving), name)
		var err error
		switch {
		case exists(to), name == choiceFile:
			err = os.RemoveAll(from) // an earlier pogod has made it anew in a start that failed, or it is outdated
		case exists(from):
			err = move(from, to)
		}
		if err != nil {
			return err
		}
	}
	return move(dir.File(building), dir.File(verified))
}

func moveNewIn(dir *datadir.Dir) error {
	if exists(dir.File(leaving)) {
		if err := keep(dir); err != nil {
			return err
		}
	}

	// The log comes last: no pogod starts without it.
	for _, name := range []string{choiceFile, "state.db", "snapshot.json", logName} {
		if from := filepath.Join(dir.File(verified), name); exists(from) {
			if err := errors.Join(os.RemoveAll(dir.File(name)), move(from, dir.File(name))); err != nil {
				return err
			}
		}
	}
	return errors.Join(os.Remove(dir.File(verified)), datadir.SyncDir(dir.Path))
}

// keep gives the folder of the old files its final name. What an earlier migration has left there gets a number.
func keep(dir *datadir.Dir) error {
	to := dir.File(Kept)
	_ = os.Remove(to) // only if it is empty
	for n := 1; exists(to); n++ {
		if aside := fmt.Sprintf("%s.%d", to, n); !exists(aside) {
			if err := move(to, aside); err != nil {
				return err
			}
		}
	}
	return move(dir.File(leaving), to)
}
