package compare

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"slices"

	"pogod/raftfsm"
)

// memberHash is what one member has given to a comparison.
type memberHash struct {
	Peer
	progress // the zero value if it has not answered
}

// hash stands for a whole digest. It is "" if there is none.
func (t *memberHash) hash() string {
	if t.Digest == nil {
		return ""
	}
	h := sha256.New()
	for _, part := range slices.Sorted(maps.Keys(t.Digest)) {
		fmt.Fprintf(h, "%q %s\n", part, t.Digest[part])
	}
	return hex.EncodeToString(h.Sum(nil)[:8])
}

// judge fills in what the members' digests show. before is the result until now, or nil.
func (r *Result) judge(all []memberHash, before *Result) {
	right := (&majority{all: all, before: before, open: before.openEntry()}).rightDigest(r.Trusted)
	var given []raftfsm.Digest
	for _, t := range all {
		if t.Digest != nil {
			given = append(given, t.Digest)
		}
	}
	disputed := partsThatDiffer(given...)

	for _, t := range all {
		m := before.member(t.ID)
		m.learn(t)
		m.Replaced = right == nil && before.wasReplaced(t)
		switch {
		case t.Digest == nil && right != nil && m.wasUnlike(all, right):
			m.find(r, t, Differs, m.Parts) // or else its state could multiply, and outvote the right one
		case t.Digest == nil, right == nil && len(disputed) == 0:
			m.leaveOut(right != nil)
		case right == nil:
			m.find(r, t, Undecided, disputed)
			m.Unlike = votersUnlike(all, t.Digest)
		case maps.Equal(t.Digest, right):
			m.find(r, t, Agrees, []string{})
		default:
			m.find(r, t, Differs, partsThatDiffer(t.Digest, right))
		}

		if m.Verdict == Agrees {
			m.DoubtedEntry = 0
		} else if len(disputed) > 0 || before.openEntry() > 0 {
			m.DoubtedEntry = r.Entry
		}
		r.Members = append(r.Members, m)
	}

	if before != nil {
		r.Differences, r.CompleteAt = before.Differences, before.CompleteAt
	}
	if len(disputed) > 0 {
		r.Differences++
	}
	if r.Missing() == "" {
		r.CompleteAt = new(r.At)
	}
}

// votersUnlike returns the ids of the voters that have given another digest than this one.
func votersUnlike(all []memberHash, digest raftfsm.Digest) (ids []string) {
	for _, t := range all {
		if t.Voter && t.Digest != nil && !maps.Equal(t.Digest, digest) {
			ids = append(ids, t.ID)
		}
	}
	return ids
}

// wasUnlike reports whether an undecided member has differed from a voter that has this digest now.
func (m *Member) wasUnlike(all []memberHash, digest raftfsm.Digest) bool {
	return slices.ContainsFunc(all, func(t memberHash) bool {
		return slices.Contains(m.Unlike, t.ID) && maps.Equal(t.Digest, digest)
	})
}

// learn takes over what a member says about itself.
func (m *Member) learn(t memberHash) {
	m.ID, m.Name = t.ID, t.Name
	m.Voter = t.Voter
	if t.Version != "" {
		m.Version, m.KeptFiles = t.Version, t.KeptFiles
	}
	if t.FileOrigin != nil {
		m.ReceivedEntry = t.FileOrigin.ReceivedAt
	}
}

// find notes a verdict of the comparison r.
func (m *Member) find(r *Result, t memberHash, v Verdict, parts []string) {
	m.Verdict, m.Parts = v, parts
	m.Entry, m.Hash = r.Entry, t.hash()
	m.Unlike = nil
	if v == Agrees {
		m.AgreedEntry = r.Entry
	} else {
		m.DifferedAt = new(r.At)
	}
}

// leaveOut notes that a comparison says nothing about the member. A difference stands, but nothing stays undecided once
// the right state is known.
func (m *Member) leaveOut(decided bool) {
	if m.Verdict == Differs || (m.Verdict == Undecided && !decided) {
		return
	}
	m.Verdict, m.Parts = Unchecked, []string{}
	m.Entry, m.Hash = 0, ""
	m.Unlike = nil
}

// partsThatDiffer returns, sorted, those that are not the same in all digests.
func partsThatDiffer(all ...raftfsm.Digest) []string {
	differ := map[string]bool{}
	for _, d := range all {
		for _, parts := range []raftfsm.Digest{d, all[0]} {
			for part := range parts {
				if d[part] != all[0][part] {
					differ[part] = true
				}
			}
		}
	}
	return slices.Sorted(maps.Keys(differ))
}
