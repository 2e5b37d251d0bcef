// Package programs keeps the programs that a node started with, so that it keeps serving while an upgrade
// replaces or removes them on the disk.
//
// The node holds each file open. As long as the file is at its path, it is started by that path. Afterwards it is
// started through /proc, by the descriptor. Children inherit none of the descriptors.
//
// A descriptor does not protect a file that is overwritten in place, as cp does it. Linux refuses that for a program
// that runs, but not for pogo.so.
package programs

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"golang.org/x/sys/unix"

	"pogod/internal/timerslack"
)

// File is one program, or the extension.
type File struct {
	Path string // where it was found; "": the node has none
	FD   int    // 0: it is not held
}

// Set is the programs of a node. The zero value holds nothing.
type Set struct {
	Pogod     File
	Host      File   // pogod-host
	Extension File   // pogo.so
	PHP       File   // the php command; not held if it belongs to the system, which upgrades it with its libraries
	Launcher  string // pogod-php; "": there is none
	StartedAs string // the path that pogod was started by, with its symbolic links
}

// lowestFD is above the descriptors that a child is given. Those are put in place before its program is opened.
const lowestFD = 8

// Hold opens the files at the paths of s, and the program of this process. They stay open until the process ends.
func (s *Set) Hold() (err error) {
	if s.Pogod.Path, err = os.Executable(); err != nil {
		return err
	}
	if s.Pogod.FD, err = hold("/proc/self/exe"); err != nil {
		return err
	}

	s.StartedAs = s.Pogod.Path
	found, _ := exec.LookPath(os.Args[0]) // the name is the caller's choice, so it is checked
	if path, err := filepath.Abs(found); err == nil && s.Pogod.isAt(path) {
		s.StartedAs = path
	}

	// Through the same links, PHP_BINARY still exists when they lead to a new release and the old one is removed.
	if linked := filepath.Join(filepath.Dir(s.StartedAs), filepath.Base(s.Launcher)); s.launches(linked) {
		s.Launcher = linked
	}

	files := []*File{&s.Host, &s.Extension}
	if filepath.Dir(s.PHP.Path) == filepath.Join(filepath.Dir(s.Pogod.Path), "lib") {
		files = append(files, &s.PHP)
	}
	for _, f := range files {
		if f.Path == "" {
			continue
		}
		if f.FD, err = hold(f.Path); err != nil {
			return err
		}
	}
	return nil
}

// launches reports whether path is the launcher, and has this pogod beside it.
func (s *Set) launches(path string) bool {
	resolved, err := filepath.EvalSymlinks(path)
	return err == nil && resolved == s.Launcher && s.Pogod.isAt(filepath.Join(filepath.Dir(path), "pogod"))
}

func hold(path string) (int, error) {
	fd, err := unix.Open(path, unix.O_PATH|unix.O_CLOEXEC, 0) // which needs no right to read
	if err != nil {
		return 0, fmt.Errorf("open %s: %w", path, err)
	}
	defer func() { _ = unix.Close(fd) }() // nothing was written
	return unix.FcntlInt(uintptr(fd), unix.F_DUPFD_CLOEXEC, lowestFD)
}

// held returns the files that are open.
func (s *Set) held() []File {
	return slices.DeleteFunc([]File{s.Pogod, s.Host, s.Extension, s.PHP}, func(f File) bool { return f.FD == 0 })
}

// isAt reports whether path leads to the held file.
func (f File) isAt(path string) bool {
	var held, found unix.Stat_t
	return unix.Fstat(f.FD, &held) == nil && unix.Stat(path, &found) == nil &&
		held.Dev == found.Dev && held.Ino == found.Ino
}

// Locate returns the path by which this process starts the program that was at path.
func (s *Set) Locate(path string) string {
	for _, f := range s.held() {
		if f.Path == path && !f.isAt(path) {
			return fmt.Sprintf("/proc/self/fd/%d", f.FD)
		}
	}
	return path
}

// Replaced returns the paths at which a new start would find another file, or none.
func (s *Set) Replaced() (paths []string) {
	for _, f := range s.held() {
		if f == s.Pogod {
			f.Path = s.StartedAs
		}
		if !f.isAt(f.Path) {
			paths = append(paths, f.Path)
		}
	}
	return paths
}

// inheritEnv holds the Set, as JSON, for the process that Restart starts.
const inheritEnv = "POGOD_PROGRAMS"

// Restart replaces this process by the same pogod, with the same arguments and this environment. The new one gets the
// set from Inherited. It returns only on failure, and the process must exit then.
func (s *Set) Restart(env []string) error {
	text, err := json.Marshal(s)
	if err != nil {
		return err
	}

	syscall.ForkLock.RLock() // no child may inherit the descriptors
	defer syscall.ForkLock.RUnlock()
	for _, f := range s.held() {
		if _, err := unix.FcntlInt(uintptr(f.FD), unix.F_SETFD, 0); err != nil {
			return fmt.Errorf("pass on %s: %w", f.Path, err)
		}
	}
	env = append(env, inheritEnv+"="+string(text))
	return timerslack.Usual(func() error { return syscall.Exec(s.Locate(s.Pogod.Path), os.Args, env) })
}

// Inherited returns the set of the process that this one has replaced, if Restart started it. Call it before any child
// is started.
func Inherited() (s Set, ok bool) {
	text := os.Getenv(inheritEnv)
	_ = os.Unsetenv(inheritEnv) // it never fails on Linux
	if json.Unmarshal([]byte(text), &s) != nil {
		return Set{}, false
	}

	for _, f := range s.held() {
		unix.CloseOnExec(f.FD)
	}
	return s, true
}

// RestoreName gives this process its usual name in ps and top. Linux names one that was started by a descriptor after
// the descriptor's number.
func RestoreName() {
	name, err := os.ReadFile("/proc/self/comm")
	if err != nil || strings.Trim(string(name), "0123456789\n") != "" {
		return
	}

	threads, _ := filepath.Glob("/proc/self/task/*/comm") // the pattern is valid
	for _, comm := range threads {
		_ = os.WriteFile(comm, []byte(filepath.Base(os.Args[0])), 0) // the name is only for show
	}
}
