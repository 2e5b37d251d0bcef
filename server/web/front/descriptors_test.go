package front

import (
	"bytes"
	"errors"
	"net/http/httptest"
	"testing"
)

// One connection of HTTP/2 has hundreds of uploads. Their files leave descriptors for other clients.
func TestFilesAreBoundedInNumber(t *testing.T) {
	t.Parallel()
	s := newStore(t.TempDir())
	s.open.most = 1
	upload := func() (*body, error) {
		return s.receive(nil, httptest.NewRequest("POST", "/", bytes.NewReader(make([]byte, bodyMemory+1))))
	}

	first, err := upload()
	noError(t, err)
	if _, err := upload(); !errors.Is(err, errFull) {
		t.Errorf("a second file: %v", err)
	}
	first.close()

	answer := newSpool(s)
	if !answer.try(make([]byte, answerMemory)) || !answer.try([]byte("more")) {
		t.Error("a body has not given its file back")
	}
	answer.close()
	if n := s.open.taken.Load(); n != 0 {
		t.Errorf("%d files are still counted", n)
	}
}
