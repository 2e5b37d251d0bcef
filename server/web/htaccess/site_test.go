package htaccess

import (
	"fmt"
	"testing"
)

func TestASiteKeepsOnlySoMuch(t *testing.T) {
	t.Parallel()
	s := NewSite(t.TempDir())
	for i := range 100 {
		s.keep(fmt.Sprintf("/%d/", i/2), version{inode: uint64(i), size: maxSize})
	}
	if want := maxKept / (maxSize + keptPerFile); len(s.files) != want || s.size != int64(want)*(maxSize+keptPerFile) {
		t.Error(len(s.files), s.size)
	}
}
