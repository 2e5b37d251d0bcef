package raftfsm

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"

	"pogod/internal/datadir"
)

// A data file that differs from the right state is marked, and replaced at the next start.

const differsFile = "state.db.differs" // holds a differing

// differing marks a data file that is to be replaced.
type differing struct {
	Log    string   `json:"log"`    // the id of the node's log; with another one the mark does not count
	Entry  uint64   `json:"entry"`  // at which the states were compared
	Sound  []string `json:"sound"`  // the voters that had the right state there
	Folder string   `json:"folder"` // in which the file is to be kept

	Replaced bool `json:"replaced"` // release 0.4 leaves the mark after a repair, and says so here
}

func (d *differing) write(dir *datadir.Dir) error {
	mark, err := json.Marshal(d)
	if err != nil {
		return err
	}
	return datadir.WriteFile(dir.File(differsFile), append(mark, '\n'))
}

// replaceDiffering replaces the data file if it is marked. It waits until ctx ends. After a crash at any point, the
// next start does the rest.
func (f *fetcher) replaceDiffering(ctx context.Context) (replaced bool, err error) {
	path := f.cfg.Dir.File(differsFile)
	mark, err := os.ReadFile(path)
	if errors.Is(err, os.ErrNotExist) {
		return false, nil
	} else if err != nil {
		return false, err
	}

	// Without a mark that can be read, the next comparison finds the difference again.
	var d differing
	counts := json.Unmarshal(mark, &d) == nil && d.Log == f.cfg.Dir.LogID() && f.cfg.Peers != nil
	if !counts || d.Replaced || d.Entry <= f.snaps.fileOrigin().ReceivedAt {
		return false, os.Remove(path)
	}

	f.soundness.mark.Store(&d)
	defer f.soundness.mark.Store(nil)
	reason := fmt.Errorf("this node's state differed from that of the others at entry %d, so it fetches another data "+
		"file, and then keeps its own in %s", d.Entry, f.cfg.Dir.File(d.Folder))
	search := &soundSearch{fetcher: f, mark: &d}
	err = f.rebuild(ctx, reason, func() error { return search.try(ctx) })

	if errors.Is(err, errNoSoundFile) {
		f.cfg.Log.Error("the repair is called off, and this node goes on with its own data file", "reason", err)
		return false, os.Remove(path)
	}
	if err != nil {
		return false, err
	}
	return true, os.Remove(path)
}

// errNoSoundFile ends a repair that would wait for ever.
var errNoSoundFile = errors.New("no voter that had the right state still has a file that this node can continue from")

// hopelessTries is how often all sound voters must offer a useless file before a repair is called off.
const hopelessTries = 4

// soundSearch looks for a data file that is known to be right.
type soundSearch struct {
	fetcher  *fetcher
	mark     *differing
	hopeless int // tries in a row at which every sound voter has offered a useless file
}

// try asks each member once.
func (s *soundSearch) try(ctx context.Context) error {
	if err := checkRoomToKeep(s.fetcher.cfg.Dir.Path, s.mark.Folder); err != nil {
		return err
	}

	silent, found := slices.Clone(s.mark.Sound), false
	err := s.fetcher.fetch(ctx, func(node string, h *stateHeader) error {
		err := s.check(node, h)
		if err == nil {
			found = true
		} else {
			silent = slices.DeleteFunc(silent, func(id string) bool { return id == node })
		}
		return err
	})
	if err == nil || found || s.fetcher.snaps.received() != "" { // a sound file exists
		s.hopeless = 0
		return err
	}
	if len(silent) > 0 {
		s.hopeless = 0
		return fmt.Errorf("%w. If no node with the right state can return, stop this one and delete %s",
			err, s.fetcher.cfg.Dir.File(differsFile))
	}

	s.hopeless++
	if s.hopeless >= hopelessTries {
		return fmt.Errorf("%w: %w", errNoSoundFile, err)
	}
	return err
}

// check accepts a file that is known to be right, and from whose end this node's log goes on. It notes in the header
// what the mark proves: the sender may not have applied the result yet.
func (s *soundSearch) check(node string, h *stateHeader) error {
	entry := s.mark.Entry
	if slices.Contains(s.mark.Sound, node) && h.ReceivedAt < entry {
		h.Agreed = max(h.Agreed, entry)
	}

	switch {
	case h.Agreed < entry:
		return errors.New("its state is not known to be right")
	case h.Meta.Index < entry:
		return fmt.Errorf("its data file ends at entry %d, before the comparison", h.Meta.Index)
	}
	return s.fetcher.checkNoGap(&h.Meta)
}
