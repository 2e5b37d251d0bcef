package tray

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"

	"golang.org/x/sys/unix"
)

// Dir has the notes. A file there outlives its feeder, but never a reboot, so it cannot come back in an older version.
const Dir = "/dev/shm"

const (
	filePrefix = "pogod-tray-"
	// notesBytes is the size from which a tray closes, so that its notes can be emptied. That takes 5,000 jobs.
	notesBytes = 256 << 10
	// keptFor is how long the notes of a dead feeder wait for a successor that serves its cluster.
	keptFor = 24 * time.Hour
)

// The first letter of a note.
const (
	noteBegun = 'B'
	noteDone  = 'D'
)

// notes is the file of one process. Its first line is the name of that process. It is locked for as long as the feeder
// or any of its processes has it open.
type notes struct {
	*os.File
	start, read int64
	buffer      []byte
}

func createNotes(dir, cluster, process string) (*notes, error) {
	file, err := os.CreateTemp(dir, filePrefix+cluster+"-")
	if err != nil {
		return nil, err
	}

	n := &notes{File: file, start: int64(len(process) + 1)}
	n.read = n.start
	_, errFlags := unix.FcntlInt(file.Fd(), unix.F_SETFL, unix.O_APPEND)
	if err = errors.Join(errFlags, unix.Flock(int(file.Fd()), unix.LOCK_EX)); err == nil {
		_, err = fmt.Fprintln(file, process)
	}
	if err != nil {
		n.remove()
		return nil, err
	}
	return n, nil
}

// readNew calls f for each whole line that has come since the last call.
func (n *notes) readNew(f func(kind byte, id string)) error {
	if n.buffer == nil {
		n.buffer = make([]byte, 16<<10)
	}
	for {
		size, err := n.ReadAt(n.buffer, n.read)
		whole := n.buffer[:bytes.LastIndexByte(n.buffer[:size], '\n')+1]
		for line := range bytes.Lines(whole) {
			_, id, _ := bytes.Cut(line[:len(line)-1], []byte(" "))
			f(line[0], string(id))
		}
		n.read += int64(len(whole))

		switch {
		case errors.Is(err, io.EOF):
			return nil
		case err != nil:
			return err
		case len(whole) == 0:
			return errors.New("the notes of a tray have a line that is no note")
		}
	}
}

func (n *notes) isFull() bool { return n.read >= notesBytes }

// empty must be called only while the process notes nothing.
func (n *notes) empty() error {
	err := n.Truncate(n.start)
	if err == nil {
		n.read = n.start
	}
	return err
}

func (n *notes) remove() {
	_ = os.Remove(n.Name()) // a later feeder removes what is left
	_ = n.Close()
}

// Abandoned is what the notes of a process say, after it has died with its feeder.
type Abandoned struct {
	Process     string
	Begun, Done map[string]bool // by the id of a delivery
	Age         time.Duration

	path string
}

// FindAbandoned returns the notes that this user's feeders have left, for any cluster.
func FindAbandoned(dir string) (all []Abandoned) {
	paths, _ := filepath.Glob(filepath.Join(dir, filePrefix+"*")) // the pattern is valid
	for _, path := range paths {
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
	if strings.HasPrefix(filepath.Base(a.path), filePrefix+cluster+"-") {
		_ = os.Remove(a.path) // otherwise they go after a day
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

	age := time.Since(time.Unix(stat.Mtim.Unix()))
	a = Abandoned{Begun: map[string]bool{}, Done: map[string]bool{}, Age: age, path: path}
	n := notes{File: file, buffer: make([]byte, 16<<10)}
	size, _ := file.ReadAt(n.buffer, 0) // without a first line it names no process
	if name, _, isWhole := bytes.Cut(n.buffer[:size], []byte("\n")); isWhole {
		a.Process, n.read = string(name), int64(len(name)+1)
	}

	err = n.readNew(func(kind byte, id string) { a.Begun[id], a.Done[id] = true, kind == noteDone })
	return a, err == nil
}
