package harness

import (
	"bytes"
	"log/slog"
	"path/filepath"
	"sync"
	"testing"

	"pogod/internal/link"
)

// greeter is a node that calls a function before it answers a Hello, and does nothing else.
type greeter func()

func (greeter) Serve(*link.Conn, link.Op, *link.Fields) error { return nil }
func (greeter) Closed(*link.Conn)                             {}

func (g greeter) Greeting() []byte {
	g()
	return nil
}

// A consumer may stand still in a dial while its node is killed and started again.
func TestADialAcrossAKillIsNoDroppedLink(t *testing.T) {
	t.Parallel()
	n, record := NewNode(t, "", ""), filepath.Join(t.TempDir(), "record")
	rec, err := newRecorder(record)
	if err != nil {
		t.Fatal(err)
	}
	l := &load{spec: LoadSpec{Sockets: []string{n.Socket()}}, rec: rec, nodes: make([]target, 1)}

	kill := sync.OnceFunc(func() { l.cut(&Event{What: evCut, round: 1}) })
	server, err := link.Listen(n.Socket(), greeter(kill), slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	defer server.Close()

	rec.add(Event{What: evDial})
	rec.add(Event{What: evLost, call: "next"})
	l.dial(t.Context(), 0, 0, 0, link.RolePHP, "").Close()
	if err := rec.close(); err != nil {
		t.Fatal(err)
	}

	h := newHistory(allRules)
	if err := h.read(bytes.NewReader(ReadFile(t, record))); err != nil || len(h.violations) > 0 {
		t.Error(h.violations, err)
	}
}
