package feeder

import (
	"os"
	"path/filepath"
	"strings"
	"time"

	"golang.org/x/sys/unix"

	"pogod/workers/tray"
)

// Dir has the notes. A file there outlives its feeder, but never a reboot, so it cannot come back in an older version.
const Dir = "/dev/shm"

const (
	filePrefix = "pogod-tray-"
	// keptFor is how long the notes of a dead feeder wait for a successor that serves its cluster.
	keptFor = 24 * time.Hour
)

// Abandoned is what the notes of a process say, after it has died with its feeder.
type Abandoned struct {
	tray.Notes
	Path string
	Age  time.Duration
}

// FindAbandoned returns the notes that this user's feeders have left, for any cluster, except those at some paths.
func FindAbandoned(dir string, except map[string]bool) (all []Abandoned) {
	paths, _ := filepath.Glob(filepath.Join(dir, filePrefix+"*")) // the pattern is valid
	for _, path := range paths {
		if except[path] {
			continue
		}
		if a, ok := readAbandoned(path); ok && a.Age >= keptFor {
			_ = os.Remove(path) // otherwise it is found again
		} else if ok {
			all = append(all, a)
		}
	}
	return all
}

// RemoveIfOf leaves notes that may be of another cluster, for a feeder of that.
func (a Abandoned) RemoveIfOf(cluster string) {
	if strings.HasPrefix(filepath.Base(a.Path), filePrefix+cluster+"-") {
		_ = os.Remove(a.Path) // otherwise they go after a day
	}
}

// readAbandoned is not ok for a file that is in use, or that another user could have written.
func readAbandoned(path string) (a Abandoned, ok bool) {
	file, err := os.OpenFile(path, os.O_RDONLY|unix.O_NOFOLLOW|unix.O_NONBLOCK, 0)
	if err != nil {
		return a, false
	}
	defer func() { _ = file.Close() }() // it was only read

	var stat unix.Stat_t // after the lock, because its feeder may have removed it meanwhile
	if unix.Flock(int(file.Fd()), unix.LOCK_EX|unix.LOCK_NB) != nil || unix.Fstat(int(file.Fd()), &stat) != nil ||
		stat.Nlink == 0 || stat.Mode&unix.S_IFMT != unix.S_IFREG || int(stat.Uid) != os.Geteuid() {
		return a, false
	}

	notes, err := tray.Read(file)
	return Abandoned{notes, path, time.Since(time.Unix(stat.Mtim.Unix()))}, err == nil
}
