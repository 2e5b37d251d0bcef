package compare

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"slices"

	"pogod/raftfsm"
)

// testimony is what one member has given to a comparison.
type testimony struct {
	Peer
	version string
	digest  raftfsm.Digest // nil: none
}

// hash stands for a whole digest. It is "" if there is none.
func (t *testimony) hash() string {
	if t.digest == nil {
		return ""
	}
	h := sha256.New()
	for _, part := range slices.Sorted(maps.Keys(t.digest)) {
		fmt.Fprintf(h, "%q %s\n", part, t.digest[part])
	}
	return hex.EncodeToString(h.Sum(nil)[:8])
}

// judge fills in the members of r, and counts a difference. before is the result until now, or nil.
func (r *Result) judge(all []testimony, before *Result) {
	right := rightDigest(all, r.Trusted)
	var given []raftfsm.Digest
	for _, t := range all {
		if t.digest != nil {
			given = append(given, t.digest)
		}
	}
	disputed := partsThatDiffer(given...)

	if before != nil {
		r.Differences = before.Differences
	}
	if len(disputed) > 0 {
		r.Differences++
	}

	for _, t := range all {
		earlier := before.member(t.ID)
		m := Member{ID: t.ID, Entry: r.Entry, Hash: t.hash(), Parts: []string{}, DifferedAt: earlier.DifferedAt}
		switch {
		case t.digest == nil, right == nil && len(disputed) == 0:
			m = earlier.withoutNews(t.ID)
		case right == nil:
			m.Verdict, m.Parts = Undecided, disputed
			m.DifferedAt = new(r.At)
		case maps.Equal(t.digest, right):
			m.Verdict = Agrees
		default:
			m.Verdict, m.Parts = Differs, partsThatDiffer(t.digest, right)
			m.DifferedAt = new(r.At)
		}

		m.Name = t.Name
		m.Version = cmp.Or(t.version, earlier.Version)
		r.Members = append(r.Members, m)
	}
}

// withoutNews returns a member after a comparison that says nothing about it.
func (m Member) withoutNews(id string) Member {
	if m.IsOpen() {
		return m
	}
	return Member{ID: id, Verdict: Unchecked, Parts: []string{}, DifferedAt: m.DifferedAt}
}

// rightDigest returns that of more than half of the voters, or else that of the trusted voter, or else nil.
func rightDigest(all []testimony, trusted string) (right raftfsm.Digest) {
	voters := slices.DeleteFunc(slices.Clone(all), func(t testimony) bool { return !t.Voter })
	votes := map[string]int{}
	for _, t := range voters {
		if t.digest == nil {
			continue
		}

		votes[t.hash()]++
		if votes[t.hash()] > len(voters)/2 {
			return t.digest
		}
		if t.ID == trusted {
			right = t.digest
		}
	}
	return right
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
