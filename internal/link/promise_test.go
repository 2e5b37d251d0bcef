package link

import (
	"bytes"
	"context"
	"log/slog"
	"path/filepath"
	"testing"
)

// promiser leaves every answer to the test.
type promiser chan Promise

func (p promiser) Serve(c *Conn, _ Op, _ *Fields) error {
	p <- c.Promise()
	return nil
}

func (promiser) Closed(*Conn) {}

// The answers are larger than the socket's buffer, and the peer reads only after Answer has returned.
func TestPromisesWaitForNoPeerAndAreKeptAtAShutdown(t *testing.T) {
	promises, path := make(promiser, 2), filepath.Join(t.TempDir(), "s")
	s, err := Listen(path, promises, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	c, err := Dial(t.Context(), path, RoleTool, "")
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	for range 2 {
		if err := c.Send(Request(nil, Push)); err != nil {
			t.Fatal(err)
		}
	}

	over, cancel := context.WithCancel(t.Context())
	cancel()
	s.Shutdown(over)
	for i := range int32(2) {
		want := bytes.Repeat([]byte{1, 2, byte(i)}, 1<<19)
		_ = (<-promises).Answer(i, want)
		if code, got, err := readAnswer(c.r); code != i || !bytes.Equal(got, want) || err != nil {
			t.Errorf("answer %d: code %d, %d bytes, %v", i, code, len(got), err)
		}
	}
}
