package compare

import (
	"maps"
	"slices"

	"pogod/raftfsm"
)

// majority decides which state is right.
//
// Data files are copied between members, so an odd state could multiply until it has the majority. While a difference
// is open, it therefore matters who is a witness: a member whose present data file had the right state when the
// difference was found.
type majority struct {
	all    []memberHash
	before *Result // nil: there was no comparison yet
	open   uint64  // the entry at which the open difference was found; 0: there is none
}

// rightDigest returns nil if nothing decides. trusted is the id of the voter that the operator names, or "".
func (c *majority) rightDigest(trusted string) raftfsm.Digest {
	if right := c.ofMajority(); right != nil {
		return right
	}
	if trusted != "" {
		return c.ofVoter(trusted)
	}
	return c.trustedEarlier()
}

// ofMajority returns the digest of all voters, or else that of more than half of them, if one of those is a witness.
func (c *majority) ofMajority() raftfsm.Digest {
	voters := slices.DeleteFunc(slices.Clone(c.all), func(t memberHash) bool { return !t.Voter })
	for _, t := range voters {
		if t.Digest == nil {
			continue
		}

		alike := 0
		for _, other := range voters {
			if maps.Equal(other.Digest, t.Digest) {
				alike++
			}
		}
		if alike == len(voters) || (c.isWitness(t) && alike > len(voters)/2) {
			return t.Digest
		}
	}
	return nil
}

// ofVoter returns the digest of a voter, unless the operator may have looked at another file there.
func (c *majority) ofVoter(id string) raftfsm.Digest {
	for _, t := range c.all {
		if t.ID == id && t.Voter && !c.before.wasReplaced(t) {
			return t.Digest
		}
	}
	return nil
}

// trustedEarlier returns the digest of the witnesses, if they still agree and are too few for a majority, as after
// the operator's decision. So that holds until the repair is over. One of them must vote: a worker node may be unable
// to send its file, and the repairs would then begin again and again.
func (c *majority) trustedEarlier() raftfsm.Digest {
	witnesses := slices.DeleteFunc(slices.Clone(c.all), func(t memberHash) bool {
		return t.Digest == nil || !c.isWitness(t)
	})
	voter := slices.IndexFunc(witnesses, func(t memberHash) bool { return t.Voter })
	if voter < 0 || !c.before.lacksSoundMajority() {
		return nil
	}

	right := witnesses[voter].Digest
	if slices.ContainsFunc(witnesses, func(t memberHash) bool { return !maps.Equal(t.Digest, right) }) {
		return nil
	}
	return right
}

func (c *majority) isWitness(t memberHash) bool {
	if t.FileOrigin == nil {
		return c.before.member(t.ID).AgreedEntry >= c.open
	}
	return t.FileOrigin.AgreedAt >= c.open
}

// lacksSoundMajority reports whether a difference is open in which no majority of the voters has had the right state.
func (r *Result) lacksSoundMajority() bool {
	if len(r.With(Differs)) == 0 {
		return false
	}
	voters := slices.DeleteFunc(slices.Clone(r.Members), func(m Member) bool { return !m.Voter })
	return len(r.soundVoters()) <= len(voters)/2
}

// wasReplaced reports whether a member has got another node's data file while the states were undecided. That counts
// until the operator has once named the member, and was told.
func (r *Result) wasReplaced(t memberHash) bool {
	if len(r.With(Undecided)) == 0 {
		return false
	}
	m := r.member(t.ID)
	if t.FileOrigin != nil && t.FileOrigin.ReceivedAt > m.ReceivedEntry {
		return true
	}
	return m.Replaced && r.Trusted != t.ID
}
