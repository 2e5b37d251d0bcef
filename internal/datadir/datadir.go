// Package datadir manages a node's data directory: its lock, and the identity of the node.
package datadir

import (
	"crypto/rand"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"

	"golang.org/x/sys/unix"

	"pogod/internal/private"
)

// ErrInUse is returned when another process holds the directory.
var ErrInUse = errors.New("the data directory is in use")

// whatToDo ends the message about a directory that this user cannot use.
const whatToDo = "it must be a directory that this user may write to: " +
	"change its permissions, or choose another directory with --data or [node] data_dir"

// unnamed is the advice for a damaged node.json, which leaves the node without its id.
const unnamed = `it holds the node's id. Keep the directory. ` +
	`A member of a cluster must rejoin as a new node, with "pogod cluster join" and another directory. ` +
	`A single node starts when the file contains {"id":"ID","openings":1000000000000} again, ` +
	`with the ID from snapshot.json or from a backup of the node`

// Dir is a locked data directory.
type Dir struct {
	Path string
	// WasOpen says that the directory had been opened to other users, and that Open has closed it again.
	WasOpen bool

	lock    *os.File
	writing sync.Mutex // held while node.json is written; readers of id do not wait for the disk
	id      atomic.Pointer[identity]
}

// identity is the content of node.json.
type identity struct {
	ID        string `json:"id"`                // the node's id: random and permanent
	Openings  uint64 `json:"openings"`          // the greatest number so far, of a session or announced
	Announced uint64 `json:"announced"`         // the opening that peers compare; never 0
	Log       string `json:"log,omitempty"`     // id of the log that is here; "" before the first start
	Refused   reason `json:"refused,omitempty"` // why the directory must not be used in its cluster; "": it may be used
	File      file   `json:"file"`              // node.json itself, when it was written
	Private   bool   `json:"private,omitempty"` // only its owner could enter the directory, and so it is to stay
}

// Open creates the directory with mode 0700 if it is missing, and locks it until Close. It reads
// the node's identity, or creates a new one. It fails with ErrInUse, which names the process that
// holds the lock.
func Open(path string) (*Dir, error) {
	path, err := filepath.Abs(path)
	if err != nil {
		return nil, err
	}
	if err := os.MkdirAll(path, 0o700); err != nil {
		return nil, fmt.Errorf("make the data directory: %w; %s", err, whatToDo)
	}

	lock, err := os.OpenFile(filepath.Join(path, "lock"), os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return nil, fmt.Errorf("lock the data directory: %w; %s", err, whatToDo)
	}
	if err := unix.Flock(int(lock.Fd()), unix.LOCK_EX|unix.LOCK_NB); err != nil {
		holder, _ := os.ReadFile(lock.Name())
		_ = lock.Close()
		if errors.Is(err, unix.EWOULDBLOCK) {
			return nil, fmt.Errorf("%w: %s belongs to the running pogod with process id %s; stop that process first. "+
				"A second node needs a data directory of its own: --data",
				ErrInUse, path, strings.TrimSpace(string(holder)))
		}
		return nil, fmt.Errorf("lock the data directory %s: %w", path, err)
	}

	d := &Dir{Path: path, lock: lock}
	if err := d.load(); err != nil {
		return nil, errors.Join(err, d.Close())
	}
	return d, nil
}

// load writes the process id into the lock file, and reads or creates the node's identity.
func (d *Dir) load() error {
	emptied := d.lock.Truncate(0)
	_, err := fmt.Fprintln(d.lock, os.Getpid())
	if err := errors.Join(emptied, err); err != nil {
		return fmt.Errorf("write the lock: %w", err)
	}

	id, err := read(d.Path)
	id.Private = d.keepPrivate(id.Private) // the next change stores it
	d.id.Store(&id)
	if errors.Is(err, os.ErrNotExist) {
		return d.Renew()
	}
	return err
}

// keepPrivate closes the directory if it was private before, and reports whether it is to stay so. One that was always
// open may hold the files of others, and is left alone.
func (d *Dir) keepPrivate(was bool) bool {
	info, err := os.Stat(d.Path)
	switch {
	case err != nil: // reading the identity reports it
	case private.IsClosed(info):
		return true
	case was:
		d.WasOpen = private.Close(d.Path) == nil // otherwise doctor warns
	}
	return was
}

// CloseAgain undoes a "chmod -R" that has opened a private directory to other users, and reports whether it did.
func (d *Dir) CloseAgain() bool {
	info, err := os.Stat(d.Path)
	return err == nil && d.id.Load().Private && !private.IsClosed(info) && private.Close(d.Path) == nil
}

// read reads node.json, and detects whether it is a copy.
func read(path string) (id identity, err error) {
	path = filepath.Join(path, nodeFile)
	f, err := os.Open(path) // a running node replaces it periodically
	if err != nil {
		return id, fmt.Errorf("read the node's identity: %w", err)
	}
	defer func() { _ = f.Close() }() // nothing is written
	b, err := io.ReadAll(f)
	if err != nil {
		return id, fmt.Errorf("read the node's identity: %w", err)
	}

	if err := json.Unmarshal(b, &id); err != nil || id.ID == "" {
		return id, fmt.Errorf("%s is damaged: %s", path, unnamed)
	}
	if id.Announced == 0 { // an earlier pogod wrote the file, and may have announced any number so far
		id.Announced = max(id.Openings, 1)
	}
	if id.Refused == "" && identify(f).another(id.File) {
		id.Refused = copied
	}
	return id, nil
}

// change rewrites node.json. The Dir keeps its old values until the write has succeeded.
func (d *Dir) change(f func(id *identity)) error {
	d.writing.Lock()
	defer d.writing.Unlock()
	id := *d.id.Load()
	f(&id)

	err := replace(d.File(nodeFile), func(f *os.File) error {
		id.File = identify(f)
		return json.NewEncoder(f).Encode(id)
	})
	if err != nil {
		return fmt.Errorf("write the node's identity: %w", err)
	}

	d.id.Store(&id)
	return nil
}

// File returns the path of a file in the directory.
func (d *Dir) File(name string) string { return filepath.Join(d.Path, name) }

// NodeID returns the node's id: 16 hexadecimal digits, made once.
func (d *Dir) NodeID() string { return d.id.Load().ID }

// Renew gives the directory a new identity, with a new node id.
func (d *Dir) Renew() error {
	return d.change(func(id *identity) { *id = identity{ID: NewID(), Announced: 1, Private: id.Private} })
}

// NewID returns 16 random hexadecimal digits.
func NewID() string {
	raw := make([]byte, 8)
	_, _ = rand.Read(raw) // never fails
	return hex.EncodeToString(raw)
}

// NextOpening returns a number that is greater than any it returned before, in this process or an
// earlier one. A node takes one for each session. It does not change what the node announces.
func (d *Dir) NextOpening() (next uint64, err error) {
	err = d.change(func(id *identity) {
		id.Openings++
		next = id.Openings
	})
	return next, err
}

// Announce returns the opening that the node tells its peers. An older copy of a directory has a
// lower one. It rewrites node.json first: the last process may have died before the number was durable.
func (d *Dir) Announce() (uint64, error) { return d.announce(0) }

// AnnounceNext raises that opening, and returns it. Call it only after a peer has accepted the
// present one. Otherwise an older copy could reach the number that the peers know.
func (d *Dir) AnnounceNext() (uint64, error) { return d.announce(1) }

func (d *Dir) announce(step uint64) (opening uint64, err error) {
	err = d.change(func(id *identity) {
		opening = id.Announced + step
		id.raise(opening)
	})
	return opening, err
}

// raise lifts the announced opening. Openings follows, because an earlier pogod announces that.
func (id *identity) raise(opening uint64) {
	id.Announced = max(id.Announced, opening)
	id.Openings = max(id.Openings, id.Announced)
}

// LogID returns what SetLogID was given, "" before that.
func (d *Dir) LogID() string { return d.id.Load().Log }

// SetLogID keeps the id of the log that belongs to this node's id.
func (d *Dir) SetLogID(log string) error { return d.change(func(id *identity) { id.Log = log }) }

// Close releases the lock on the directory.
func (d *Dir) Close() error { return errors.Join(returnToOwner(d.Path), d.lock.Close()) }

// EndFile is the file in a data directory that says why its node last failed to start or had to
// stop: a line with the time, and the reason. It does not exist after a successful start.
const EndFile = "ended"

// WriteFile replaces the file at path, with mode 0600. After a crash or a power loss, the file has
// either all of the old content or all of the new.
func WriteFile(path string, content []byte) error {
	return WriteFrom(path, func(w io.Writer) error {
		_, err := w.Write(content)
		return err
	})
}

// WriteFrom is WriteFile for content that is too large to be kept in memory.
func WriteFrom(path string, write func(w io.Writer) error) error {
	return replace(path, func(f *os.File) error { return write(f) })
}

// replace is WriteFile for content that depends on the file that it is written to.
func replace(path string, write func(f *os.File) error) error {
	tmp := path + ".tmp"
	f, err := os.OpenFile(tmp, os.O_CREATE|os.O_WRONLY|os.O_TRUNC, 0o600)
	if err != nil {
		return err
	}
	if err = errors.Join(write(f), f.Sync(), f.Close()); err != nil {
		_ = os.Remove(tmp) // it may be what has filled the disk
		return err
	}

	if err := os.Rename(tmp, path); err != nil {
		return err
	}
	return SyncDir(filepath.Dir(path))
}

// SyncDir makes the names in a directory durable.
func SyncDir(path string) error {
	d, err := os.Open(path)
	if err != nil {
		return err
	}
	return errors.Join(d.Sync(), d.Close())
}
