package storage

import (
	"path/filepath"
	"strconv"
	"strings"
	"testing"
)

func TestACommitShowsItsProgress(t *testing.T) {
	t.Parallel()
	const pages = 100
	s := open1(t, filepath.Join(t.TempDir(), "state.db"))
	for i := range 4 * pages {
		put(t, s, strconv.Itoa(i), strings.Repeat("x", PageSize/4))
	}
	tx := s.tx
	if got := tx.Progress(); got != 0 {
		t.Errorf("%d before the commit", got)
	}

	during := make(chan int64)
	go func() { during <- tx.Progress() }() // for the race detector
	if err := s.Commit(); err != nil {
		t.Fatal(err)
	}
	stats := tx.tx.Stats()
	want := stats.GetRebalance() + stats.GetSpill() + stats.GetWrite()
	if got := tx.Progress(); <-during > got || got != want || stats.GetWrite() < pages {
		t.Errorf("%d after the commit, which counts %+v", got, stats)
	}
}
