package raftfsm

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"pogod/internal/datadir"
)

// A data file that is replaced while the states differ may be the only one with some accepted jobs. So it is kept in a
// folder of its own, and only an operator deletes that.

const (
	keptFiles = "differed-*" // the folders
	maxKept   = 3            // a node with so many takes no file for which it would have to keep one more
)

// KeptFiles returns the folders with the data files that were kept, the oldest first.
func (g *Group) KeptFiles() []string { return keptIn(g.cfg.Dir.Path) }

func keptIn(dir string) (paths []string) {
	entries, _ := os.ReadDir(dir) // what cannot be read is left alone
	for _, e := range entries {
		if kept, _ := filepath.Match(keptFiles, e.Name()); kept && e.IsDir() { // the pattern is valid
			paths = append(paths, filepath.Join(dir, e.Name()))
		}
	}
	return paths
}

// keptFolder names the folder for a file that is given up at that time and entry.
func keptFolder(now time.Time, entry uint64) string {
	return strings.Replace(keptFiles, "*", fmt.Sprint(now.UTC().Format("20060102-150405-"), entry), 1)
}

// checkRoomToKeep fails if a data directory has too many kept files for that folder.
func checkRoomToKeep(dir, folder string) error {
	kept := keptIn(dir)
	if len(kept) < maxKept || slices.Contains(kept, filepath.Join(dir, folder)) {
		return nil
	}
	return fmt.Errorf("this node keeps at most %d data files that have differed, and waits until you move or delete "+
		"one of %s", maxKept, strings.Join(kept, ", "))
}

// keepDataFile moves the data file of a directory into that folder of it. It may be repeated after a crash.
func keepDataFile(dir, folder string) error {
	from, to := filepath.Join(dir, stateFile), filepath.Join(dir, folder, stateFile)
	if _, err := os.Lstat(from); errors.Is(err, os.ErrNotExist) {
		return nil
	}
	if _, err := os.Lstat(to); err == nil { // a repair of release 0.4 gives the file this second name at its beginning
		return nil
	}

	if err := os.MkdirAll(filepath.Dir(to), 0o700); err != nil {
		return err
	}
	if err := datadir.SyncDir(dir); err != nil {
		return err
	}
	return replace(from, to)
}
