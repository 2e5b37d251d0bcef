package raftfsm

import (
	"errors"
	"testing"
)

// A node that is killed while it votes has voted as before, or as it was about to, and not
// for the candidate of before in the new term.
func TestAVoteIsWrittenWhole(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	s := logIn(t, dir)
	voted := func(term uint64, candidate string) {
		t.Helper()
		if err := s.close(); err != nil {
			t.Fatal(err)
		}
		s = logIn(t, dir)
		gotTerm, err := s.GetUint64(lastVoteTerm)
		got, err2 := s.Get(lastVoteCand)
		if err := errors.Join(err, err2); gotTerm != term || string(got) != candidate || err != nil {
			t.Errorf("it has voted for %q in term %d, not for %q in term %d; %v", got, gotTerm, candidate, term, err)
		}
	}

	voted(0, "")
	if err := errors.Join(s.SetUint64(lastVoteTerm, 5), s.Set(lastVoteCand, []byte("a"))); err != nil {
		t.Fatal(err)
	}
	voted(5, "a")
	if err := errors.Join(s.SetUint64(currentTerm, 6), s.SetUint64(lastVoteTerm, 6)); err != nil { // and never more
		t.Fatal(err)
	}
	voted(5, "a")
	if err := s.Set(lastVoteCand, []byte("b")); !errors.Is(err, errHalfVote) {
		t.Error("a candidate without a term:", err)
	}
	if err := errors.Join(s.SetUint64(lastVoteTerm, 6), s.Set(lastVoteCand, []byte("b"))); err != nil {
		t.Fatal(err)
	}
	voted(6, "b")
	if err := s.close(); err != nil {
		t.Fatal(err)
	}
}
