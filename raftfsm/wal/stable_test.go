package wal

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
		if err := s.Close(); err != nil {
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
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
}

// Whom a node has voted for is not forgotten by a flipped bit.
func TestTermAndVoteHaveASum(t *testing.T) {
	t.Parallel()
	s := logIn(t, t.TempDir())
	defer func() { _ = s.Close() }()
	if err := errors.Join(s.SetUint64(currentTerm, 77), s.SetUint64(lastVoteTerm, 76),
		s.Set(lastVoteCand, []byte("0123456789abcdef"))); err != nil {
		t.Fatal(err)
	}
	if n, err := s.GetUint64(currentTerm); n != 77 || err != nil {
		t.Error(n, err)
	}
	if n, err := s.GetUint64(lastVoteTerm); n != 76 || err != nil {
		t.Error(n, err)
	}
	if b, err := s.Get(lastVoteCand); string(b) != "0123456789abcdef" || err != nil {
		t.Error(string(b), err)
	}
	if n, err := s.GetUint64([]byte("none")); n != 0 || err != nil {
		t.Error(n, err)
	}
	for _, key := range [][]byte{currentTerm, lastVoteCand} {
		b, err := s.WAL.Get(key)
		if err != nil {
			t.Fatal(err)
		}
		b[2] ^= 4
		if err := s.WAL.Set(key, b); err != nil {
			t.Fatal(err)
		}
		if _, err := s.Get(key); !errors.Is(err, ErrDamaged) {
			t.Errorf("%s: %v", key, err)
		}
	}
	if err := s.Check(0); !errors.Is(err, ErrDamaged) {
		t.Error("a start:", err)
	}
}
