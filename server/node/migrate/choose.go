package migrate

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"pogod/internal/clock"
	"pogod/internal/datadir"
	"pogod/raftfsm"
)

// choiceFile holds the LogEnd of the member that was migrated, in the data directory of each member.
const choiceFile = "migrated.json"

// LogEnd says where a member's log ends. Members exchange it to choose whose data is migrated.
type LogEnd struct {
	Migrated bool   `json:"migrated"` // the choice is made, and the rest describes the chosen member
	Node     string `json:"node"`
	Term     uint64 `json:"term"` // of the last entry of its log in the first format
	Index    uint64 `json:"index"`
	Intact   bool   `json:"intact"` // its data file
}

// compareLogs orders by who has more, as an election does.
func compareLogs(a, b LogEnd) int {
	return cmp.Or(cmp.Compare(a.Term, b.Term), cmp.Compare(a.Index, b.Index))
}

// before reports whether a is chosen rather than b.
func (a LogEnd) before(b LogEnd) bool {
	if order := compareLogs(a, b); order != 0 {
		return order > 0
	}
	if a.Intact != b.Intact {
		return a.Intact
	}
	return a.Node < b.Node
}

// LogEnd returns where this member's log ends.
func (m *Migration) LogEnd() LogEnd {
	_, unusable := m.stopped.File()
	index, term := m.stopped.End()
	return LogEnd{Node: m.dir.NodeID(), Term: term, Index: index, Intact: unusable == nil}
}

// LogLost returns why the log cannot be trusted, or nil. Such a member takes no part in the choice.
func (m *Migration) LogLost() error { return m.stopped.Lost }

// Voters returns the members with a vote, as this node's log has them.
func (m *Migration) Voters() []string { return m.stopped.Voters() }

func (a LogEnd) remember(work string) error {
	a.Migrated = true
	b, err := json.Marshal(a)
	if err != nil {
		return err
	}
	return datadir.WriteFile(filepath.Join(work, choiceFile), append(b, '\n'))
}

// Chosen returns the member whose data the cluster continues with, or nil if the directory was not migrated as a
// member's.
func Chosen(dir *datadir.Dir) (*LogEnd, error) {
	b, err := os.ReadFile(dir.File(choiceFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}

	chosen := &LogEnd{}
	if err == nil {
		err = json.Unmarshal(b, chosen)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w; once all members are migrated, it may be deleted", dir.File(choiceFile), err)
	}
	return chosen, nil
}

// ErrNewer is returned for a member whose log goes beyond the one that was migrated.
var ErrNewer = errors.New("this node may have jobs that the migrated cluster lacks")

// Choose returns the member whose data the cluster continues with, given what the others have said, by id. It
// returns nil, and the voters that have not answered, while that cannot be known. It fails with ErrNewer.
func Choose(own LogEnd, voters []string, others map[string]LogEnd) (chosen *LogEnd, silent []string, err error) {
	for _, o := range others {
		switch {
		case o.Migrated && o.Node == own.Node && own.Intact && compareLogs(own, o) == 0:
			return &own, nil, nil // it went back, perhaps before any other had its file
		case o.Migrated && own.Intact && compareLogs(own, o) > 0:
			return nil, nil, fmt.Errorf("%w: its log ends at entry %d of term %d, and node %s was migrated at "+
				"entry %d of term %d. Did the earlier pogod run again since? Keep this directory: "+
				"`pogod cluster recover` makes a cluster of its own from it",
				ErrNewer, own.Index, own.Term, o.Node, o.Index, o.Term)
		case o.Migrated:
			return &o, nil, nil
		}
	}

	// The others wait until the chosen one says that it is migrated, so that each decides only about itself.
	var all []LogEnd
	for _, id := range voters {
		switch o, answered := others[id]; {
		case id == own.Node:
			all = append(all, own)
		case answered:
			all = append(all, o)
		default:
			silent = append(silent, id)
		}
	}
	if len(silent) > 0 || len(all) == 0 {
		return nil, silent, nil
	}

	// Any majority has all that was accepted.
	intact := slices.DeleteFunc(slices.Clone(all), func(o LogEnd) bool { return !o.Intact })
	if len(intact) > len(all)/2 {
		all = intact
	}
	if slices.Contains(all, own) && !slices.ContainsFunc(all, func(o LogEnd) bool { return o.before(own) }) {
		return &own, nil, nil
	}
	return nil, nil, nil
}

// Follow replaces the old files with those of a member that has nothing yet, and will get the data file of the
// chosen one. The old files stay in Kept.
func (m *Migration) Follow(chosen LogEnd) error {
	return m.replace(func(work string) error {
		if err := raftfsm.Adopt(raftfsm.DataFile(work), clock.System(), level); err != nil {
			return err
		}
		return errors.Join(m.stopped.EmptyLog(work), chosen.remember(work))
	})
}
