package datacmd

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"time"

	"golang.org/x/sys/unix"
)

// series is the backups of one node in a directory. The directory may hold those of other nodes too. They are never
// touched: a node that has lost its data has a new id, so its empty backups cannot push out the good ones.
type series struct {
	dir  string
	node string
	lock *os.File
}

const (
	backupSuffix = ".backup"
	timeInName   = "20060102T150405Z"
)

var nodeID = regexp.MustCompile(`^[0-9A-Za-z_-]{1,64}$`)

// openSeries makes the directory if it is missing, and locks it.
func openSeries(dir, node string) (*series, error) {
	if !nodeID.MatchString(node) {
		return nil, fmt.Errorf("the node's id %.70q cannot be part of a file's name", node)
	}
	dir, err := filepath.Abs(dir)
	if err != nil {
		return nil, err
	}
	if err := makeDirectory(dir); err != nil {
		return nil, fmt.Errorf("%w: name a directory that this user may write to with --dir", err)
	}

	lock, err := os.OpenFile(dir, os.O_RDONLY|unix.O_DIRECTORY, 0)
	if err != nil {
		return nil, err
	}
	// Some network file systems have no locks, so only this error counts.
	if errors.Is(unix.Flock(int(lock.Fd()), unix.LOCK_EX|unix.LOCK_NB), unix.EWOULDBLOCK) {
		_ = lock.Close() // only read
		return nil, fmt.Errorf("another backup is being written to %s: try again when it is done", dir)
	}
	return &series{dir: dir, node: node, lock: lock}, nil
}

// makeDirectory keeps a new directory out of git, because it may be inside an application.
func makeDirectory(dir string) error {
	if _, err := os.Stat(dir); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(dir, ".gitignore"), []byte("*\n"), 0o600)
}

func (s *series) close() { _ = s.lock.Close() } // only read

// pathAt is that of a backup of that time. The time comes first, so that the backups of all nodes sort by it.
func (s *series) pathAt(t time.Time) string {
	return filepath.Join(s.dir, "pogod-"+t.UTC().Format(timeInName)+"-"+s.node+backupSuffix)
}

// uncopiedPath is that of the last backup that could not be copied away. There is only one, so that a command that
// fails for weeks does not fill the disk.
func (s *series) uncopiedPath() string {
	return filepath.Join(s.dir, "not-copied-"+s.node+backupSuffix)
}

// begin returns the file into which a backup is written. It replaces what a killed run has left.
func (s *series) begin() (*os.File, error) {
	path := filepath.Join(s.dir, ".partial-"+s.node)
	if err := removeIfThere(path); err != nil {
		return nil, err
	}
	return os.OpenFile(path, os.O_RDWR|os.O_CREATE|os.O_EXCL, 0o600)
}

// prune deletes the oldest backups until keep are left, or none if keep is 0. newest stays even if the clock was set
// back, and so counts as one of them.
func (s *series) prune(newest string, keep int) (deleted []string, err error) {
	if err := removeIfThere(s.uncopiedPath()); err != nil || keep == 0 {
		return nil, err
	}
	entries, err := os.ReadDir(s.dir) // sorted by name
	if err != nil {
		return nil, err
	}

	own := regexp.MustCompile(`^pogod-\d{8}T\d{6}Z-` + regexp.QuoteMeta(s.node+backupSuffix) + `$`)
	older := slices.DeleteFunc(entries, func(e fs.DirEntry) bool {
		return !own.MatchString(e.Name()) || !e.Type().IsRegular() || e.Name() == filepath.Base(newest)
	})
	for _, e := range older[:max(len(older)-(keep-1), 0)] {
		path := filepath.Join(s.dir, e.Name())
		if err := removeGently(path); err != nil {
			return deleted, err
		}
		deleted = append(deleted, path)
	}
	return deleted, nil
}

func removeIfThere(path string) error {
	if err := os.Remove(path); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}
