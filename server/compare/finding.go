package compare

import (
	"slices"

	"pogod/raftfsm"
)

// Find returns what a stored result, or nil, says about one node.
func Find(stored []byte, node string) raftfsm.Finding {
	r := decode(stored)
	own := r.member(node)
	found := raftfsm.Finding{Open: r.openEntry() > 0, Disputed: own.IsOpen(), AgreedAt: own.AgreedEntry}
	if own.DifferedAt != nil {
		found.DifferedAt = *own.DifferedAt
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

// IsOnlySoundVoter reports whether members wait for their repair, and no other voter is known to have the right state.
func (r *Result) IsOnlySoundVoter(node string) bool {
	return len(r.With(Differs)) > 0 && slices.Equal(r.soundVoters(), []string{node})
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
