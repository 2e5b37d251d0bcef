package raftfsm

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"pogod/internal/datadir"
)

// Until a restore publishes its snapshot, the data directory looks like that of a new node. A mark tells them apart, so
// that no node starts empty after a restore that was cut off.

// restoreMarkFile is empty. It exists from before a restore reads its backup until the data file is in place.
const restoreMarkFile = "restoring"

// ErrRestoreUnfinished is returned for a data directory in which a restore has begun, and that has no data yet.
var ErrRestoreUnfinished = errors.New("a restore was cut off, or still runs")

// RestoreMark is the mark of a restore that has begun.
type RestoreMark struct {
	made []string // the file and the directories that were missing, the innermost first
}

// MarkRestore keeps nodes from starting on a vacant data directory, which need not exist, until RestoreBackup has
// filled it.
func MarkRestore(dir string) (RestoreMark, error) {
	var m RestoreMark
	file := filepath.Join(dir, restoreMarkFile)
	for path := file; isMissing(path); path = filepath.Dir(path) {
		m.made = append(m.made, path)
	}
	if !isMissing(file) {
		return m, nil
	}

	if err := os.MkdirAll(dir, 0o700); err != nil {
		return m, err
	}
	if err := os.WriteFile(file, nil, 0o600); err != nil {
		return m, err
	}
	for _, path := range m.made {
		if err := datadir.SyncDir(filepath.Dir(path)); err != nil {
			return m, err
		}
	}
	return m, nil
}

// Withdraw undoes MarkRestore. The mark of an earlier restore stays.
func (m RestoreMark) Withdraw() {
	for _, path := range m.made {
		_ = os.Remove(path) // somebody else may have put a file into the directory
	}
}

// CheckRestore fails with ErrRestoreUnfinished, and says what to do. The directory need not be locked.
func CheckRestore(dir string) error {
	file := filepath.Join(dir, restoreMarkFile)
	if !isMissing(file) && Vacant(dir) == nil {
		return fmt.Errorf(`%w, so %s has none of the backup's jobs: stop the service, and `+
			`run "pogod restore" again. To start without them, delete %s`, ErrRestoreUnfinished, dir, file)
	}
	return nil
}

// FinishRestore takes the last steps of a restore that has published its snapshot, if there is one. It fails as
// CheckRestore does.
func FinishRestore(dir *datadir.Dir) error {
	file := dir.File(restoreMarkFile)
	if isMissing(file) {
		return nil
	}
	if err := CheckRestore(dir.Path); err != nil {
		return err
	}

	s, err := openSnapshotStore(dir.Path, nil)
	if err != nil {
		return err
	}
	if err := s.swap(); err != nil {
		return err
	}
	return os.Remove(file)
}

func isMissing(path string) bool {
	_, err := os.Lstat(path)
	return errors.Is(err, os.ErrNotExist)
}
