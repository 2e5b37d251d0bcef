package compare

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"pogod/internal/lists"
)

// Result is what the comparisons have shown so far. It is stored as JSON, so it only ever gains fields.
type Result struct {
	Entry       uint64    `json:"entry"`       // of the log, at which the states were compared last
	At          time.Time `json:"at"`          // when that had ended, in cluster time
	TookMS      int64     `json:"took_ms"`     // milliseconds
	Level       uint64    `json:"level"`       // the cluster's feature level then
	Trusted     string    `json:"trusted"`     // the id of the node that was to count without a majority; "": none
	Differences uint64    `json:"differences"` // how many comparisons have found one
	Members     []Member  `json:"members"`     // sorted by id

	CompleteAt *time.Time `json:"complete_at"` // when all voters last took part; null: never
}

// Member is what is known of one member's state.
type Member struct {
	ID      string `json:"id"`
	Name    string `json:"name"`
	Version string `json:"version"` // of its pogod when it last took part; "": it never has

	// "agrees" with a majority of the voters, "differs" from one, "undecided" if states differ and no majority has
	// decided, or "unchecked" if it, or too many others, took no part.
	Verdict Verdict `json:"verdict"`

	Entry      uint64     `json:"entry"`       // at which that was found; 0: unchecked
	Hash       string     `json:"hash"`        // of its state there, shortened; "" if it gave none
	Parts      []string   `json:"parts"`       // the buckets of the data file that differ
	DifferedAt *time.Time `json:"differed_at"` // when it last differed, also if it is repaired; null: never

	Voter       bool   `json:"voter"`
	AgreedEntry uint64 `json:"agreed_entry"` // at which it last agreed; 0: it never has
	KeptFiles   int    `json:"kept_files"`   // data files that it kept from repairs when it last took part

	ReceivedEntry uint64 `json:"received_entry"` // at which it last got the data file of another node; 0: it never has

	// It got such a file while the states were undecided, so the next request to trust it is declined.
	Replaced bool `json:"replaced"`

	DoubtedEntry uint64 `json:"doubted_entry"` // the last entry of a difference, if it has not agreed since; 0: none

	// Only while it is undecided: the ids of the voters that had another state.
	Unlike []string `json:"unlike,omitempty"`
}

// decode returns nil for what is no result. The next comparison replaces that.
func decode(stored []byte) *Result {
	r := &Result{}
	if json.Unmarshal(stored, r) != nil {
		return nil
	}
	return r
}

// Verdict says how a member's state compares with the others.
type Verdict string

// The verdicts.
const (
	Agrees    Verdict = "agrees"    // with the right state: see rightDigest
	Differs   Verdict = "differs"   // from the right state, so it repairs itself
	Undecided Verdict = "undecided" // the states differ, and the operator must say which is right
	Unchecked Verdict = "unchecked" // it gave no digest, or too few others did
)

// IsOpen reports whether the member has a part in a difference that is not over.
func (m *Member) IsOpen() bool { return m.Verdict == Differs || m.Verdict == Undecided }

// Title is what people call a member: its name, unless another has that too.
func (r *Result) Title(m Member) string {
	if slices.ContainsFunc(r.Members, func(other Member) bool { return other.Name == m.Name && other.ID != m.ID }) {
		return m.ID
	}
	return cmp.Or(m.Name, m.ID)
}

// member returns the zero Member for one that the result lacks, and for a nil result.
func (r *Result) member(id string) Member {
	if r != nil {
		if i := slices.IndexFunc(r.Members, func(m Member) bool { return m.ID == id }); i >= 0 {
			return r.Members[i]
		}
	}
	return Member{}
}

// With returns the members with that verdict. A nil result has none.
func (r *Result) With(v Verdict) []Member {
	if r == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(r.Members), func(m Member) bool { return m.Verdict != v })
}

// openEntry returns the last entry at which a difference was found that is not over, or 0.
func (r *Result) openEntry() (entry uint64) {
	for _, m := range slices.Concat(r.With(Differs), r.With(Undecided)) {
		entry = max(entry, m.Entry)
	}
	return entry
}

// Problem says which states differ, and what to do. Both are "" if none is known to.
func (r *Result) Problem() (what, advice string) {
	if undecided := r.With(Undecided); len(undecided) > 0 {
		what = fmt.Sprintf("the states of %s differ in %s, and no majority has decided which is right",
			r.titles(undecided), parts(undecided))
		if trusted := r.member(r.Trusted); trusted.Replaced {
			return what, fmt.Sprintf(`node %s was not trusted, because it fell behind and got the data file of `+
				`another node. Its own may be in a folder "differed-...". Look at the jobs on each node again, `+
				`and repeat "pogod cluster compare --trust ID"`, r.Title(trusted))
		}
		return what, `no node repairs itself until you decide. Start the voters that are down, see which has the ` +
			`right jobs, and run "pogod cluster compare --trust ID"`
	}
	if odd := r.With(Differs); len(odd) > 0 {
		return fmt.Sprintf("the state of %s differs from the others in %s", r.titles(odd), parts(odd)),
			`such a node fetches another data file, and keeps its own, which may have accepted jobs that the others ` +
				`lack. See "pogod cluster compare --help", and run "pogod doctor" there if this lasts`
	}
	return "", ""
}

// Missing names the voters that the last comparison has learnt nothing about. It returns "" if there is none.
func (r *Result) Missing() string {
	return r.titles(slices.DeleteFunc(slices.Clone(r.Members), func(m Member) bool {
		return !m.Voter || m.Entry == r.Entry
	}))
}

// Keepers names the members, other than that one, that keep data files from repairs. It returns "" if there is none.
func (r *Result) Keepers(except string) string {
	return r.titles(slices.DeleteFunc(slices.Clone(r.Members), func(m Member) bool {
		return m.KeptFiles == 0 || m.ID == except
	}))
}

// mostNamed is how many members a sentence names.
const mostNamed = 5

func (r *Result) titles(members []Member) string {
	if len(members) == 0 {
		return ""
	}

	names := lists.Map(members[:min(len(members), mostNamed)], r.Title)
	if more := len(members) - mostNamed; more > 0 {
		names = append(names, fmt.Sprintf("%d more", more))
	}

	if len(names) == 1 {
		return "node " + names[0]
	}
	return "the nodes " + listed(names)
}

func parts(members []Member) string {
	var all []string
	for _, m := range members {
		for _, part := range m.Parts {
			all = append(all, `"`+part+`"`)
		}
	}
	slices.Sort(all)
	return listed(slices.Compact(all))
}

func listed(words []string) string {
	last := len(words) - 1
	if last < 1 {
		return strings.Join(words, "")
	}
	return strings.Join(words[:last], ", ") + " and " + words[last]
}
