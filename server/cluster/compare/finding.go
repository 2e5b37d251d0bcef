package compare

import (
	"slices"

	"pogod/raftfsm"
)

// Find returns what a stored result, or nil, says about one node.
func Find(stored []byte, node string) raftfsm.Finding {
	r := decode(stored)
	own := r.member(node)
	found := raftfsm.Finding{
		Open: r.openEntry() > 0, Disputed: own.IsOpen(), DoubtedAt: own.DoubtedEntry, AgreedAt: own.AgreedEntry,
	}

	// A verdict of an earlier comparison starts no repair: the operator may have called that one off.
	if own.Verdict == Differs && own.Entry == r.Entry {
		found.DiffersAt = own.Entry
		found.Sound = r.soundVoters()
	}
	return found
}

// HasOddState reports whether a member was found to differ from the right state, and not yet to agree again.
func (r *Result) HasOddState(node string) bool { return r.member(node).Verdict == Differs }

// WhyNeeded says why a member must not leave while the states differ, and what to do. It returns "" if it may.
func (r *Result) WhyNeeded(node string) string {
	if r.member(node).Voter && len(r.With(Undecided)) > 0 {
		return `the states of the nodes differ, and this one may be right. Decide with "pogod cluster compare --trust ID"`
	}
	if len(r.With(Differs)) > 0 && slices.Equal(r.soundVoters(), []string{node}) {
		return `it is the only voter that is known to have the right state, and the others need that for their ` +
			`repair. Wait until "pogod cluster compare" shows that they agree`
	}
	return ""
}

// soundVoters returns the ids of those that have agreed since the open difference was found.
func (r *Result) soundVoters() (ids []string) {
	open := r.openEntry()
	for _, m := range r.Members {
		if m.Voter && m.AgreedEntry >= open && !m.IsOpen() {
			ids = append(ids, m.ID)
		}
	}
	return ids
}
