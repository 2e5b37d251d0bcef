package datadir

import (
	"errors"
	"fmt"
	"os"

	"golang.org/x/sys/unix"
)

// ErrOlder is returned when a data directory may be an older copy of the node's. The node would
// forget what it has accepted since, and whom it voted for.
var ErrOlder = errors.New("this may be an older copy of the node's data directory")

// ErrCopied is an ErrOlder for a directory that is a copy. It may be the node's newest data, moved
// to another disk. Only the person who moved it knows.
var ErrCopied = errors.New("node.json is not the file that the node wrote last, but a copy")

// ErrCloned is an ErrOlder for a directory that was started while its original was running.
var ErrCloned = errors.New("another running node has the same id, so this directory is a clone of its disk")

// ErrOvertaken is returned when the other members have lost entries that this data directory has.
var ErrOvertaken = errors.New("the other members have continued without jobs that this node has")

// Advised is an error whose message tells the operator of a stopped node what to do. A node that helps itself
// shows only the cause.
type Advised struct {
	Cause error // ErrOlder, ErrCloned or ErrOvertaken
	Err   error // all that Cause says, and the advice
}

func (a *Advised) Error() string { return a.Err.Error() }
func (a *Advised) Unwrap() error { return a.Err }

// reason says why a member's directory is refused.
type reason string

const (
	copied    reason = "copied"     // ErrCopied
	cloned    reason = "cloned"     // ErrCloned
	seen      reason = "seen later" // ErrOlder, for certain
	overtaken reason = "overtaken"  // ErrOvertaken
)

// nodeFile holds the identity of the directory's node.
const nodeFile = "node.json"

// file distinguishes a file from its copies, by inode and birth time. A rename changes neither.
// Both are 0 if the file system keeps no birth times.
type file struct {
	Inode uint64 `json:"inode"`
	Born  int64  `json:"born"` // Unix time in nanoseconds
}

func identify(f *os.File) file {
	var st unix.Statx_t
	const want = unix.STATX_INO | unix.STATX_BTIME
	if err := unix.Statx(int(f.Fd()), "", unix.AT_EMPTY_PATH, want, &st); err != nil || st.Mask&want != want {
		return file{}
	}
	return file{st.Ino, st.Btime.Sec*1e9 + int64(st.Btime.Nsec)}
}

// another reports whether f is surely not the file that was written.
func (f file) another(written file) bool {
	return f != file{} && written != file{} && f != written
}

// TellsCopies reports whether the file system of a directory keeps birth times. Without them, a
// copy looks the same as the directory that the node wrote.
func TellsCopies(path string) bool {
	f, err := os.Open(path)
	if err != nil {
		return false
	}
	defer func() { _ = f.Close() }() // nothing was written
	return identify(f) != file{}
}

// Refused returns why the directory at path must not be used in its cluster, or nil if it may be
// used. The error is an Advised that wraps ErrOlder or ErrOvertaken. The directory need not be
// locked.
func Refused(path string) error {
	id, err := read(path)
	if err != nil {
		return err
	}
	return id.refused(path)
}

// Refused is like the function Refused, for this directory.
func (d *Dir) Refused() error { return d.id.Load().refused(d.Path) }

func (id identity) refused(path string) error {
	cause := ErrOlder
	switch id.Refused {
	case "":
		return nil
	case cloned:
		cause = ErrCloned
	case overtaken:
		cause = ErrOvertaken
	}
	return &Advised{Cause: cause, Err: id.advice(path)}
}

// advice says why the directory at path is refused, and what to do.
func (id identity) advice(path string) error {
	const anew = "rejoin the node with another data directory: " +
		"`pogod cluster token` on another node, `pogod cluster join` here"
	const noMajority = "If no majority of the voters can start, run `pogod cluster recover` on one"
	switch id.Refused {
	case copied:
		return fmt.Errorf("%w: %w. Node %s may have accepted jobs that are not in %s, so it is not started. "+
			"If you have moved the directory here and know that it is the newest copy, "+
			"run `pogod cluster moved`. If not, keep it, and %s. %s",
			ErrOlder, ErrCopied, id.ID, path, anew, noMajority)
	case cloned:
		return fmt.Errorf("%w: %w. Node %s goes on there, and is not started from %s. Give this machine an empty data "+
			"directory and its own [node] name. With a [cluster] credential it then joins as a worker node. With the "+
			"secret it becomes one more voter, so keep their number odd", ErrOlder, ErrCloned, id.ID, path)
	case overtaken:
		return fmt.Errorf("%w: perhaps another node was restored from an older copy. "+
			"Keep %s, which may be the only copy of these jobs. "+
			"To keep them, run `pogod cluster recover`. To give them up, %s", ErrOvertaken, path, anew)
	}
	return fmt.Errorf("%w: another member has seen a later state of the node. "+
		"Node %s may have accepted jobs that are not in %s, so it is not started. "+
		"If you have the directory that it last ran with, use that. If not, keep this directory, and %s. %s",
		ErrOlder, id.ID, path, anew, noMajority)
}

// Accept clears any refusal, so that the node can use the directory again.
func (d *Dir) Accept() error {
	if d.id.Load().Refused == "" {
		return nil
	}
	return d.change(func(id *identity) { id.Refused = "" })
}

// RefuseOlder blocks the use of the directory in its cluster until Accept, because the node is
// known to have reached that opening.
func (d *Dir) RefuseOlder(opening uint64) error {
	return d.change(func(id *identity) {
		id.Refused = seen
		id.raise(opening)
	})
}

// RefuseClone blocks the use of the directory in its cluster until Accept, because its original is running.
func (d *Dir) RefuseClone() error {
	return d.change(func(id *identity) { id.Refused = cloned })
}

// RefuseOvertaken blocks the use of the directory in its cluster until Accept, because the other
// members would overwrite its data with theirs.
func (d *Dir) RefuseOvertaken() error {
	return d.change(func(id *identity) { id.Refused = overtaken })
}
